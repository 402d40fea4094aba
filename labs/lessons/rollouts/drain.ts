/* The steps in which a PodDisruptionBudget first blocks a drain, and then paces it. */
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { added, adviseWide, holds, needsShop } from '../kit/checklists/tasks.ts';
import { desiredReplicas, findObject } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { showedPodNodes } from '../kit/checks/pod-nodes.ts';
import { kubectlOn, matches, ran } from '../kit/checks/programs.ts';

const BUDGETS = '/registry/poddisruptionbudgets/default/';
export const BUDGET = `${BUDGETS}shop`;
const DRAIN = /kubectl drain (?!.*--disable-eviction).*\bworker-1\b/;
const NO_BUDGET = 'No PodDisruptionBudget selects `app=shop` now.';

/** The status of each PodDisruptionBudget that selects the Deployment's pods. */
export function findBudgets(view: LabView): Readonly<Record<string, unknown>>[] {
  return (view.objects?.(BUDGETS) ?? [])
    .filter(({ spec }) => JSON.stringify(spec?.['selector'] ?? {}).includes('"shop"'))
    .map(({ status }) => status ?? {});
}

const wasTried = ({ programs }: LabView): boolean => programs.some((one) => matches(one, DRAIN));

export const budget: Checklist = {
  requires: needsShop,
  tasks: [
    setUp((view) => (findBudgets(view).length > 0 ? undefined : '')),
    ranOnce(
      (one) => matches(one, DRAIN) && one.output.includes('disruption budget'),
      (view) =>
        wasTried(view)
          ? 'No budget refused an eviction. Check the drain’s flags, and that the node has ' +
            'a `shop` pod.'
          : undefined,
    ),
    ranOnce((one) => ran(one, kubectlOn('get|describe', 'pdb|poddisruptionbudgets?'))),
  ],
};

/** The programs from the last drain that finished. */
function sinceDrained({ programs }: LabView): ProgramRun[] {
  const drained = programs.findLastIndex((one) => ran(one, DRAIN));
  return drained === -1 ? [] : programs.slice(drained);
}

export const drain: Checklist = {
  requires: needsShop,
  tasks: [
    { check: checkRelaxed },
    holds(
      (view) => sinceDrained(view).length > 0,
      ({ programs }) =>
        programs.slice(-1).some((one) => matches(one, DRAIN))
          ? 'The drain hasn’t finished. Check its output and run it again.'
          : undefined,
    ),
    added(
      holds((view) => !findObject(view, '/registry/minions/worker-1')?.spec?.['unschedulable']),
    ),
    added(
      holds((view) => {
        const since = sinceDrained(view);
        const opened = since.findLastIndex((one) => ran(one, /kubectl (uncordon|patch|edit) /));
        return since.slice(opened).some(showedPodNodes);
      }, adviseWide),
    ),
  ],
};

function checkRelaxed(view: LabView): string | undefined {
  const required = findBudgets(view).map((status) => Number(status['desiredHealthy'] ?? Infinity));
  if (required.length === 0) return NO_BUDGET;
  if (required.length > 1) return 'Two budgets cover these pods, which blocks evictions. Keep one.';
  const spare = (desiredReplicas(view, 'shop') ?? 0) - required[0]!;
  if (spare > 1) return 'That lets more than one pod be down at a time.';
  return spare === 1 ? undefined : '';
}
