/*
 * Follows a reader through each step's tasks. It runs before every input, when a program exits,
 * and when the page asks. A replay goes through the same inputs, so nothing has to be stored.
 *
 * The lab doesn't know which step is on the screen, so it follows all of them at once. When one is
 * complete the next starts afresh, so that work for an earlier step doesn't count twice. A step
 * that the reader had set up, or had skipped ahead to, doesn't, because the work was meant for it.
 */
import type { Scene } from '../../../observers/scene-shape.ts';
import type { LabView, ProgramRun } from '../definition/lesson.ts';
import {
  isRunCheck,
  miss,
  shownBy,
  type Miss,
  type RunCheck,
  type StateCheck,
  type TaskCheck,
  type Verdict,
} from './check.ts';

/** One check of a task. Most tasks have one. */
export interface Stage {
  /** The task's index in its step. */
  readonly task: number;
  readonly check: TaskCheck;
  readonly isOptional: boolean;
}

export interface Plan {
  readonly id: string;
  readonly needs: readonly StateCheck[];
  readonly stages: readonly Stage[];
}

export interface Progress {
  /** The index of the first open stage, or -1 until the step's `needs` are met. */
  readonly at: number;
  readonly before: Scene;
  readonly programs: readonly ProgramRun[];
  /** The program at whose exit the previous stage was done. It may still count for this one. */
  readonly tickedBy?: ProgramRun | undefined;
  /** When each stage was done. */
  readonly doneUs?: readonly number[];
  /** Set if the open stage was done, and then undone too soon. */
  readonly isUndone?: boolean;
  /** A program counted for this step and no earlier one, before the previous step was begun. */
  readonly isAhead?: boolean;
}

/** How many programs may still complete a task. A pipeline takes several. */
const PROGRAMS_JUDGED = 24;

/** A program is judged again only if more of its output has reached the screen. */
const verdicts = new WeakMap<ProgramRun, Map<RunCheck, [shown: number, verdict: Verdict]>>();

/** Brings every step's progress up to date. `program` has just exited. */
export function observe(plans: readonly Plan[], view: LabView, program?: ProgramRun): void {
  const ledger = view.progress as Map<string, Progress>;
  const fresh: Progress = { at: -1, before: view.scene, programs: [] };
  let isAfterCompleted = false;
  let isAfterUnstarted = false;
  /** The first step that got further, which is where the reader is. */
  let advanced: number | undefined;
  for (const [index, plan] of plans.entries()) {
    const wasAhead = ledger.get(plan.id)?.isAhead === true && (advanced ?? index) >= index - 1;
    isAfterCompleted &&= plan.id !== view.chosenStep && !wasAhead;
    const old: Progress = (isAfterCompleted ? undefined : ledger.get(plan.id)) ?? fresh;
    const wasComplete = old.at === plan.stages.length;
    const next: Progress = wasComplete
      ? old
      : advance(plan, old, view, isAfterCompleted ? undefined : program);
    if (next.at > Math.max(0, old.at)) advanced ??= index;
    const isSkippedTo = advanced === index && isAfterUnstarted && program !== undefined;
    const isAhead = next.at > 0 && (wasAhead || isSkippedTo);
    // A state may be noticed just before the input that ends it, in the same microsecond.
    const atUs = view.scene.atUs - (program ? 0 : 1);
    const doneUs = Array.from({ length: next.at }, (_, stage) => old.doneUs?.[stage] ?? atUs);
    ledger.set(plan.id, { ...next, isAhead, doneUs });
    isAfterUnstarted = next.at <= 0;
    isAfterCompleted = !wasComplete && next.at === plan.stages.length;
  }
}

function advance(plan: Plan, old: Progress, view: LabView, exited?: ProgramRun): Progress {
  const restart = (at: number): Progress => ({ at, before: view.scene, programs: [] });
  let progress = exited
    ? { ...old, programs: [...old.programs, exited].slice(-PROGRAMS_JUDGED) }
    : old;
  if (old.at === -1) {
    if (findUnmetNeeds(plan, view).length > 0) return restart(-1);
    progress = { ...restart(0), programs: exited && plan.needs.length === 0 ? [exited] : [] };
  }
  const { at: open } = progress;
  const isBroken = (check: TaskCheck, after: number): boolean =>
    !isRunCheck(check) &&
    check.holds !== undefined &&
    !isReleased(check, plan.stages.slice(after + 1, open + 1)) &&
    guard(() => check.holds!(view)) !== 'done';
  if (plan.needs.some((need) => isBroken(need, -1))) return restart(-1);
  const undone = plan.stages.slice(0, open).findIndex(({ check }, at) => isBroken(check, at));
  const isMeant = (view.chosenStep ?? plan.id) === plan.id || open > 1;
  if (undone !== -1) return { ...restart(undone), isUndone: isMeant };
  for (;;) {
    const next = completeStage(plan, progress, view, exited);
    if (next === undefined) return progress;
    progress = next;
  }
}

function isReleased({ topic }: StateCheck, later: readonly Stage[]): boolean {
  return later.some(({ check }) => check.topic === '*' || (topic && check.topic === topic));
}

export function findUnmetNeeds({ needs }: Plan, view: LabView): StateCheck[] {
  const since = { before: view.scene, programs: [] };
  return needs.filter(
    (need) => guard(() => (need.holds ? need.holds(view) : need.judge(view, since))) !== 'done',
  );
}

/** The progress after the open stage, or after a later one if those before it are optional. */
function completeStage(
  { stages }: Plan,
  progress: Progress,
  view: LabView,
  exited: ProgramRun | undefined,
): Progress | undefined {
  const rest = stages.slice(progress.at);
  for (const [skipped, { check, isOptional }] of rest.entries()) {
    const { used, verdict } = judgeStage(check, progress, view);
    if (verdict === 'done') {
      const at = progress.at + skipped + 1;
      const programs = carryOver(check, stages[at]?.check, progress.programs, used, exited);
      return { at, before: view.scene, programs, tickedBy: exited };
    }
    if (!isOptional) return undefined;
  }
  return undefined;
}

/** The programs that may still complete the next stage. */
function carryOver(
  done: TaskCheck,
  next: TaskCheck | undefined,
  programs: readonly ProgramRun[],
  used: readonly ProgramRun[],
  exited: ProgramRun | undefined,
): ProgramRun[] {
  const unused = programs.filter((program) => !used.includes(program));
  const isLook = (check?: TaskCheck): boolean => !!check && isRunCheck(check) && !!check.isReadOnly;
  if (isRunCheck(done)) {
    const last = programs.indexOf(used.at(-1)!);
    return isLook(done) && isLook(next) ? unused : programs.slice(last + 1);
  }
  // A state is only noticed when a program exits, and may have been reached while that one ran.
  const isHostState = done.target?.kind === 'power' || done.target?.kind === 'component';
  return unused.filter((program) => program === exited && (isLook(next) || isHostState));
}

export interface Judgement {
  readonly verdict: Verdict;
  /** The programs that did the task. */
  readonly used: readonly ProgramRun[];
}

export function judgeStage(check: TaskCheck, progress: Progress, view: LabView): Judgement {
  if (isRunCheck(check)) {
    const result = guard(() => judgeRuns(check, progress.programs, view));
    return 'used' in result ? result : { verdict: result, used: [] };
  }
  return { verdict: guard(() => check.judge(view, progress)), used: [] };
}

/** Checks run inside the simulation, which a bug in one must never crash. */
function guard<T>(judge: () => T): T | Miss {
  try {
    return judge();
  } catch (error) {
    return miss(`This task’s check has a bug: ${(error as Error).message}.`);
  }
}

function judgeRuns(check: RunCheck, programs: readonly ProgramRun[], view: LabView): Judgement {
  const { count = 1, countIn } = check;
  const used: ProgramRun[] = [];
  let total = 0;
  let latest: Miss | undefined;
  for (const program of programs) {
    const verdict = judgeRun(check, program, view);
    if (verdict === undefined) continue;
    if (verdict === 'done') {
      used.push(program);
      total += countIn?.(program, view) ?? 1;
      if (total >= count) return { verdict: 'done', used };
      latest = miss(`That’s ${total} of ${count}.`);
    } else if (program.atUs >= (view.latestLine?.atUs ?? 0)) latest = verdict;
  }
  const advice = check.advise?.(view);
  return { verdict: latest ? { ...advice, ...latest } : advice, used: [] };
}

function judgeRun(check: RunCheck, program: ProgramRun, view: LabView): Verdict {
  const known = verdicts.get(program) ?? new Map<RunCheck, [number, Verdict]>();
  verdicts.set(program, known);
  // A later prompt adds a line break, and mustn't have an early look judged on a later cluster.
  const { length } = shownBy(program).trimEnd();
  if (known.get(check)?.[0] !== length) known.set(check, [length, check.judgeRun(program, view)]);
  return known.get(check)![1];
}
