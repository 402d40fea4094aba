import type { Process } from '../../cluster/kernel/index.ts';

/** The `node --watch` processes whose program has ended, and that wait for a file to change. */
export const awaitingSave = new WeakSet<Process>();
