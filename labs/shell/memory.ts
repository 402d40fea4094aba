import { LimitError, MIB, type Kernel, type Process } from '../cluster/kernel/index.ts';

/** Memory limit for the variables of one shell or awk program. */
export const VARIABLES_MAX = 128 * MIB;
/** Memory limit for the variables and buffered input of all programs combined. */
export const LAB_MEMORY_MAX = 256 * MIB;
/** The overhead of a variable or array element in bytes, on top of its text. */
export const ENTRY_BYTES = 96;

/**
 * The minimum CPU work between two memory measurements. A measurement visits every variable, so
 * `AUDIT_WORK_PER_BYTE` lengthens the interval as memory use grows.
 */
const AUDIT_WORK = 20_000;
const AUDIT_WORK_PER_BYTE = 1 / 400;

type Usage = Record<'input' | 'variables', number>;

const ledgers = new WeakMap<Kernel, Map<Process, Usage>>();

/**
 * Records a process's memory use.
 * @throws LimitError if an increase takes the total over `LAB_MEMORY_MAX`.
 */
export function recordMemory(process: Process, kind: keyof Usage, bytes: number): void {
  const ledger = ledgers.get(process.kernel) ?? new Map<Process, Usage>();
  ledgers.set(process.kernel, ledger);
  let usage = ledger.get(process);
  if (usage === undefined) {
    if (bytes < MIB / 8) return;
    ledger.set(process, (usage = { input: 0, variables: 0 }));
    process.hold({ release: () => ledger.delete(process) });
  }
  const hasGrown = bytes > usage[kind];
  usage[kind] = bytes;
  if (!hasGrown) return;
  let total = 0;
  for (const { input, variables } of ledger.values()) total += input + variables;
  if (total > LAB_MEMORY_MAX) {
    throw new LimitError('out of memory', LAB_MEMORY_MAX / MIB, 'MiB for all programs');
  }
}

/**
 * Returns a cheap memory check for an interpreter's main loop. It only measures memory after a
 * certain amount of CPU work. That is enough to bound memory use, because every allocation also
 * costs work.
 */
export function watchMemory(process: Process, measure: () => number): () => void {
  const { cpu } = process.kernel;
  let dueAt = cpu.work + AUDIT_WORK;
  return () => {
    if (cpu.work < dueAt) return;
    const bytes = measure();
    dueAt = cpu.work + AUDIT_WORK + bytes * AUDIT_WORK_PER_BYTE;
    recordMemory(process, 'variables', bytes);
    if (bytes > VARIABLES_MAX) {
      throw new LimitError('out of memory', VARIABLES_MAX / MIB, 'MiB of variables');
    }
  };
}
