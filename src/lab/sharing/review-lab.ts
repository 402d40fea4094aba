import { decodeLabFileLink } from '../../../labs/host/protocol/lab-file-link.ts';
import { commandOf } from '../../../labs/topology/action.ts';
import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import type { Erasure } from '../../../labs/host/protocol/scrub.ts';
import { formatSetupMark } from '../../../labs/host/protocol/setup-mark.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';
import { reviewOutgoing, type Outgoing, type OwnText } from '../../ui/review/review-outgoing.ts';
import { writeLink } from '../session/records/lab-link.ts';
import type { LabRecord } from '../session/records/record-format.ts';
import { cutBefore } from '../timeline/cut-record.ts';
import { findEndingBeforeCredentials, listEndings } from './endings.ts';
import { findErasures } from './erased/find-erasures.ts';
import { scrubInWorker } from './erased/scrub-in-worker.ts';
import { listOwnTexts } from './own-texts.ts';
import { pageFiles } from './page-files.ts';

const notes = {
  waiting: 'Removing the text that you erased, and replaying the lab to check the result…',
  scrubbed: 'The text that you erased is masked. Your own lab is unchanged.',
  partly: 'Some text that you erased or replaced is still in it, because the lab may depend on it.',
  failed: 'The replay that removes erased text failed, so that text is still in it.',
  ended: 'The replay that removes erased text failed, so this ends before that text.',
};

type Labels = Pick<Outgoing, 'action' | 'what'>;

export interface LabReview {
  readonly words: LessonText;
  /** The URL that the links open. */
  readonly page: string;
  /** Each gets a link. If there's only one, the reader can end it early. */
  readonly runs: readonly LabRecord[];
  /** Set if the reader is saving their own work, which is then never cut short unasked. */
  readonly isBackup?: true;
  /** The first link decides, and is '' until it's ready. */
  readonly labelsOf: (link: string) => Labels;
}

export interface ReviewedRun {
  readonly link: string;
  readonly inputs: readonly RecordedInput[];
}

/** A run as it may go out. */
interface Copy {
  readonly record: LabRecord;
  /** The inputs at which erased text starts that's still in it. */
  readonly erasedAt: readonly number[];
  readonly hasMasks: boolean;
  readonly hasFailed: boolean;
}

/**
 * The only way for a lab's record to leave the browser. It resolves within the click that agrees,
 * with the links to send, or with undefined if the reader cancels.
 */
export async function reviewLab(review: LabReview): Promise<ReviewedRun[] | undefined> {
  const { labelsOf, runs, words } = review;
  const erasures = runs.map(({ inputs }) => findErasures(inputs));
  const closed = new AbortController();
  let agreed: ReviewedRun[] | undefined;
  const prepare = async (): Promise<Outgoing> => {
    const copies: Copy[] = [];
    for (const [at, run] of runs.entries()) {
      copies.push(await copyRun(words, run, erasures[at]!, closed.signal));
    }
    return offerCopies(review, copies, (reviewed) => (agreed = reviewed));
  };
  const outgoing = erasures.some((found) => found.length > 0)
    ? { ...labelsOf(''), texts: [], note: notes.waiting, ready: prepare() }
    : await prepare();
  const isAgreed = await reviewOutgoing(outgoing);
  closed.abort();
  return isAgreed ? agreed : undefined;
}

async function copyRun(
  words: LessonText,
  record: LabRecord,
  erasures: readonly Erasure[],
  signal: AbortSignal,
): Promise<Copy> {
  const starts = erasures.map(({ masks }) => masks[0]!.at);
  const unchanged = { record, erasedAt: starts, hasMasks: false, hasFailed: false };
  if (erasures.length === 0) return unchanged;

  const lab = { words, file: pageFiles.get(words.id) };
  const reply = await scrubInWorker(lab, record, erasures, signal);
  if (reply.type === 'scrub-crashed') return { ...unchanged, hasFailed: true };
  return {
    record: { ...record, inputs: reply.inputs },
    erasedAt: reply.kept.map((at) => starts[at]!),
    hasMasks: reply.kept.length < erasures.length,
    hasFailed: false,
  };
}

async function offerCopies(
  { isBackup, labelsOf, page, words }: LabReview,
  copies: readonly Copy[],
  onAgree: (reviewed: ReviewedRun[]) => void,
): Promise<Outgoing> {
  const courseLines = listCourseLines(words);
  const labFile = await readOwnLabFile();
  const only = copies.length === 1 ? copies[0] : undefined;
  const endings = only ? listEndings(only.record.inputs, only.erasedAt) : [];
  const beforeCredentials =
    only && findEndingBeforeCredentials(only.record.inputs, endings, courseLines);
  const names = endings.map(({ name }) => name);

  // It cuts the masked copy, or an early end would bring back a file that was overwritten later.
  const choose = async (chosen?: number): Promise<Outgoing> => {
    const ending = chosen === undefined ? undefined : endings[chosen];
    const records = copies.map(({ record }) => (ending ? cutBefore(record, ending) : record));
    const reviewed = await Promise.all(
      records.map(async (record) => ({
        link: record.inputs.length > 0 ? await writeLink(page, words.id, record) : page,
        inputs: record.inputs,
      })),
    );
    const inputs = records.flatMap((record) => record.inputs);
    return {
      ...labelsOf(reviewed[0]?.link ?? page),
      texts: [...listOwnTexts(inputs, courseLines), ...labFile],
      note: formatNote(copies, ending?.before ?? Infinity),
      endings: names.length > 0 ? { names, chosen, beforeCredentials, choose } : undefined,
      onAgree: () => onAgree(reviewed),
    };
  };
  if (isBackup || !only?.hasFailed) return choose();
  return choose(endings.findIndex(({ before }) => before === only.erasedAt[0]));
}

function formatNote(copies: readonly Copy[], count: number): string | undefined {
  const unclean = copies.filter(({ erasedAt }) => erasedAt.some((at) => at < count));
  if (unclean.some(({ hasFailed }) => hasFailed)) return notes.failed;
  if (unclean.length > 0) return notes.partly;
  if (copies.some(({ hasFailed }) => hasFailed)) return notes.ended;
  return copies.some(({ hasMasks }) => hasMasks) ? notes.scrubbed : undefined;
}

/** The lines of the commands that the page offers to run, and that its solutions type. */
function listCourseLines({ steps }: LessonText): Set<string> {
  const buttons = document.querySelectorAll<HTMLElement>('q-run[data-command]');
  const commands = [
    ...[...buttons].map(({ dataset }) => dataset['command']),
    ...steps.flatMap(({ id, solution, tasks = [] }) => [
      ...solution,
      ...tasks.flatMap((task) => [task.command, ...(task.solution ?? [])]),
      formatSetupMark({ step: id, isEnd: false }),
      formatSetupMark({ step: id, isEnd: true }),
    ]),
  ];
  const lines = commands.flatMap((command) => (command && commandOf(command)?.split('\n')) || []);
  return new Set(lines.map((line) => line.trim()));
}

/** An unpublished Markdown lab may be the reader's, and is in each of its links. */
async function readOwnLabFile(): Promise<OwnText[]> {
  const { labFile, labLink } = document.documentElement.dataset;
  if (labFile === undefined || labLink === undefined) return [];
  const source = await decodeLabFileLink(labFile);
  const text = typeof source === 'string' ? source : source.text;
  return [{ title: 'The lab’s Markdown file, with its solutions', text, isSpoiler: true }];
}
