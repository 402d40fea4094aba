// An operator that handles each kind of event. It looks reasonable, and it's wrong.
import { Deployment, kube } from './kube.ts';
import { deploymentFor, Website } from './website.ts';

await kube.watch(Website, async (type, site) => {
  const deployment = deploymentFor(site);
  try {
    if (type === 'ADDED') await kube.create(Deployment, deployment);
    if (type === 'MODIFIED') await kube.patch(Deployment, deployment, deployment);
    if (type === 'DELETED') await kube.delete(Deployment, deployment);
  } catch (error) {
    console.error(`${type} ${site.metadata.name}: ${error}`);
  }
});
