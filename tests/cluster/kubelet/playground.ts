import type { Container, PodSpec } from '../../../labs/cluster/api/index.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

/** Opens a small cluster. `type` runs a command on its workstation, and `run` creates a pod. */
export function openPlayground() {
  const lab = new LabDriver();
  lab.run('! open playground/stacked-1-2');
  const type = (line: string): string => lab.run(`$ ${line}`).join('\n');
  /** Creates a pod on `worker-1` with one container, nginx by default. */
  const run = (name: string, own: Partial<Container>, rest: Partial<PodSpec> = {}): void => {
    const containers = [{ name: 'c', image: 'nginx', ...own }];
    const spec = { nodeName: 'worker-1', containers, ...rest };
    const pod = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
    const output = type(`echo '${pod}' | kubectl create -f -`);
    if (!output.includes('created')) throw new Error(output);
  };
  return { run, type };
}
