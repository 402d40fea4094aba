import { LimitError, MIB, type Kernel, type Process } from '../cluster/kernel/index.ts';

/** For the variables of one shell or awk program. */
export const VARIABLES_MAX = 128 * MIB;
/** For the variables and buffered input of all programs together. */
export const LAB_MEMORY_MAX = 256 * MIB;
/** What a variable or an array element takes in addition to its text. Units: bytes */
export const ENTRY_BYTES = 96;

/** Measuring visits every variable, so it is done less often as they grow. */
const AUDIT_WORK = 20_000;
const AUDIT_WORK_PER_BYTE = 1 / 400;

type Usage = Record<'input' | 'variables', number>;

const ledgers = new WeakMap<Kernel, Map<Process, Usage>>();

/** Records what a process holds. Errors: a LimitError if it grew past the lab's total */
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
 * Returns a cheap check for an interpreter's main loop. Allocating takes work, so measuring after
 * every so much work bounds memory without tracking each assignment.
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
