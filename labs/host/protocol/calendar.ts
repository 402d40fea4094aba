/* The limits of a calendar jump, which the page, the terminal lab and the simulator all apply. */

export const DAY_US = 86_400_000_000;

/** The limit on the sum of a lab's jumps: about 20 years, which outlasts kubeadm's CAs. */
export const JUMP_DAYS_MAX = 7_300;

/**
 * Returns an error message if the calendar can't jump ahead by `days`. `skippedUs` is how far it
 * has jumped already.
 */
export function findJumpProblem(days: unknown, skippedUs = 0): string | undefined {
  if (typeof days !== 'number' || !Number.isInteger(days) || days < 1 || days > JUMP_DAYS_MAX) {
    return `A calendar jump must be a whole number of days from 1 to ${JUMP_DAYS_MAX}.`;
  }
  const left = JUMP_DAYS_MAX - skippedUs / DAY_US;
  if (days <= left) return undefined;
  return `The calendar can move ${JUMP_DAYS_MAX} days in total, and has ${left} left.`;
}
