/* The order of a step's screens, and what the forward button says on each. It needs no DOM. */
import { findAnsweringTask } from '../lab/session/step-times.ts';
import type { Fault } from '../../labs/host/protocol/protocol.ts';
import { solutionOf } from '../../labs/lessons/kit/checklists/steps.ts';
import type { ChecklistTask } from '../../labs/lessons/kit/definition/steps.ts';
import { formatFault } from '../ui/format-fault.ts';

export interface TaskOutline extends Omit<ChecklistTask, 'hint'> {
  readonly hint?: string;
  /** Names what the forward button does. */
  readonly action: string;
  /** See `Extra`. */
  readonly followsExplanation?: boolean | undefined;
}

/** `Text` and `Question` are whatever the page holds them in. */
export interface StepOutline<Text, Question> {
  /** The introduction, in order. A quiz is revealed at once, and a prediction after its task. */
  readonly parts: readonly (
    { readonly text: Text } | { readonly quiz: Question } | { readonly prediction: Question }
  )[];
  readonly tasks: readonly TaskOutline[];
  /** The room gets each task before its solution. */
  readonly isUnguided?: boolean | undefined;
  readonly explanation?: Text | undefined;
}

export type Screen<Text = unknown, Question = unknown> =
  | { readonly kind: 'text'; readonly text: Text }
  | { readonly kind: 'ask' | 'answer'; readonly question: Question }
  /** Moving forward to a result runs its task, and moving back from it rewinds the lab. */
  | { readonly kind: 'task' | 'result'; readonly task: number }
  | { readonly kind: 'end' };

/** A longer command doesn't fit on the button. */
const COMMAND_MAX_CHARACTERS = 48;
/** A program and its subcommands, such as `etcdctl member list`. */
const COMMAND_START = /^(?:ssh \S+ )?(?:[a-z][a-z-]* ){1,3}/;

export function listScreens<Text, Question>(
  step: StepOutline<Text, Question>,
): Screen<Text, Question>[] {
  const screens: Screen<Text, Question>[] = [];
  const predictions = step.parts.flatMap((part) => ('prediction' in part ? [part.prediction] : []));
  for (const part of step.parts) {
    if ('text' in part) screens.push({ kind: 'text', text: part.text });
    if (!('quiz' in part)) continue;
    screens.push({ kind: 'ask', question: part.quiz }, { kind: 'answer', question: part.quiz });
  }
  for (const question of predictions) screens.push({ kind: 'ask', question });
  const answers = predictions.map((question) => ({ kind: 'answer', question }) as const);
  const answering = findAnsweringTask(step.tasks);
  const { explanation: text } = step;
  const explanation = text === undefined ? [] : [{ kind: 'text', text } as const];
  for (const [task, { followsExplanation }] of step.tasks.entries()) {
    if (followsExplanation) screens.push(...explanation.splice(0));
    if (step.isUnguided) screens.push({ kind: 'task', task });
    screens.push({ kind: 'result', task });
    if (task === answering) screens.push(...answers.splice(0));
  }
  return [...screens, ...answers, ...explanation];
}

/** The label of the button that leads to `next`, which is undefined at the end of the step. */
export function labelForward(
  { isUnguided, tasks }: StepOutline<unknown, unknown>,
  next: Screen | undefined,
): string {
  if (next?.kind === 'result') return isUnguided ? 'Show a solution' : tasks[next.task]!.action;
  if (next === undefined) return 'Next step';
  if (next.kind === 'end') return 'Finish';
  return { ask: 'Ask the room', answer: 'Show the answer', task: 'Next', text: 'Next' }[next.kind];
}

export const DELETE_POD = 'kubectl delete pod POD';

/**
 * What a task runs. A solution can't name a pod, so it deletes all of the shop's where the task
 * says to delete one. The room would notice.
 */
export function linesOf(task: ChecklistTask): readonly (string | Fault)[] {
  const isForOne = task.command === DELETE_POD && task.text.startsWith('Delete');
  return solutionOf(task).map((line) =>
    isForOne && line === 'kubectl delete pods -l app=shop' ? DELETE_POD : line,
  );
}

/** The seconds that a solution's line waits, if that's all that it does. */
export function parseWait(line: string | Fault): number | undefined {
  const seconds = typeof line === 'string' ? /^sleep (\d+)$/.exec(line)?.[1] : undefined;
  return seconds === undefined ? undefined : Number(seconds);
}

const READ_ONLY = [
  /^kubectl (?:get|describe|events|logs|explain|auth|top)\b/,
  /^(?:etcdctl (?:get|endpoint|member list)|crictl (?:ps|pods)|systemctl status)\b/,
  /^(?:journalctl|curl|cat|grep|ls)\b/,
];

/** Whether a command only looks, so that there's nothing to watch in the diagram. */
export function isReadOnly(command: string): boolean {
  const program = command.replace(/^ssh \S+ '?/, '');
  return READ_ONLY.some((one) => one.test(program));
}

export function nameAction(solution: readonly (string | Fault)[]): string {
  const acts = solution.filter((line) => parseWait(line) === undefined);
  const [first] = acts;
  if (first === undefined) {
    const seconds = solution.reduce((sum, line) => sum + parseWait(line)!, 0);
    if (seconds === 0) return 'Next';
    return seconds >= 120 && seconds % 60 === 0
      ? `Skip ${seconds / 60} minutes`
      : `Skip ${seconds} seconds`;
  }
  if (typeof first !== 'string') {
    const hosts = acts.flatMap((one) =>
      typeof one !== 'string' && one.kind === first.kind && 'machine' in one ? [one.machine] : [],
    );
    return [formatFault(first), ...new Set(hosts.filter((one) => one !== hosts[0]))].join(' and ');
  }
  if (first === DELETE_POD) return 'Delete a pod';
  const others = new Set(acts).size - 1;
  const rest = others > 0 ? ` and ${others} more` : '';
  const isShort = (first + rest).length <= COMMAND_MAX_CHARACTERS && !/[\n`]/.test(first);
  const start = COMMAND_START.exec(first)?.[0];
  if (!isShort && start === undefined) return others > 0 ? 'Run the commands' : 'Run the command';
  return `Run \`${isShort ? first : `${start}…`}\`${rest}`;
}

const IRREGULAR_VERBS: Readonly<Record<string, string>> = {
  Drop: 'Dropped',
  Freeze: 'Froze',
  Skip: 'Skipped',
  Stop: 'Stopped',
  Unfreeze: 'Unfroze',
};

/** Puts an action's name in the past tense. */
export function reportAction(action: string): string {
  return action.replace(/^\w+/, (verb) => IRREGULAR_VERBS[verb] ?? verb.replace(/e?$/, 'ed'));
}
