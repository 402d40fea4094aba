/* Export and import, loaded when the reader first uses either. */
import { requestPersistence } from '../../storage/persistence.ts';
import { announceProgress } from '../passed-steps.ts';
import { identifyBrowser } from './browser-id.ts';
import { describeExport, describeImport } from './messages.ts';
import type { ChapterOutline } from '../outline.ts';
import { ProgressError } from '../progress-data.ts';
import { formatProgressFile, readProgressFile } from './progress-file.ts';
import { exportProgress, importProgress } from './progress-store.ts';
import { listProgressTexts } from '../practice/own-texts.ts';
import { download } from '../../ui/download.ts';
import { reviewOutgoing } from '../../ui/review/review-outgoing.ts';

export interface TransferOutcome {
  readonly kind: 'done' | 'warning' | 'error';
  readonly text: string;
}

/**
 * Resolves to undefined if the reader cancels.
 *
 * @param name The reader's, for whoever they send the file to.
 */
export async function exportFile(
  base: string,
  name?: string,
): Promise<TransferOutcome | undefined> {
  try {
    const exported = exportProgress(base);
    const texts = listProgressTexts(exported.progress);
    const labels = { what: 'progress file', action: 'Download the file' };
    if (!(await reviewOutgoing({ ...labels, texts }))) return undefined;

    const now = new Date();
    const day = new Date(+now - now.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
    const origin = name ? { browser: identifyBrowser(), atMs: now.getTime() } : undefined;
    const text = formatProgressFile(exported.progress, day, name, origin);
    const words = name?.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
    const stem = ['quorate-progress', ...words, day].join('-');
    const file = new File([text], `${stem}.json`, { type: 'application/json' });
    download(file);
    return succeed(describeExport(exported, file), exported.skipped);
  } catch (error) {
    return fail('Nothing was exported.', error);
  }
}

export async function importFile(
  file: File,
  base: string,
  chapters: readonly ChapterOutline[],
): Promise<TransferOutcome> {
  try {
    const imported = importProgress(await readProgressFile(file), base, chapters);
    announceProgress();
    requestPersistence();
    return succeed(describeImport(imported), imported.skipped);
  } catch (error) {
    return fail(`Nothing was imported from ${file.name}.`, error);
  }
}

function succeed(text: string, skipped: readonly string[]): TransferOutcome {
  return { kind: skipped.length > 0 ? 'warning' : 'done', text };
}

function fail(summary: string, error: unknown): TransferOutcome {
  if (!(error instanceof ProgressError)) throw error;
  return { kind: 'error', text: `${summary} ${error.message}` };
}
