/* What a reader brings, in two sizes. The large ones stay within the documented limits. */
import { formatProgressFile } from '../../../src/progress/file/progress-file.ts';

export const SIZES = ['small', 'large'] as const;
export type Size = (typeof SIZES)[number];

function repeat<T>(count: number, make: (at: number) => T): T[] {
  return Array.from({ length: count }, (_, at) => make(at));
}

/** Deployments, each with three replicas and a Service. */
export function makeManifests(apps: number): string {
  return repeat(apps, (at) => {
    const name = `app-${at}`;
    return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: 3
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: web, image: nginx }] }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }
`;
  }).join('---\n');
}

export function makeRunbook(size: Size): string {
  const sections = repeat({ small: 1, large: 60 }[size], (at) => {
    return `## Change setting ${at}

${'Check the nodes first, and **stop** if one of them is `NotReady`. '.repeat(6)}

\`\`\`sh
kubectl get nodes -o wide
kubectl create configmap setting-${at} --from-literal=level=${at}
kubectl describe configmap setting-${at}
\`\`\`
`;
  });
  return `# Change the settings\n\n${sections.join('\n')}`;
}

export function makeProgressFile(size: Size): string {
  const count = { small: 1, large: 300 }[size];
  const table = <T>(length: number, prefix: string, value: T): Record<string, T> =>
    Object.fromEntries(repeat(length, (at) => [prefix.replace('#', `${at}`), value]));
  const steps = repeat(8, (at) => `step-${at}`);
  const labs = table(count, 'team/lab-#', steps);
  const answers = table(8, 'choice-#', ['Two', 'Three']);
  const pages = table(count, '/team/page-#/', { answers, pending: [], revealed: [] });
  return formatProgressFile({ labs, pages, incidents: {} }, '2027-01-01');
}

export function makeQuery(size: Size): string {
  const log = repeat(20, (at) => `E0${at} kubelet.go:2${at} failed to renew lease: etcd timed out`);
  return { small: 'drain a node', large: log.join(' ') }[size];
}
