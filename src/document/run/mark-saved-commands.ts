import { isAddressed } from '../../lab/loader.ts';
import { readStoredText } from '../../storage/stored.ts';
import { isNarrow } from '../../ui/sheet.ts';

/** On a phone the lab stays closed, so this marks the commands that its saved record has run. */
export function markSavedCommands(root: HTMLElement): void {
  const { lesson = '' } = root.dataset;
  if (!isNarrow() || isAddressed(root)) return;
  if (readStoredText(`quorate:record:${lesson}`) === undefined) return;
  import('./run-marks.ts')
    .then(({ markSavedRunBlocks }) => root.dataset['lab'] === 'open' || markSavedRunBlocks(lesson))
    .catch(() => undefined);
}
