import { checkPanics } from '../../checkers/panics.ts';
import { checkAcknowledgedWrites } from './acknowledged-writes.ts';
import type { Checker } from './checker.ts';
import { checkLeaseHolder } from './lease-holder.ts';
import { checkLostUpdates } from './lost-updates.ts';
import { checkResourceVersions } from './resource-versions.ts';

export type { Checker, Finding } from './checker.ts';

/** Creates the checkers for one run. Those with the most informative findings come first. */
export function makeCheckers(): Checker[] {
  const { see } = checkPanics();
  return [
    checkLeaseHolder(),
    checkLostUpdates(),
    checkAcknowledgedWrites(),
    checkResourceVersions(),
    { ...(see && { see }) },
  ];
}
