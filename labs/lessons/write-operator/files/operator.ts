import { Deployment, kube } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

// Makes the cluster match one Website. It isn't told what changed, so it has to look.
async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  // Part 2: make the Website the owner of `desired`.

  const actual = await kube.get(Deployment, name, namespace);
  // Part 1: create the Deployment if it's missing, and patch it otherwise. Remove this log line.
  console.log(
    `${name}: want ${desired.spec.replicas} replicas, have ${actual?.spec.replicas ?? 0}`,
  );

  // Part 3: write the Website's status.
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // What else should trigger a reconcile?
];
await Promise.all(watches);
