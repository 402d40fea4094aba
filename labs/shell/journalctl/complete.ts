import type { Completion } from '../completion.ts';

/** Completes unit names after `-u`. */
export const completeJournalctl: Completion = (words, machine) =>
  /^-\w*u$|^--unit$/.test(words.at(-2) ?? '') ? machine.systemd.store.names() : [];
