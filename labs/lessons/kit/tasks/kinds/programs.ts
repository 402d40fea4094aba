/* Programs other than API clients: what they showed the reader, or that they ran at all. */
import { matches, ran as hasRun } from '../../checks/programs.ts';
import type { LabView, ProgramRun } from '../../definition/lesson.ts';
import { miss, otherTarget, shownBy, type RunCheck, type Verdict } from '../check.ts';
import { namesOf, type Hosts } from './hosts.ts';
import { findOtherPlace } from './requests.ts';

export interface Run {
  /** Matches every command that counts as an attempt, from its start. */
  readonly by: RegExp;
  /** Hosts, or a pod as `pods/NAME`. Default: anywhere */
  readonly on?: Hosts;
  /** What the attempt has to be about, and the line for a reader who named something else. */
  readonly about?: readonly [pattern: RegExp, otherwise: string];
  /** Set if it's meant to fail, with this error. */
  readonly fails?: RegExp;
  /** The line for the other outcome. Advise a retry only if it can succeed. */
  readonly otherwise?: string;
}

export interface Output extends Run {
  /** Completes “That doesn’t show …”. */
  readonly what: string;
  readonly shows: RegExp | ((text: string, view: LabView) => boolean);
  /** A sentence on how to get it. */
  readonly tip?: string;
}

/** The reader saw this on the screen, after any pipes. */
export function output({ shows, tip, what, ...run }: Output): RunCheck {
  return {
    target: { kind: 'output', hosts: namesOf(run.on) },
    isReadOnly: true,
    judgeRun(program, view) {
      if (!matches(program, run.by)) return undefined;
      const text = shownBy(program);
      // The exit code says little here: `systemctl status` returns 3 for a stopped unit.
      const isShown = shows instanceof RegExp ? shows.test(text) : shows(text, view);
      const problem = findOtherTarget(run, program, view, isShown);
      if (problem || (isShown && text.trim() !== '')) return problem ?? 'done';
      const start = text.trim() === '' ? 'That printed nothing, so it' : 'That';
      return miss(`${start} doesn’t show ${what}.${tip ? ` ${tip}` : ''}`);
    },
  };
}

/** The reader ran a program. Use it only if that tool is the lesson, or nothing else changes. */
export function ran(run: Run): RunCheck {
  const { by, fails, on, otherwise } = run;
  return {
    target: { kind: 'ran', hosts: namesOf(on) },
    judgeRun(program, view) {
      if (!matches(program, by)) return undefined;
      const hasWorked = hasRun(program, by);
      const isRight = fails ? !hasWorked && fails.test(program.output) : hasWorked;
      const problem = findOtherTarget(run, program, view, isRight);
      if (problem || isRight) return problem ?? 'done';
      if (fails && !hasWorked) return miss('That failed for another reason. Read the error.');
      return miss(otherwise ?? (hasWorked ? 'That worked.' : 'That failed. Read the error.'));
    },
  };
}

function findOtherTarget(run: Run, program: ProgramRun, view: LabView, isRight: boolean): Verdict {
  const { about, on } = run;
  const place = on === undefined ? undefined : findOtherPlace(program, on, view);
  const why = place?.why ?? (about && !about[0].test(program.command) ? about[1] : undefined);
  if (why === undefined) return undefined;
  return isRight ? otherTarget(why) : miss(why);
}
