// The finished scheduler. It also respects CPU requests, and retries pods that didn't fit.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

function isFeasible({ spec, status }: Node): boolean {
  const isReady = status.conditions.some((c) => c.type === 'Ready' && c.status === 'True');
  const isTainted = spec.taints?.some((taint) => taint.effect !== 'PreferNoSchedule');
  return isReady && !spec.unschedulable && !isTainted;
}

const isWaiting = ({ spec }: Pod) => !spec.nodeName && spec.schedulerName === NAME;
const isFinished = ({ status }: Pod) => ['Succeeded', 'Failed'].includes(status.phase);
const millicores = (cpu = '0') => parseFloat(cpu) * (cpu.endsWith('m') ? 1 : 1000);

function requested(pods: Pod[]): number {
  const containers = pods.flatMap((p) => p.spec.containers);
  return containers.reduce((sum, c) => sum + millicores(c.resources?.requests?.['cpu']), 0);
}

async function scheduleWaitingPods(): Promise<void> {
  const nodes = (await kube.list(Node)).filter(isFeasible);
  const pods = (await kube.list(Pod)).filter((p) => !isFinished(p));
  const podsOn = (n: Node) => pods.filter((p) => p.spec.nodeName === n.metadata.name);
  // A terminating pod still holds its CPU, but it's about to leave, so the score ignores it.
  const count = (n: Node) => podsOn(n).filter((p) => !p.metadata.deletionTimestamp).length;

  for (const pod of pods.filter(isWaiting)) {
    const node = nodes
      .filter((n) => requested([...podsOn(n), pod]) <= millicores(n.status.allocatable['cpu']))
      .sort((a, b) => count(a) - count(b))[0];
    if (!node) continue;
    await kube.bind(pod, node.metadata.name);
    // The list is older than this binding, so record it for the pods that follow.
    pod.spec.nodeName = node.metadata.name;
    console.log(`${pod.metadata.name} -> ${node.metadata.name}`);
  }
}

console.log(`${NAME} is watching for pods`);
await kube.watch(Pod, async (type, pod) => {
  // A pod that finishes or is deleted makes room for one that's waiting.
  const isGone = type === 'DELETED' || isFinished(pod);
  if (!isGone && !isWaiting(pod)) return;
  try {
    await scheduleWaitingPods();
  } catch (error) {
    // A pod may have been bound or deleted since it was listed.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
