import type { LabSession } from '../lab-session.ts';
import { waysOf } from './ways.ts';

/**
 * Starts a lab from its beginning, and keeps the old run under “Other ways”. It's synchronous so
 * that the next key goes to the new lab.
 */
export function startOver(session: LabSession): void {
  const { keeper } = session;
  if (keeper !== undefined) waysOf(keeper).leave(keeper.record);
  session.startOver();
}
