import type { EventFact } from '../../../../labs/observers/account/event-shape.ts';
import { RANK } from '../../../../labs/observers/history/events/change.ts';
import { toEvent } from '../../../../labs/observers/history/events/event.ts';
import type { TimedEvent } from '../../../../src/lab/narration/model/sentence.ts';

export const YEAR: EventFact = {
  kind: 'calendar',
  days: 365,
  date: { year: 2027, month: 1, day: 1 },
};

export function eventAt(atUs: number, fact: EventFact, rank: number = RANK.cause): TimedEvent {
  return { ...toEvent(rank, fact), atUs };
}
