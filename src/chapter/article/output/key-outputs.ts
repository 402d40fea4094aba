/* Chooses the commands that an article prints for a step, and finds their recorded output. */
import { stripVTControlCharacters } from 'node:util';
import { findKeyTask } from '../../../../labs/host/protocol/key-task.ts';
import { parseWait } from '../../../../labs/topology/action.ts';
import type { StepScene } from '../../../../labs/host/protocol/step-scene.ts';
import { linesOf } from '../../../../labs/lessons/kit/checklists/steps.ts';
import type { ChecklistTask, StepText } from '../../../../labs/lessons/kit/definition/steps.ts';
import { changesState, describeActions } from './interludes.ts';
import { excerpt, markLine, withoutNoise, withWholePods, type Line } from './marked-lines.ts';

type Outputs = NonNullable<StepScene['outputs']>;

export interface KeyOutput {
  /** Comments and commands for what happened since the previous output or the key moment. */
  readonly before: readonly string[];
  readonly isAfterKeyMoment: boolean;
  readonly command: string;
  readonly lines: readonly Line[];
}

/** @throws if a mark isn't in its task's output, which fails the build */
export function listKeyOutputs(
  lab: string,
  { id, tasks = [] }: Pick<StepText, 'id' | 'tasks'>,
  outputs: Outputs = [],
): KeyOutput[] {
  const hasMarks = tasks.some(({ marks }) => marks);
  const key = findKeyTask(tasks);
  const actions = tasks.map(listActions);
  const startOf = (task: number): number => actions.slice(0, task).flat().length;
  let from = startOf(key + 1);
  return tasks.flatMap((task, at) => {
    if (hasMarks ? !task.marks : at !== key) return [];
    const { fails, marks = [], prints } = task;
    const { count = 1, line, text = '' } = findRun(task, tasks.slice(at + 1), outputs) ?? {};
    const missing = marks.find((mark) => !hasMark(text, mark));
    if (missing !== undefined) {
      const problem = `the mark '${missing}' isn't in the output as whole words on one line`;
      throw new Error(`${lab}/${id}, task ${task.id ?? at + 1}: ${problem}. It printed:\n${text}`);
    }
    if (line === undefined || (!hasMarks && !(task.command && text))) return [];
    const lines =
      text === '' ? [] : text.split('\n').map((one) => withWholePods(markLine(one, marks)));
    const own = linesOf(task);
    const between = actions.flat().slice(from, startOf(at) + own.indexOf(line));
    from = startOf(at) + own.lastIndexOf(line) + 1;
    const wait = /^sleep \d+(?=; )/.exec(line) ?? [];
    return {
      before: describeActions([...between, ...wait]),
      isAfterKeyMoment: at > key,
      command:
        formatCommand(commandOf(task, line), line, text) + (count > 1 ? `  # ${count} times` : ''),
      lines: excerpt(withoutNoise(lines), fails ?? prints),
    };
  });
}

/** A task's solution, with its one change spelled as a person would type it. */
function listActions(task: ChecklistTask) {
  const own = linesOf(task);
  const changes = own.filter((one) => typeof one === 'string' && changesState(one));
  if (!changesState(task.command ?? '') || (task.marks && findSecondHalf(task))) return own;
  // Beside the task's own command, another change only resets what an earlier attempt left.
  if (task.marks && changes.includes(task.command!))
    return own.map((one, at) =>
      at < own.indexOf(task.command!) && changes.includes(one) ? '' : one,
    );
  if (changes.length !== 1) return own;
  const typed = formatCommand(task.command, '', '') + (task.fails ? '  # fails' : '');
  return own.map((one) => (one === changes[0] ? typed : one));
}

/** The `look` of a command `change; look`, if the solution runs the change on its own. */
function findSecondHalf(task: ChecklistTask): string | undefined {
  const [first] = linesOf(task);
  if (typeof first !== 'string' || !task.command?.startsWith(`${first}; `)) return undefined;
  return changesState(first) ? task.command.slice(first.length + 2) : undefined;
}

/** How a person would type a line of the solution, unless the line is its own spelling. */
function commandOf(task: ChecklistTask, line: string): string | undefined {
  const own = linesOf(task);
  if (own.includes(task.command ?? '')) return line === task.command ? line : undefined;
  return (task.marks && line !== own[0] && findSecondHalf(task)) || task.command;
}

function hasMark(text: string, mark: string): boolean {
  return text.split('\n').some((line) => markLine(line, [mark]).marked.size > 0);
}

/** A solution may spell the command differently, and surround it with other lines. */
function findRun(task: ChecklistTask, later: readonly ChecklistTask[], outputs: Outputs) {
  const { command = '', fails, marks = [], prints } = task;
  const own = linesOf(task).filter((line) => typeof line === 'string');
  const others = own.filter((line) => line !== command && parseWait(line) === undefined);
  const lines = own.includes(command) ? [...(marks.length > 0 ? others : []), command] : others;
  const runs = lines.toReversed().flatMap((line) => {
    const all = outputs.filter(([typed]) => typed === line);
    // Count from the end, because the step's setup may have run the same line.
    const repeats = later.flatMap(linesOf).filter((other) => other === line).length;
    const count = own.filter((other) => other === line).length;
    const texts = all
      .slice(-repeats - count, all.length - repeats)
      .map(([, raw]) => toPlainText(raw));
    return texts.length > 0 ? { line, count, text: texts.join('\n').trimEnd() } : [];
  });
  const isExpected = ({ text }: { text: string }): boolean =>
    text.includes(fails ?? prints ?? '') && marks.every((mark) => hasMark(text, mark));
  const expected = runs.filter(isExpected);
  return expected.find(({ line }) => line.includes(command)) ?? expected[0] ?? runs[0];
}

/** A progress meter returns to the start of its line, and overwrites it. */
function toPlainText(raw: string): string {
  return stripVTControlCharacters(raw)
    .split('\n')
    .map((line) => line.trimEnd().split('\r').at(-1))
    .join('\n')
    .replace(/^\n+/, '')
    .trimEnd();
}

function formatCommand(command: string | undefined, line: string, output: string): string {
  // The task's own command wouldn't print what a solution has filtered.
  if (command === undefined || (/\| grep [^)]*$/.test(line) && !command.includes('|'))) return line;
  const pods = output.match(/(?<=^pod ")[^"]+/gm) ?? ['<pod>'];
  return command
    .replace(/\bPOD_IP\b/g, '<pod-ip>')
    .replace(/\bSERVICE_IP\b/g, '<service-ip>')
    .replace(/\bPOD\b(?!:)/g, pods.join(' '));
}
