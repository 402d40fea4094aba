import { loadedModules, type Program } from '../../../labs/cluster/kernel/index.ts';
import { makeMachine, runBash } from '../run.ts';

export const node = new Map([['/usr/bin/node', loadedModules.get('node') as Program]]);

/** Saves the source as a.ts, next to a b.ts that it can import, and runs a command line. */
export function run(source: string, line = 'node a.ts') {
  const machine = makeMachine({ '/srv/a.ts': source, '/srv/b.ts': 'export const b: number = 2;' });
  machine.addPrograms(node);
  return { ...runBash(line, machine), work: machine.kernel.cpu.work };
}
