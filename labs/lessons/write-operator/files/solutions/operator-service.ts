import { Deployment, kube, Service } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  // A deleted Website needs no work: the garbage collector deletes what it owned.
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  desired.metadata.ownerReferences = [
    {
      apiVersion: 'example.com/v1',
      kind: 'Website',
      name,
      uid: site.metadata.uid!,
      controller: true,
    },
  ];

  const actual = await kube.get(Deployment, name, namespace);
  // A patch that changes nothing isn't stored, so it triggers no watch event.
  if (actual) await kube.patch(Deployment, actual, desired);
  else await kube.create(Deployment, desired);

  const service: Service = {
    metadata: desired.metadata,
    spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 5678 }] },
  };
  if (await kube.get(Service, name, namespace)) await kube.patch(Service, service, service);
  else await kube.create(Service, service);

  await kube.patchStatus(Website, site, {
    readyReplicas: actual?.status?.readyReplicas ?? 0,
    observedGeneration: site.metadata.generation,
  });
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // A Deployment has its Website's name, so this queues the owner.
  kube.watch(Deployment, (_type, deployment) => enqueue(deployment)),
  kube.watch(Service, (_type, service) => enqueue(service)),
];
await Promise.all(watches);
