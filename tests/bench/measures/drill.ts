import { readFileSync } from 'node:fs';
import { DEFAULT_DESIGN, spread } from '../../../labs/designer/design.ts';
import { failuresOf } from '../../../labs/designer/failures.ts';
import { readManifests } from '../../../labs/drill/manifests/index.ts';
import { runFailureInNode } from '../../../labs/drill/run-in-node.ts';
import { costOfAsync } from './cost.ts';

/** The CPU time of every failure on the default design of `quorate drill`. */
export async function drillTime(): Promise<number> {
  const design = spread({ ...DEFAULT_DESIGN, workers: 6, loadBalancers: 2 }, 3);
  const bytes = readFileSync(new URL('../../drill/placement/cases/loki.yaml', import.meta.url));
  const reply = readManifests({ files: [{ name: 'loki.yaml', bytes }] });
  if ('error' in reply) throw new Error(reply.error);
  const { workloads } = reply;
  const { time } = await costOfAsync(async () => {
    for (const failure of failuresOf(design, workloads)) {
      await runFailureInNode({ design, failure, workloads });
    }
  });
  return time;
}
