// Start this with `node --watch scheduler.ts &`. It restarts when you save.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

async function schedule(pod: Pod): Promise<void> {
  const nodes = await kube.list(Node);

  // 2. Filter: keep the nodes that can take a new pod.

  // 3. Score: pick the node with the fewest pods.

  // 1. Bind: call kube.bind with the pod and a node's name.
  console.log(`${pod.metadata.name} needs one of ${nodes.length} nodes`);
}

console.log(`${NAME} is watching for pods`);
await kube.watch(Pod, async (type, pod) => {
  if (type === 'DELETED' || pod.spec.nodeName) return;
  // 1. Bind: return here if the pod asks for another scheduler.
  try {
    await schedule(pod);
  } catch (error) {
    // The pod may have been bound or deleted since this event was sent.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
