// The lab's cluster topology and the checks that decide when each step is complete.
import { findRuns, stackedTopology, stopped } from '#course/lab';
import type { LabView, Lesson, Scene } from '#course/lab';
import { words } from './steps.ts';

export const lesson: Lesson = {
  words,
  // The same seed gives every reader the same cluster, down to the pod names.
  seed: '%NAME%',
  // One control plane node and two workers.
  topology: stackedTopology(1, 2),
  // Keeps the cluster's versions and behavior when you upgrade. Without it, you get generation 1.
  clusterGeneration: 9,
  checks: { silent: checkSilent, back: checkBack },
  // Each step starts from a healthy cluster, apart from the faults listed here.
  starts: { back: [stopped('worker-1', 'kubelet')] },
};

/** Matches the program that ran, however the reader started it: `k get no`, a loop or a script. */
const GET_NODES = /kubectl get no(des?)?\b/;

/** Time without a heartbeat before a node is `NotReady`. Units: microseconds */
const NOTICED_US = 50_000_000;

/** A check returns undefined when its step is complete, or a message saying what's left to do. */
function checkSilent(view: LabView): string | undefined {
  if (findRuns(view, GET_NODES).some(({ scene }) => silenceOf(scene) >= NOTICED_US))
    return undefined;
  return silenceOf(view.scene) > 0
    ? 'The kubelet is stopped. Wait a minute, then list the nodes.'
    : 'The kubelet on `worker-1` is still running. Stop it.';
}

function checkBack(view: LabView): string | undefined {
  if (silenceOf(view.scene) > 0) return 'The kubelet on `worker-1` is stopped. Start it.';
  const silent = view.programs?.findLast(({ scene }) => silenceOf(scene) > 0);
  if (silent === undefined) return 'No kubelet has been stopped yet.';
  const isSeen = findRuns(view, GET_NODES).some(({ atUs }) => atUs > silent.atUs);
  return isSeen ? undefined : 'The kubelet is running. List the nodes.';
}

/** The scene is a check's view of the cluster: hosts, their power state, systemd units and pods. */
function silenceOf({ atUs, machines }: Scene): number {
  const worker = machines.find(({ name }) => name === 'worker-1');
  const kubelet = worker?.units.find(({ name }) => name === 'kubelet');
  return atUs - (kubelet?.stoppedUs ?? atUs);
}
