// Binds every pod to the feasible node with the fewest pods.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

function isFeasible({ spec, status }: Node): boolean {
  const isReady = status.conditions.some((c) => c.type === 'Ready' && c.status === 'True');
  const isTainted = spec.taints?.some((taint) => taint.effect !== 'PreferNoSchedule');
  return isReady && !spec.unschedulable && !isTainted;
}

async function schedule(pod: Pod): Promise<void> {
  const nodes = (await kube.list(Node)).filter(isFeasible);
  const pods = (await kube.list(Pod)).filter((p) => !p.metadata.deletionTimestamp);
  const count = (n: Node) => pods.filter((p) => p.spec.nodeName === n.metadata.name).length;
  const node = nodes.sort((a, b) => count(a) - count(b))[0];
  if (!node) return console.log(`no node fits ${pod.metadata.name}`);
  await kube.bind(pod, node.metadata.name);
  console.log(`${pod.metadata.name} -> ${node.metadata.name}`);
}

console.log(`${NAME} is watching for pods`);
await kube.watch(Pod, async (type, pod) => {
  if (type === 'DELETED' || pod.spec.nodeName) return;
  if (pod.spec.schedulerName !== NAME) return;
  try {
    await schedule(pod);
  } catch (error) {
    // The pod may have been bound or deleted since this event was sent.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
