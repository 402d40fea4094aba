import type { Process } from '../../cluster/kernel/index.ts';

/** The `node --watch` processes whose program has exited and that are waiting for a file change. */
export const awaitingSave = new WeakSet<Process>();
