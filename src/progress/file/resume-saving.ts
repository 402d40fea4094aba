/* No event says that a browser's storage has room again, so refused writes are repeated. */
import { unsavedValues, writeText, type UnsavedWork } from '../../storage/stored.ts';

export const RETRY_MS = 3_000;

const waiting = new Set<UnsavedWork>();
let timer: ReturnType<typeof setInterval> | undefined;

/** Keeps trying to save `work` and the unsaved values, and calls `onSaved` once nothing is left. */
export function resumeSaving(work: UnsavedWork | undefined, onSaved: () => void): void {
  if (work !== undefined) waiting.add(work);
  timer ??= setInterval(() => {
    if (!retryUnsaved()) return;
    clearInterval(timer);
    timer = undefined;
    onSaved();
  }, RETRY_MS);
}

/** Returns true if everything is saved now. */
export function retryUnsaved(): boolean {
  for (const [key, text] of unsavedValues) writeText(key, text);
  for (const work of waiting) {
    work.retry?.();
    if (work.getRevision() === undefined) waiting.delete(work);
  }
  return unsavedValues.size === 0 && waiting.size === 0;
}
