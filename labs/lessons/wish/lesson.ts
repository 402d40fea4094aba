/**
 * The Deployment lab. The reader stops the scheduler, the controller manager and the API server in
 * turn, then restores them. The checks look at which of them were running when each command ended,
 * so any way of stopping a component counts.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { withoutDeployment } from '../api-objects.ts';
import {
  desiredReplicas,
  countServing,
  CREATE_DEPLOYMENT,
  DELETE_PODS,
  GET_PODS,
  inspectedThenReached,
  podsNamed,
  staticPods,
  succeeded,
} from '../checks.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import { anyOrder } from '../needs.ts';
import { asSpecified, deploymentSpec, keptIfWorking } from '../specs.ts';
import { keyExists, ensure, manifestMoved } from '../starts.ts';
import { words } from './steps.ts';
import { checkYourTurn } from './your-turn.ts';

const [create = ''] = words.steps[0]!.solution as string[];
const spec = deploymentSpec('shop', 'nginx', 3);
const shop = [keptIfWorking(spec), keyExists(spec.key, `${create}; sleep 10`)];

/** Scales back to three replicas if the reader has more, so that the step's scale-up adds a pod. */
const three = ensure(
  ({ commands }) => !(lastReplicas(commands) > 3),
  'kubectl scale deployment shop --replicas=3; sleep 5',
);

const scheduler = manifestMoved('cp-1', 'kube-scheduler');
const manager = manifestMoved('cp-1', 'kube-controller-manager');

export const lesson: Lesson = {
  words,
  seed: 'wish-1',
  topology: stackedTopology(1, 2),
  checks: {
    wish: checkWish,
    'no-node': checkNoNode,
    unnoticed: checkUnnoticed,
    visitor: checkVisitor,
    back: checkBack,
    'your-turn': checkYourTurn,
  },
  needs: anyOrder(words),
  starts: {
    wish: [asSpecified(spec)],
    'no-node': [...shop, three],
    unnoticed: [...shop, scheduler],
    visitor: [...shop, scheduler, manager],
    back: [...shop, scheduler, manager, manifestMoved('cp-1', 'kube-apiserver')],
    'your-turn': [withoutDeployment('news')],
  },
};

const SCALE = /kubectl\b.*\b(scale|edit|patch|apply)\b/;
const VISIT = /\b(curl|wget)\b/;

const isGone = (scene: Scene, name: string): boolean => podsNamed(scene, name).length === 0;

function checkWish(view: LabView): string | undefined {
  const { commands, scene } = view;
  // If the Deployment exists, ignore the exit code. The line may have created it and then failed in
  // a later command, or been interrupted with Ctrl-C.
  const exists = desiredReplicas(view, 'shop') !== undefined;
  const created = commands.findIndex((command) =>
    exists ? CREATE_DEPLOYMENT.test(command.line) : succeeded(command, CREATE_DEPLOYMENT),
  );
  if (created === -1) return 'There is no Deployment yet. Create one.';
  const wanted = desiredReplicas(view, 'shop') ?? 3;
  if (wanted < 3) {
    const how = '`kubectl scale deployment shop --replicas=3`';
    return `The Deployment has fewer than three replicas. Run ${how}.`;
  }
  if (!commands.slice(created).some((command) => succeeded(command, GET_PODS))) {
    return 'The Deployment exists. Now list the pods.';
  }
  const scenes = [...commands.map((one) => one.scene), scene];
  return scenes.some((at) => countReplicas(at) >= 3)
    ? undefined
    : 'Not all pods are running yet. Check `kubectl get pods`.';
}

/** The number of running replicas of the largest workload. */
function countReplicas({ machines }: Scene): number {
  const counts = new Map<string, number>();
  for (const { name, count } of machines.flatMap(({ userPods }) => userPods ?? []))
    counts.set(name, (counts.get(name) ?? 0) + count);
  return Math.max(0, ...counts.values());
}

function checkNoNode({ commands, scene }: LabView): string | undefined {
  const isAlone = (at: Scene): boolean => isGone(at, 'kube-scheduler');
  const asking = commands.filter((one) => isAlone(one.scene) && succeeded(one, SCALE));
  const asked = asking.find((one) => asksForMore(commands, one));
  const isSeen = commands
    .slice(asked === undefined ? commands.length : commands.indexOf(asked))
    .filter((one) => isAlone(one.scene) && !isGone(one.scene, 'kube-controller-manager'))
    .some((one) => succeeded(one, GET_PODS));
  if (isSeen) return undefined;
  if (!isAlone(scene)) return 'The scheduler is still running. Move its manifest on `cp-1`.';
  if (isGone(scene, 'kube-controller-manager')) {
    return 'The controller manager is stopped too, so no pod is created. Restore its manifest.';
  }
  if (asked !== undefined) return 'The Deployment is scaled. Now list the pods.';
  return asking.length > 0
    ? 'That didn’t add a replica. Scale up by one, then list the pods.'
    : 'The scheduler is stopped. Scale to four replicas, then list the pods.';
}

/** True unless the command's `--replicas` is at or below the value that was last requested. */
function asksForMore(commands: readonly CommandRecord[], asking: CommandRecord): boolean {
  return !(lastReplicas([asking]) <= lastReplicas(commands.slice(0, commands.indexOf(asking))));
}

/** The `--replicas` value of the last successful command that had one, or NaN. */
function lastReplicas(commands: readonly CommandRecord[]): number {
  const lines = commands.flatMap(({ code, line }) => (code === 0 ? [line] : []));
  const copies = lines.flatMap((line) => /--replicas[= ](\d+)/.exec(line)?.[1] ?? []);
  return Number(copies.at(-1) ?? NaN);
}

function checkUnnoticed(view: LabView): string | undefined {
  const { commands, scene } = view;
  const isStopped = (at: Scene): boolean => isGone(at, 'kube-controller-manager');
  const deleted = commands.findIndex(
    (command, at) =>
      isStopped(command.scene) && DELETE_PODS.test(command.line) && hasLostPod(view, at),
  );
  const since = deleted === -1 ? [] : commands.slice(deleted);
  if (since.some((one) => isStopped(one.scene) && succeeded(one, GET_PODS))) return undefined;
  if (!isStopped(scene))
    return 'The controller manager is still running. Move its manifest on `cp-1`.';
  return deleted === -1
    ? 'The controller manager is stopped. Delete a running `shop` pod, using a name from ' +
        '`kubectl get pods`.'
    : 'A pod is gone. Now list the pods.';
}

/**
 * True if the command at index `at` reduced the number of running replicas. Its exit code isn't
 * enough, because `kubectl delete` succeeds even when its selector matches no pod.
 */
function hasLostPod({ commands, scene }: LabView, at: number): boolean {
  const before = commands[at - 1]?.scene;
  const after = [commands[at]!.scene, commands[at + 1]?.scene ?? scene];
  return before !== undefined && after.some((one) => countReplicas(one) < countReplicas(before));
}

function checkVisitor({ commands, scene }: LabView): string | undefined {
  const isAnswered = (command: CommandRecord): boolean =>
    isGone(command.scene, 'kube-apiserver') && succeeded(command, VISIT);
  if (commands.some(isAnswered)) return undefined;
  return isGone(scene, 'kube-apiserver')
    ? 'The API server is stopped. Now `curl` a pod’s IP. If you didn’t note one, restore the ' +
        'manifest first.'
    : 'The API server is still running. Note a pod’s IP, then move its manifest.';
}

function checkBack(view: LabView): string | undefined {
  const { commands, scene } = view;
  const parts = ['kube-scheduler', 'kube-controller-manager', 'kube-apiserver'];
  const lastWithout = (name: string): number =>
    commands.findLastIndex((command) => isGone(command.scene, name));
  const outage = lastWithout('kube-apiserver');
  // The reader may have skipped the step that stops the API server.
  const away = outage === -1 ? lastWithout('kube-controller-manager') : outage;
  if (away === -1) return 'The controller manager and the API server haven’t been stopped yet.';
  const isRestored = (at: Scene): boolean =>
    parts.every((name) => staticPods(at, name).some(({ hasManifest }) => hasManifest));
  const isWhole = (at: Scene): boolean =>
    countServing(at, 'kube-apiserver') > 0 && parts.every((name) => !isGone(at, name));
  const isSeen = inspectedThenReached(
    view,
    (command, at) => at >= away && succeeded(command, GET_PODS) && isRestored(command.scene),
    isWhole,
  );
  // Once the reader has seen all three restored, require only the API server. The final task stops
  // the other two components again, and a replay runs this check only after that.
  const missing = (isSeen ? ['kube-apiserver'] : parts).find((name) => isGone(scene, name));
  if (missing !== undefined) return `\`${missing}\` isn’t running yet.`;
  if (!isSeen) return 'All three are running. List the pods.';
  // Capped, because a very large number of replicas wouldn't fit on the nodes.
  const wanted = Math.min(desiredReplicas(view, 'shop') ?? 0, 4);
  return countReplicas(scene) >= wanted
    ? undefined
    : 'Some pods aren’t running yet. Wait 30 seconds, then list them again.';
}
