/* Finds the commands that are typed in a shell that an earlier one opened. */
import type { PlannedCommand } from './entry.ts';
import { opensShell, parseKubectl } from './kubectl.ts';
import { findLogins } from './operands.ts';

const IN_CONTAINER =
  /\b(?:in|inside|within|from) (?:the|a|your|this) (?:\w+ )?(?:pod|container)\b/i;

/** The destination of `ssh HOST` without a command. */
export function loginOf({ calls, filled }: PlannedCommand): string | undefined {
  const isLogin = calls.length === 1 && calls[0]!.program === 'ssh' && !filled.includes('<');
  return isLogin ? findLogins(calls[0]!)[0] : undefined;
}

export function entersContainer({ calls }: PlannedCommand): boolean {
  const openShift = calls.filter(({ program }) => program === 'oc');
  if (openShift.some(({ args }) => /^(?:debug|rsh) \S+$/.test(args.join(' ')))) return true;
  return calls.map(parseKubectl).some((kubectl) => kubectl && opensShell(kubectl));
}

function isExit({ filled }: PlannedCommand): boolean {
  return /^(?:exit|logout)\b/.test(filled);
}

export function usesKubectl({ calls }: PlannedCommand): boolean {
  return calls.some((call) => !call.remote && parseKubectl(call));
}

function becomesRoot({ filled }: PlannedCommand): boolean {
  return /^(?:(?:sudo )?(?:su|bash)(?: -| root)*|sudo -[is])\s*(?:#.*)?$/.test(filled);
}

/**
 * Runbooks often leave out the `exit`. A login then lasts until the next heading, and a container's
 * shell until the end of its block.
 */
export function markShells(commands: readonly PlannedCommand[]): void {
  for (const [at, opener] of commands.entries()) {
    if (becomesRoot(opener)) commands.slice(at).find(isExit)?.uses.push(opener);
    const isContainer = entersContainer(opener);
    if (!isContainer && loginOf(opener) === undefined) continue;
    const later = commands.slice(at + 1);
    const next = later.findIndex((one) => loginOf(one) || (isContainer && usesKubectl(one)));
    const reach = next === -1 ? later : later.slice(0, next);
    let depth = 1;
    const end = reach.findIndex((one) => {
      if (becomesRoot(one) || one.filled.startsWith('chroot ')) depth++;
      return isExit(one) && --depth === 0;
    });
    opener.isClosed = end !== -1;
    const key = isContainer ? 'blockLine' : 'headingLine';
    const nearby = reach.filter(
      (one) =>
        one[key] === opener[key] || (isContainer && IN_CONTAINER.test(one.context.join(' '))),
    );
    for (const one of opener.isClosed ? reach.slice(0, end + 1) : nearby) one.shell = opener;
  }
}
