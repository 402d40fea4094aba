/*
 * Suggests alternatives to common programs that the lab doesn't have, much as Debian's
 * command-not-found handler suggests a package. A plain "command not found" would suggest that the
 * node is broken, so it's kept for typos and for programs that the reader removed.
 */
import type { Process, Task } from '../../cluster/kernel/index.ts';
import { baseName, containerOf, machineOf } from '../../cluster/machine/index.ts';
import { WHY_HELP } from '../why-line.ts';
import { absentPrograms, imageHints, onOtherHosts } from './absent-program-table.ts';

/** Returns a hint to print after "command not found", if there is one. */
export function suggestAlternative(name: string, process: Process): string | undefined {
  if (name === 'why') return WHY_HELP;
  if (containerOf(process)) return suggestForImage(name, process);
  if (onOtherHosts.includes(name) && !isHostProgram(name, process)) {
    return `${name} is not installed on this host in this lab.\n`;
  }
  return describeAbsent(name);
}

/** Like `suggestAlternative`, for a command that a container's image doesn't have. */
export function suggestForImage(name: string, process: Process): string | undefined {
  const hint = imageHints.get(name);
  if (hint) return `${name} is not part of this lab's version of this image. ${hint}\n`;
  // An image without a shell is like the real one, which is the lesson.
  if (name === 'sh' || !isHostProgram(name, process)) return describeAbsent(name);
  return `${name} is not part of this lab's version of this image. Many real images lack it too.\n`;
}

/** Prints the hint for a command that a wrapper such as `timeout` couldn't find. */
export function* warnOfAlternative(process: Process, name: string): Task<void> {
  const hint = suggestAlternative(name, process);
  if (hint) yield* process.warn(hint);
}

function describeAbsent(name: string): string | undefined {
  const hint = absentPrograms.get(name);
  if (hint === undefined) return undefined;
  return `${`${name} is not part of this lab. ${hint}`.trimEnd()}\n`;
}

/** True even if the program's file has been removed, or its package isn't installed yet. */
function isHostProgram(name: string, process: Process): boolean {
  return [...machineOf(process).programs.keys()].some((path) => baseName(path) === name);
}
