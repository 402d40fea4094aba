import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EventQueue } from '../../../labs/cluster/kernel/queue.ts';

/** A queue operation: add an event after a delay, cancel one, or take the next one due. */
const step = fc.oneof(
  fc.record({ add: fc.oneof(fc.nat(2), fc.nat(20_000), fc.nat(3_000_000)) }),
  fc.record({ cancel: fc.nat(60) }),
  fc.record({ takeWithin: fc.oneof(fc.nat(20_000), fc.nat(3_000_000)) }),
);

test('events come out by time, then in insertion order, for short and long delays', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 120, size: 'max' }), (steps) => {
      const queue = new EventQueue();
      const waiting: { readonly atUs: number; readonly event: object }[] = [];
      let nowUs = 0;
      for (const does of steps) {
        if ('add' in does) {
          const atUs = nowUs + does.add;
          const event = queue.add(atUs, () => undefined);
          // The model is a sorted list: insert after every event that is due at or before this one.
          const place = waiting.findIndex((other) => other.atUs > atUs);
          waiting.splice(place < 0 ? waiting.length : place, 0, { atUs, event });
        } else if ('cancel' in does) {
          const [given] = waiting.splice(does.cancel, 1);
          if (given) Object.assign(given.event, { run: undefined });
        } else {
          const untilUs = nowUs + does.takeWithin;
          const due = waiting[0] && waiting[0].atUs <= untilUs ? waiting.shift() : undefined;
          expect(queue.peek()).toBe(due?.event ?? waiting[0]?.event);
          expect(queue.takeUntil(untilUs)).toBe(due?.event);
          nowUs = due?.atUs ?? untilUs;
        }
      }
    }),
  );
});
