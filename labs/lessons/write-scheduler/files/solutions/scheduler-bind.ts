// Binds every pod to the first node.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

async function schedule(pod: Pod): Promise<void> {
  const nodes = await kube.list(Node);
  const node = nodes[0];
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
