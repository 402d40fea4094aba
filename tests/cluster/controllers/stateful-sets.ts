import type { StatefulSet } from '../../../labs/cluster/api/index.ts';

/** A manifest for nginx pods with the label `app=NAME`. `spec` may be invalid. */
export function statefulSet(name: string, spec: object): StatefulSet {
  const labels = { app: name };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'app', image: 'nginx' }] },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name },
    spec: { serviceName: name, selector: { matchLabels: labels }, template, ...spec },
  };
}
