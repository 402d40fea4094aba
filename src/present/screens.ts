/* The order of a step's screens, and what the forward button says on each. It needs no DOM. */
import { findAnsweringTask, findKeyTask } from '../../labs/host/protocol/key-task.ts';
import type { Fault } from '../../labs/host/protocol/protocol.ts';
import { linesOf } from '../../labs/lessons/kit/checklists/steps.ts';
import type { ChecklistTask } from '../../labs/lessons/kit/definition/steps.ts';
import { parseWait } from '../../labs/topology/action.ts';
import { formatFault } from '../ui/format-fault.ts';

export interface TaskOutline extends Omit<ChecklistTask, 'hint'> {
  readonly hint?: string;
  /** Names what the forward button does. */
  readonly action: string;
  /** See `Presenting`. */
  readonly followsPrediction?: boolean | undefined;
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
  /** The diagram details only the latest request, and so would contradict text about the others. */
  readonly showsOneRequest?: boolean | undefined;
  /** The key view can't look back. */
  readonly isPictureLive?: boolean | undefined;
  /** As HTML. */
  readonly point?: string | undefined;
  readonly explanation?: Text | undefined;
  /** The explanation follows this task, because the later ones undo what it describes. */
  readonly explainedTask?: number;
}

export type Screen<Text = unknown, Question = unknown> =
  /** A `point` has the step's point as its headline, and the picture of the key moment. */
  | { readonly kind: 'text' | 'point'; readonly text: Text | undefined }
  | { readonly kind: 'ask' | 'answer'; readonly question: Question }
  /** Moving forward to a result runs its task, and moving back from it rewinds the lab. */
  | { readonly kind: 'task' | 'result'; readonly task: number }
  | { readonly kind: 'title' | 'end' };

/** A longer command doesn't fit on the button. */
const COMMAND_MAX_CHARACTERS = 48;
/** A program and its subcommands, such as `etcdctl member list`. */
const COMMAND_START = /^(?:ssh \S+ )?(?:[a-z][a-z-]* ){1,3}/;
/** Whoever named a new object knew the answer, as in `create configmap one-is-enough`. */
const NEW_NAME = /(?<=`(?:kubectl (?:create \S+|run)|etcdctl put) )[^`]+/;
const RESTORES = /^(?:power-on|start|mend)$|systemctl start|kubectl uncordon/;
const BREAKS = /^(?:power-off|stop|cut)$|systemctl stop/;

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
  const { explainedTask, explanation: text, isPictureLive, point, showsOneRequest, tasks } = step;
  const questions = predictions.map((question) => ({ kind: 'ask', question }) as const);
  const answers = predictions.map((question) => ({ kind: 'answer', question }) as const);
  const [asked, answering] = [findAskedTask(tasks), findAnsweringTask(tasks)];
  // The point would give the answer away.
  const key = Math.max(findKeyTask(tasks), predictions.length > 0 ? answering : 0);
  // The explanation may mention any task, so it stays last even if its picture can't wait.
  const isPointEarly = point && isPictureLive && (showsOneRequest || key < tasks.length - 1);
  // A task needs a screen before it for its button, and a prediction one while the step is set up.
  if (screens.length === 0) screens.push({ kind: 'text', text: undefined });
  for (const task of tasks.keys()) {
    if (task === asked) screens.push(...questions.splice(0));
    if (step.isUnguided) screens.push({ kind: 'task', task });
    screens.push({ kind: 'result', task });
    if (task === answering) screens.push(...answers.splice(0));
    if (task === key && isPointEarly) screens.push({ kind: 'point', text: undefined });
    if (task === explainedTask && text) screens.push({ kind: 'text', text });
  }
  screens.push(...questions, ...answers);
  if (explainedTask !== undefined) return screens;
  if (!isPointEarly && (point || text)) screens.push({ kind: 'point', text });
  else if (text) screens.push({ kind: 'text', text });
  return screens;
}

/**
 * The task before which a prediction is asked. Some steps repair the previous step's fault and then
 * cause their own, and their question is about the repaired cluster.
 */
function findAskedTask(tasks: readonly TaskOutline[]): number {
  const experiment = tasks.slice(0, findAnsweringTask(tasks) + 1);
  const marked = experiment.findIndex(({ followsPrediction }) => followsPrediction);
  if (marked !== -1) return marked;
  const does = (act: RegExp, task: TaskOutline): boolean =>
    linesOf({ hint: '', ...task }).some((line) =>
      act.test(typeof line === 'string' ? line : line.kind),
    );
  const first = experiment.findIndex((task) => does(BREAKS, task) || !does(RESTORES, task));
  return first > 0 && does(BREAKS, tasks[first]!) ? first : 0;
}

/** The label of the button on one of a step's screens. It never hints at an open prediction. */
export function labelForward(
  { isUnguided, tasks }: StepOutline<unknown, unknown>,
  screens: readonly Screen[],
  at: number,
): string {
  const [{ kind }, next] = [screens[at]!, screens[at + 1]];
  if (kind === 'title') return 'Start';
  if (next === undefined) return 'Next step';
  if (next.kind === 'end') return 'Finish';
  if (next.kind === 'ask') return 'Ask the room';
  if (next.kind === 'answer') return 'Show the answer';
  if (next.kind !== 'result') return 'Next';
  if (isUnguided) return 'Show a solution';
  const { action, isSpoiler } = tasks[next.task]!;
  if (!screens.slice(at + 1).some((later) => later.kind === 'answer')) return action;
  return kind === 'ask' || isSpoiler ? 'Find out' : action.replace(NEW_NAME, '…');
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
  const others = new Set(acts).size - 1;
  const rest = others > 0 ? ` and ${others} more` : '';
  const isShort = (first + rest).length <= COMMAND_MAX_CHARACTERS && !/[\n`]/.test(first);
  const start = COMMAND_START.exec(first)?.[0];
  if (!isShort && start === undefined) return others > 0 ? 'Run the commands' : 'Run the command';
  return `Run \`${isShort ? first : `${start}…`}\`${rest}`;
}
