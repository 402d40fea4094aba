import type { Completion } from '../completion.ts';

/** Completes hostnames from `/etc/hosts`. */
export const completeSsh: Completion = (_, machine) => {
  const lines = (machine.files.read('/etc/hosts') ?? '').split('\n');
  return lines.flatMap((line) => line.replace(/#.*/, '').trim().split(/\s+/).slice(1)).sort();
};
