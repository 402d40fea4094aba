import { isHoldingBack, untaughtTermsOf } from '../essentials/held-back.ts';
import { isAside } from './model/sentence.ts';
import { namesCulprit } from '../session/culprit.ts';
import type { LabSession } from '../session/lab-session.ts';

/** Whether an event's text neither spoils a step nor needs a term that hasn't been taught. */
export function canMention(session: LabSession, text: string): boolean {
  const untaught = isHoldingBack(session) ? untaughtTermsOf(session) : [];
  return !namesCulprit(session, text) && !isAside(text, untaught);
}
