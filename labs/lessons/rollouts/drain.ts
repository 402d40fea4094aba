/* The steps in which a PodDisruptionBudget first blocks a drain, and then paces it. */
import type { ObjectSnapshot } from '../../observers/scene-shape.ts';
import { desiredReplicas, findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { exists, provided, ran, reached, type Fact } from '../kit/tasks/index.ts';

const BUDGETS = '/registry/poddisruptionbudgets/default/';
export const BUDGET = `${BUDGETS}shop`;

function selectsShop({ spec }: ObjectSnapshot): boolean {
  return /"app".*"shop"/.test(JSON.stringify(spec?.['selector'] ?? {}));
}

export function findBudgets(view: LabView): ObjectSnapshot[] {
  return (view.objects?.(BUDGETS) ?? []).filter(selectsShop);
}

/** How many pods a budget lets be down. Its status would lag behind a change. */
function countSpare({ spec = {} }: ObjectSnapshot, view: LabView): number {
  const replicas = desiredReplicas(view, 'shop') ?? 0;
  const count = (value: unknown): number =>
    typeof value === 'string'
      ? Math.ceil((Number.parseInt(value) * replicas) / 100)
      : Number(value ?? 0);
  return spec['maxUnavailable'] === undefined
    ? replicas - count(spec['minAvailable'])
    : count(spec['maxUnavailable']);
}

export function isStrict(view: LabView): boolean {
  const budgets = findBudgets(view);
  return budgets.length === 1 && countSpare(budgets[0]!, view) <= 0;
}

export function hasPodToEvict({ scene }: LabView): boolean {
  const { userPods = [] } = scene.machines.find(({ name }) => name === 'worker-1') ?? {};
  return userPods.some(({ name }) => name === 'shop');
}

export function hasSpareNode(view: LabView): boolean {
  return !findObject(view, '/registry/minions/worker-2')?.spec?.['unschedulable'];
}

export const strictBudget = exists('poddisruptionbudgets/shop', (budget, view) => {
  const again = 'Delete it, and create it again.';
  if (!selectsShop(budget)) return `That budget doesn’t select \`app=shop\`. ${again}`;
  return countSpare(budget, view) === 0
    ? undefined
    : `That budget has to require exactly the pods that \`shop\` has. ${again}`;
});

const draining = {
  by: /kubectl drain /,
  about: [/\bworker-1\b/, 'Drain `worker-1`. If you cordoned another node, uncordon it.'],
} as const;

export const refused = ran({
  ...draining,
  fails: /disruption budget/,
  otherwise:
    'No budget refused an eviction. Check the drain’s flags, and that the node has a `shop` pod.',
});

export const allowedDisruptions: Fact = {
  what: 'how many disruptions it allows',
  shows: /allowed disruptions|disruptionsAllowed/i,
  field: /disruptionsAllowed/,
};

export const relaxed = reached((view) => {
  const [budget, ...others] = findBudgets(view);
  if (!budget) return 'No PodDisruptionBudget selects `app=shop` now.';
  if (others.length > 0) return 'Two budgets cover these pods, which blocks evictions. Keep one.';
  const spare = countSpare(budget, view);
  if (spare > 1) return 'That lets more than one pod be down at a time.';
  return spare === 1 ? undefined : '';
});

export const finished = provided(
  ({ command }) =>
    /--disable-eviction(?!=false)/.test(command)
      ? '`--disable-eviction` bypasses the budget. Drain the node without it.'
      : undefined,
  ran({ ...draining, otherwise: 'The drain hasn’t finished. Check its output and run it again.' }),
);

export const uncordoned = exists('nodes/worker-1', ({ spec }) =>
  spec?.['unschedulable'] ? '' : undefined,
);
