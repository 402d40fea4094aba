/* Checks for the steps on requests: five replicas that don't fit, and the rollout that fixes it. */
import type { Deployment } from '../../cluster/api/index.ts';
import { isReady, livePods, readObject } from '../kit/checks/api-objects.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import { ran } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';
import {
  anyOf,
  condition,
  exists,
  look,
  once,
  otherTarget,
  provided,
  waiting,
  type Fact,
  type Miss,
  type Since,
} from '../kit/tasks/index.ts';
import { findWritten } from './programs.ts';

const BIG = '/registry/deployments/default/big';
const REPLICAS = 5;
/** Matches a request for one CPU or more, such as `"cpu":"1"` or `"cpu":"1000m"`. */
const WHOLE_CPU = /\bcpu\W+([1-9]\d*(?![\dm])|[1-9]\d{3,}m)/;
const REPLACE_PODS = /kubectl (delete|rollout restart) /;
/** Long enough for a rollout of five pods to get as far as it can. */
const ROLLOUT_US = 15_000_000;
const NEEDS_FIVE =
  'This step needs five replicas. Run `kubectl scale deployment big --replicas=5`.';

const isTooBig = (view: LabView): boolean =>
  requestOf(view) === 1 && desiredReplicas(view, 'big') === REPLICAS;

export const tooBig = condition(
  '`big` as the previous step left it: five replicas that each request a CPU',
  isTooBig,
  'deployments/big',
);

export const fitStarts: readonly Start[] = [
  ensure(
    isTooBig,
    'kubectl delete deployment big --ignore-not-found; sleep 5; ' +
      'kubectl create deployment big --image=nginx --replicas=5; ' +
      'kubectl set resources deployment big --requests=cpu=1; sleep 20',
  ),
];

/** The CPUs that each new pod of `big` requests. A limit alone also sets the request. */
function requestOf(view: LabView): number {
  const resources = readObject<Deployment>(view, BIG)?.spec.template.spec.containers[0]?.resources;
  const cpu = String(resources?.requests?.['cpu'] ?? resources?.limits?.['cpu'] ?? 0);
  return Number.parseFloat(cpu) / (cpu.endsWith('m') ? 1_000 : 1);
}

function findUnfilled(view: LabView): string | undefined {
  const cpus = requestOf(view);
  if (cpus === 1) return undefined;
  return cpus > 0 ? `Each replica requests ${cpus} CPUs. It must request one whole CPU.` : '';
}

export const filled = exists('deployments/big', (_, view, { programs }) => {
  const problem = findUnfilled(view);
  const hasTried = problem === '' && programs.some((one) => findWritten(one, /memory/));
  return hasTried ? '`big` doesn’t request any CPU yet.' : problem;
});

function isSettled(view: LabView): boolean {
  const pods = livePods(view, 'big-');
  const isNew = pods.every(({ spec }) => spec.containers[0]?.resources?.requests?.['cpu']);
  if (isNew && pods.length === REPLICAS && pods.filter(isReady).length === 4) return true;
  const write = view.programs.findLast((one) => findWritten(one, WHOLE_CPU));
  return view.scene.atUs - (write?.atUs ?? 0) >= ROLLOUT_US;
}

/** A number by itself is what `wc -l` or `grep -c` prints. */
const running: Fact = {
  what: 'how many are running',
  shows: /Running|^\s*4\s*$/,
  field: /phase|ready/,
};
const ready: Fact = {
  what: running.what,
  shows: /READY|\d available|\d Running|readyReplicas/,
  field: /(ready|available)Replicas/,
};

export const counted = provided(
  (_, view) => findUnfilled(view),
  once(
    isSettled,
    'The pods were still being replaced. Look again in a moment.',
    anyOf(
      look('pods/big-*', running),
      look('deployments/big', ready),
      look('replicasets/big-*', ready),
    ),
  ),
);

export const lowered = exists('deployments/big', (_, view, { programs }) => {
  const cpus = requestOf(view);
  if (cpus === 0.5) return undefined;
  if (cpus === 1) {
    const last = programs.findLast(({ command }) => command.startsWith('kubectl set resources'));
    return last?.command.includes('--limits') && !last.command.includes('--requests')
      ? '`--limits` sets the limit, which can’t be below the request. The scheduler counts only ' +
          'the request, so use `--requests`.'
      : '';
  }
  if (cpus === 0) return 'Without a request, nothing is reserved for these pods. Request `500m`.';
  if (cpus > 1) return `That’s ${cpus} CPUs. Half a CPU is \`500m\`, with the \`m\`.`;
  // Two workers hold five pods only if one of them holds three.
  if (cpus * 3 > 2) return 'A worker has room for only two of those. Request `500m`.';
  return otherTarget(`That’s \`${Math.round(cpus * 1_000)}m\`, not \`500m\`.`);
});

export function checkAllRunning(view: LabView, { programs }: Since): string | Miss | undefined {
  const big = readObject<Deployment>(view, BIG);
  if (big === undefined) return '`big` is gone. Create it again, with a request of `500m`.';
  const { spec, status, metadata } = big;
  if ((spec.replicas ?? 1) < REPLICAS) return NEEDS_FIVE;
  if (requestOf(view) === 0) return 'The pods still need their request. Set it to `500m` again.';
  if (livePods(view, 'big-').some((pod) => pod.spec.nodeName === 'cp-1')) {
    return 'A replica is on the control-plane node. Keep them on the workers.';
  }
  const counts = [status?.replicas, status?.updatedReplicas, status?.readyReplicas];
  const isCurrent = status?.observedGeneration === metadata.generation;
  if (isCurrent && counts.every((count) => count === spec.replicas)) return undefined;
  const last = programs.findLast((one) => ran(one, REPLACE_PODS) && /big/.test(one.command));
  if (last === undefined) return '';
  return view.scene.atUs - last.atUs > ROLLOUT_US
    ? 'That freed no CPU. The running pods still have all of it.'
    : waiting();
}
