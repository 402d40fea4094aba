import { decodeLabFileLink } from '../../../labs/host/protocol/lab-file-link.ts';
import { commandOf } from '../../../labs/topology/action.ts';
import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { formatSetupMark } from '../../../labs/host/protocol/setup-mark.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';
import { reviewOutgoing, type Outgoing, type OwnText } from '../../ui/review/review-outgoing.ts';
import { listOwnTexts } from './own-texts.ts';

/** Call `reviewOutgoing` through this for anything that holds a lab's link or its inputs. */
export async function reviewLab(
  words: LessonText,
  inputs: readonly RecordedInput[],
  labels: Omit<Outgoing, 'texts'>,
): Promise<boolean> {
  const texts = [...listOwnTexts(inputs, listCourseLines(words)), ...(await readOwnLabFile())];
  return reviewOutgoing({ ...labels, texts });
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
