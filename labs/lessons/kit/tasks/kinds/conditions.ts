/* Waits, checks that are written by hand, and ways to combine checks. */
import type { LabView, ProgramRun } from '../../definition/lesson.ts';
import { isRunCheck, miss, waiting } from '../check.ts';
import type { Miss, RunCheck, Since, StateCheck, TaskCheck, Verdict } from '../check.ts';

/** Only time is missing, unless `findObstacle` says what the reader has to do first. */
export function waitUntil(
  isOver: (view: LabView, since: Since) => boolean,
  findObstacle?: (view: LabView) => string | undefined,
): StateCheck {
  return {
    judge(view, since) {
      const obstacle = findObstacle?.(view);
      if (obstacle !== undefined) return miss(obstacle);
      return isOver(view, since) ? 'done' : waiting();
    },
  };
}

/**
 * A goal that's written by hand, as in *Your turn*. It may undo whatever came before.
 *
 * @param findMissing returns undefined once it's done, and `''` if the task's text says enough
 */
export function goal(
  findMissing: (view: LabView, since: Since) => string | Miss | undefined,
): StateCheck {
  return {
    topic: '*',
    judge(view, since) {
      const missing = findMissing(view, since);
      return typeof missing === 'string' ? miss(missing) : (missing ?? 'done');
    },
  };
}

/**
 * A result that's written by hand, such as a file on a host. Unlike a `goal`, it undoes nothing.
 *
 * @param findMissing returns undefined once it's done, and `''` if the task's text says enough
 * @param attempt the usual command, which only explains a try that failed or was on another host
 */
export function reached(
  findMissing: (view: LabView, since: Since) => string | Miss | undefined,
  attempt?: RunCheck,
): StateCheck {
  return {
    judge(view, since) {
      const missing = findMissing(view, since);
      if (missing !== '') return typeof missing === 'string' ? miss(missing) : (missing ?? 'done');
      const last = since.programs.map((one) => attempt?.judgeRun(one, view)).findLast(Boolean);
      return miss(typeof last === 'object' ? last.why : '');
    },
  };
}

/** A state that's written by hand, and that later tasks depend on. It suits `needs` too. */
export function condition(
  what: string,
  isSo: (view: LabView) => boolean,
  topic = what,
): StateCheck {
  const judge = (view: LabView): Verdict => (isSo(view) ? 'done' : undefined);
  return { what, topic, judge, holds: judge };
}

/** Lets a state end by itself, as a frozen API server does when its liveness probe fails. */
export function briefly({ holds: _holds, ...check }: StateCheck): StateCheck {
  return check;
}

/** Marks a task that undoes earlier ones with this topic, or all of them. */
export function undoing<T extends TaskCheck>(check: T, topic = '*'): T {
  return { ...check, topic };
}

/** Counts a program only if `isSo` is true when it ends. Until then, the reader can skip ahead. */
export function once(isSo: (view: LabView) => boolean, tooSoon: string, check: RunCheck): RunCheck {
  // A program is judged again when the screen changes, and by then `isSo` may have become true.
  const wasSo = new WeakMap<ProgramRun, boolean>();
  return {
    ...check,
    judgeRun(program, view) {
      if (!wasSo.has(program)) wasSo.set(program, isSo(view));
      const verdict = check.judgeRun(program, view);
      return verdict === undefined || wasSo.get(program) ? verdict : miss(tooSoon);
    },
    advise: (view) => (isSo(view) ? check.advise?.(view) : waiting()),
  };
}

/** Adds a requirement to a program that would otherwise do the task. */
export function provided(
  findProblem: (program: ProgramRun, view: LabView) => string | undefined,
  check: RunCheck,
): RunCheck {
  return {
    ...check,
    judgeRun(program, view) {
      const verdict = check.judgeRun(program, view);
      const problem = verdict === 'done' ? findProblem(program, view) : undefined;
      return problem === undefined ? verdict : miss(problem);
    },
  };
}

/** Any of these will do. The first is the task's target, and explains a miss if it can. */
export function anyOf(first: RunCheck, ...others: readonly RunCheck[]): RunCheck {
  return {
    ...first,
    // The first check counts nothing in a program that only another one accepts.
    countIn: (program, view) => Math.max(1, first.countIn?.(program, view) ?? 1),
    judgeRun(program, view) {
      const verdicts = [first, ...others].map((check) => check.judgeRun(program, view));
      return verdicts.includes('done') ? 'done' : verdicts.find((one) => one !== undefined);
    },
  };
}

/** Gives a check a line for the time before the reader has come close. */
export function advising<T extends TaskCheck>(
  findAdvice: (view: LabView) => string | Miss | undefined,
  check: T,
): T {
  const advise = (view: LabView): Miss | undefined => {
    const advice = findAdvice(view);
    return typeof advice === 'string' ? miss(advice) : advice;
  };
  if (isRunCheck(check)) return { ...check, advise };
  const judge: StateCheck['judge'] = (view, since) => {
    const verdict = check.judge(view, since);
    return verdict === 'done' || verdict?.why ? verdict : (advise(view) ?? verdict);
  };
  return { ...check, judge };
}
