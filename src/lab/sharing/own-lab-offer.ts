/* What every lab needs of *Make this my lab*. The rest loads once a reader selects it. */
import { incidentOfLab } from '../../curriculum/incidents/lab-name.ts';
import type { LabSession } from '../session/lab-session.ts';
import { readTabText, writeTabText } from '../../storage/tab-storage.ts';

/** The sessionStorage key that holds the confirmation message across the page load. */
export const CONFIRMATION = 'quorate:made-own-lab';

/**
 * Whether a shared lab can replace the reader's own. An incident can't, because someone else's
 * commands would then count as the reader's result.
 */
export function canMakeOwnLab({ recordStore, words }: LabSession): boolean {
  return recordStore?.isFromLink === true && incidentOfLab(words.id) === undefined;
}

/** Shows the confirmation that `makeOwnLab` stored before reloading. Call after opening the lab. */
export function confirmOwnLab(session: LabSession): void {
  const text = readTabText(CONFIRMATION);
  if (text === undefined) return;
  writeTabText(CONFIRMATION, undefined);
  session.statusMessage.value = text;
}
