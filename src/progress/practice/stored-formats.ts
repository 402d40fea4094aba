/* What practice adds to the progress file. A key is `FORMAT:NUMBER:NAME`. */
import { checkpointFormat } from './checkpoint-attempts.ts';
import { answerTimeFormat, diagnosisFormat, reviewFormat } from './history.ts';
import { onCallFormat } from './on-call-run.ts';
import type { StoredFormat } from './stored-format.ts';

export { PRACTICE_PREFIX } from './stored-format.ts';

const formats: readonly StoredFormat<unknown>[] = [
  answerTimeFormat,
  reviewFormat,
  checkpointFormat,
  diagnosisFormat,
  onCallFormat,
];

/** Also true for a format number that this release doesn't know. */
export function isPracticeKey(key: string): boolean {
  return formats.some(({ id }) => key.startsWith(id.replace(/\d+$/, '')));
}

export function formatOfKey(key: string): StoredFormat<unknown> | undefined {
  return formats.find(({ id }) => key.startsWith(`${id}:`));
}
