import { formatSeconds } from '../../ui/format-clock.ts';
import type { Mark } from '../../ui/strips/strip.ts';

/** Names the reader's last change too, since a picture without it would seem to have undone it. */
export function formatEarlier(atUs: number, marks: readonly Mark[]): string {
  const last = marks.findLast(
    (one) => one.atUs > atUs && one.kind !== 'event' && one.label !== '' && one.intent !== 'probe',
  );
  // Adding and removing a firewall rule share a label.
  const isClear = last && !marks.some((one) => one.atUs <= atUs && one.label === last.label);
  return isClear ? `Earlier, before “${last.label}”` : `Earlier, at ${formatSeconds(atUs)}`;
}
