/* The guided steps. Each looks only at where its workload's pods ended up. */
import type { Node, Pod } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { findPod, listObjects, livePods } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { wasRun } from '../kit/checks/programs.ts';
import {
  miss,
  statusOf,
  waiting,
  type Miss,
  type StateCheck,
  type Verdict,
} from '../kit/tasks/index.ts';
import { explain } from './leftovers.ts';
import {
  findMisplaced,
  findUnscheduled,
  listNodes,
  SCHEDULER,
  whyUnfit,
  type Finding,
} from './placement.ts';

export const TAINT = 'node-role.kubernetes.io/control-plane';

export const isUnfit = (view: LabView, name: string): boolean =>
  whyUnfit(listNodes(view).find(({ metadata }) => metadata.name === name)) !== undefined;
const isKubeletStopped = ({ machines }: Scene): boolean =>
  machines.some(({ units }) =>
    units.some(({ name, stoppedUs }) => name === 'kubelet' && stoppedUs !== undefined),
  );

function retry(app: string): string {
  return `kubectl delete pods -l app=${app} --wait=false`;
}

export function checkByHand(view: LabView): string | undefined {
  const pod = findPod(view, 'hello');
  if (pod === undefined) return 'Apply `scheduler-tests/hello.yaml`.';
  const { nodeName, schedulerName } = pod.spec;
  const again = 'Delete the pod and apply `scheduler-tests/hello.yaml` again.';
  if (schedulerName !== SCHEDULER) return `\`hello\` must ask for \`${SCHEDULER}\`. ${again}`;
  if (!nodeName) return '';
  const isNode = listNodes(view).some(({ metadata }) => metadata.name === nodeName);
  return isNode ? undefined : `There is no node named \`${nodeName}\`. ${again}`;
}

export function checkBind(view: LabView): string | Miss | undefined {
  const theirs = livePods(view, 'theirs-');
  if (theirs.some(({ spec }) => spec.nodeName)) {
    const problem = 'A `theirs` pod was bound, but its `schedulerName` is `other-scheduler`.';
    return explain(view, { pods: theirs, problem }, retry('theirs'));
  }
  const mine = livePods(view, 'mine-');
  if (mine.length < 2 || theirs.length === 0) return 'Apply `scheduler-tests/bind.yaml`.';
  const names = listNodes(view).map(({ metadata }) => metadata.name);
  const lost = mine.find(({ spec }) => spec.nodeName && !names.includes(spec.nodeName));
  if (lost) {
    const problem = `There is no node named \`${lost.spec.nodeName}\`.`;
    return explain(view, { pods: [lost], problem }, retry('mine'));
  }
  // Waiting until the pods run also gives a faulty scheduler time to bind the pod it should ignore.
  const isRunning = mine.every(({ status }) => status?.phase === 'Running');
  return (
    findUnscheduled(view, mine) ??
    (isRunning ? undefined : waiting('The `mine` pods are starting.'))
  );
}

export function checkFilter(view: LabView): string | undefined {
  const pods = livePods(view, 'careful-');
  const isOnFeasible = pods.length > 0 && pods.every(({ spec }) => spec.nodeName === 'worker-3');
  const missing = findMissingFault(view);
  // The reader may have restored the workers already.
  const wasSetUp = wasRun(view, /kubectl cordon /) && wasRun(view, /systemctl .*\bstop kubelet\b/);
  if (missing !== undefined && !(isOnFeasible && wasSetUp)) return missing;
  if (pods.length < 3) return '';
  const misplaced = findMisplaced(view, pods);
  if (misplaced !== undefined) return explain(view, misplaced, retry('careful'));
  const stray = pods.find(({ spec }) => spec.nodeName && spec.nodeName !== 'worker-3');
  if (stray) return `\`${stray.spec.nodeName}\` has lost its taint. Restore \`${TAINT}\`.`;
  return findUnscheduled(view, pods);
}

function findMissingFault(view: LabView): string | undefined {
  const why = (name: string): string | undefined =>
    whyUnfit(listNodes(view).find(({ metadata }) => metadata.name === name));
  if (why('worker-1') === undefined) return 'Run `kubectl cordon worker-1`.';
  if (why('worker-2') === undefined) {
    return 'Run `ssh worker-2 systemctl stop kubelet`, and wait until the node is `NotReady`.';
  }
  return undefined;
}

function judgeWorkers(view: LabView): Verdict {
  const unfit = findUnfitWorker(view);
  if (unfit === undefined) return 'done';
  const { name } = unfit.metadata;
  const host = view.scene.machines.find((one) => one.name === name);
  if (host && statusOf(host, 'kubelet') === 'stopped') {
    return miss(`The kubelet on \`${name}\` is stopped, so that node isn’t feasible. Start it.`);
  }
  const why = `\`${name}\` ${whyUnfit(unfit)}, so it isn’t feasible.`;
  const isCordoned = listNodes(view).some(({ spec }) => spec?.unschedulable);
  return isCordoned || isKubeletStopped(view.scene) ? miss(why) : waiting(why);
}

export const workersFeasible: StateCheck = { judge: judgeWorkers, holds: judgeWorkers };

export function checkScore(view: LabView): string | undefined {
  const pods = livePods(view, 'spread-');
  if (pods.length === 0) return '';
  if (pods.length < 9) return 'Apply `scheduler-tests/score.yaml`, which has nine replicas.';
  // Accept a spread that is even with or without the Job's completed pods, as either is reasonable.
  const all = livePods(view, '');
  const unfinished = all.filter(({ metadata }) => !metadata.name?.startsWith('batch-'));
  // A scheduler that lists every namespace also counts CoreDNS, which may have moved to a worker.
  const system = listObjects<Pod>(view, '/registry/pods/kube-system/');
  const countings = [[...all, ...system], [...unfinished, ...system], all, unfinished];
  const imbalances = countings.map((counted) => findImbalance(view, pods, counted));
  const imbalance = imbalances.every(Boolean) ? imbalances.at(-1) : undefined;
  const finding = findMisplaced(view, pods) ?? imbalance;
  return finding ? explain(view, finding, retry('spread')) : findUnscheduled(view, pods);
}

/**
 * Reports a node that was given one of the `placed` pods and has at least two more pods than the
 * emptiest node. That can't happen if the scheduler always picks the emptiest node.
 */
function findImbalance(
  view: LabView,
  placed: readonly Pod[],
  all: readonly Pod[],
): Finding | undefined {
  const loads = listWorkers(view)
    .map(({ metadata: { name } }) => {
      const isHere = ({ spec }: Pod): boolean => spec.nodeName === name;
      return { name, count: all.filter(isHere).length, isChosen: placed.some(isHere) };
    })
    .sort((a, b) => a.count - b.count);
  const [emptiest, fullest] = [loads[0], loads.findLast(({ isChosen }) => isChosen)];
  if (!emptiest || !fullest || fullest.count - emptiest.count <= 1) return undefined;
  return {
    pods: placed,
    problem:
      `In \`default\`, \`${fullest.name}\` has ${fullest.count} pods and \`${emptiest.name}\` ` +
      `has ${emptiest.count}.`,
    advice:
      'Count the pods you’ve just bound, which aren’t running yet, and skip terminating ones.',
    ownCommands: /\bspread\b|\bscore\.yaml\b/,
  };
}

function listWorkers(view: LabView): Node[] {
  return listNodes(view).filter(({ metadata }) => metadata.name?.startsWith('worker-'));
}

export function findUnfitWorker(view: LabView): Node | undefined {
  return listWorkers(view).find((node) => whyUnfit(node) !== undefined);
}
