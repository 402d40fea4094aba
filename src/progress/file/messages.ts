import { FILE_MAX_BYTES } from './progress-file.ts';
import type { ExportResult, ImportResult } from './progress-store.ts';
import { formatList } from '../../ui/format-list.ts';
import { plural } from '../../ui/plural.ts';

const LISTED_MAX = 5;

export function describeImport(imported: ImportResult): string {
  const { steps, checkedOff = 0, answers, results, practice = 0, skipped } = imported;
  const counts = [
    [steps, 'lab step'],
    [checkedOff, 'checked-off page'],
    [answers, 'answer'],
    [results, 'incident result'],
    [practice, 'practice result'],
  ] as const;
  const added = counts.filter(([count]) => count > 0).map(([count, noun]) => plural(count, noun));
  const summary = added.length > 0 ? `Added ${formatList(added)}.` : 'Nothing new was added.';
  if (skipped.length > 0) return `${summary} ${describeSkipped(skipped)} It was left as it is.`;
  return added.length > 0 ? summary : `${summary} This browser already has everything in the file.`;
}

export function describeExport({ skipped }: ExportResult, file: File): string {
  const sentences = [`Exported ${file.name}.`];
  if (skipped.length > 0) sentences.push(describeSkipped(skipped));
  if (file.size > FILE_MAX_BYTES) sentences.push('The file is over the 1 MB limit for importing.');
  return sentences.join(' ');
}

function describeSkipped(names: readonly string[]): string {
  const listed = names.slice(0, LISTED_MAX).map((name) => `“${name}”`);
  if (names.length > LISTED_MAX) listed.push(`${names.length - LISTED_MAX} more`);
  return (
    `Skipped ${formatList(listed)}: the progress stored in this browser is damaged or from a ` +
    'newer version of the course.'
  );
}
