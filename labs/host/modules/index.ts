/*
 * The host's side of on-demand code. The engine can't wait for a promise, so programs ask for a
 * module by name (cluster/kernel/modules.ts) and the host imports it. shell.ts and kubernetes.ts
 * list the modules; the bundler splits each one into its own chunk.
 */
import { loadedModules, type HostTask } from '../../cluster/kernel/index.ts';

/** How to import each module, by the name that programs pass to `loadModule`. */
export type ModuleTable = Readonly<Record<string, () => Promise<unknown>>>;

/** Its message starts with "Could not load": see `isDownloadMessage`. */
export class DownloadError extends Error {}

/** Wraps an `import()` that a lab can't do without, so that its failure isn't taken for a bug. */
export function downloaded<T>(what: string, importing: Promise<T>): Promise<T> {
  return importing.catch((cause: unknown) => {
    throw new DownloadError(`Could not load ${what}: ${String(cause)}`, { cause });
  });
}

export async function supplyModule(table: ModuleTable, name: string): Promise<void> {
  const load = table[name];
  if (load === undefined) throw new Error(`Module '${name}' isn't listed in labs/host/modules.`);
  loadedModules.set(name, await downloaded(`module '${name}'`, load()));
}

/** Runs a host task to its end, importing the modules it asks for. */
export async function runWithImports<T>(table: ModuleTable, task: HostTask<T>): Promise<T> {
  for (;;) {
    const step = task.next();
    if (step.done) return step.value;
    await supplyModule(table, step.value);
  }
}

/**
 * The first three are half the size of a whole lab, and most labs never need them. A lab that needs
 * the last loads it as it opens.
 */
const NEVER_PREFETCHED = ['node', 'node-packages', 'rule-sandbox', 'expectations'];

/**
 * Loads the modules in the background, so that an open lab keeps working if the network drops or
 * the site is updated. One at a time, to leave bandwidth for a module that a command waits for.
 */
export async function prefetchModules(table: ModuleTable): Promise<void> {
  try {
    for (const name of Object.keys(table)) {
      if (!NEVER_PREFETCHED.includes(name)) await supplyModule(table, name);
    }
  } catch {
    // The failure is reported if a program ever needs the module.
  }
}
