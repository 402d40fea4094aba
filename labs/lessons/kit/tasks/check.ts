/* What a task's check is. The kinds that lessons use are in kinds/. */
import type { Scene } from '../../../observers/scene-shape.ts';
import type { LabView, ProgramRun } from '../definition/lesson.ts';

/** Why a task isn't done, although the reader has tried. */
export interface Miss {
  /** One line for the reader. Empty if the task's own text says enough. */
  readonly why: string;
  /** The right action on another host, object or number. */
  readonly isOtherTarget?: true;
  /** Only time is missing, so the page offers to skip ahead. */
  readonly isWaiting?: true;
}

/** Undefined if the reader hasn't tried yet. */
export type Verdict = 'done' | Miss | undefined;

/** What has happened since the previous task was done. */
export interface Since {
  /** The cluster at that time. */
  readonly before: Scene;
  /** The latest programs that haven't completed a task, oldest first. */
  readonly programs: readonly ProgramRun[];
}

/** A check's target as data. The tests derive near misses and equivalent commands from it. */
export type Target =
  | { readonly kind: 'power'; readonly hosts: readonly string[]; readonly state: string }
  | {
      readonly kind: 'component';
      readonly hosts: readonly string[];
      readonly name: string;
      readonly state: string;
    }
  | { readonly kind: 'replicas'; readonly object: string; readonly replicas: number }
  | { readonly kind: 'object' | 'api'; readonly object: string }
  | { readonly kind: 'look'; readonly object: string; readonly formats: readonly string[] }
  | { readonly kind: 'request' | 'output' | 'ran'; readonly hosts: readonly string[] };

interface Common {
  /** Absent for a check that's written by hand. */
  readonly target?: Target;
  /**
   * What the task changes, such as `power` or `deployments/shop`. An earlier task with the same
   * topic, or any if this is `*`, no longer has to hold once the reader gets here.
   */
  readonly topic?: string;
}

/** Judges the cluster as it is now, whichever command, editor or button made it so. */
export interface StateCheck extends Common {
  readonly judge: (view: LabView, since: Since) => Verdict;
  /** Completes “This step starts with …”, for a step's `needs`. */
  readonly what?: string;
  /** If set, the task opens again when this stops being true while later tasks depend on it. */
  readonly holds?: (view: LabView) => Verdict;
  /** Matches the hosts and `HOST/COMPONENT`s that it takes down. */
  readonly breaks?: RegExp;
}

/** Judges one program that the reader ran after the previous task was done. */
export interface RunCheck extends Common {
  readonly judgeRun: (program: ProgramRun, view: LabView) => Verdict;
  /** Tasks that change nothing, and follow each other, can be done in any order. */
  readonly isReadOnly?: boolean;
  /** For an action that has to be repeated: how often, and how often one program did it. */
  readonly count?: number;
  readonly countIn?: (program: ProgramRun, view: LabView) => number;
  /** A message that doesn't depend on a program, such as that only time is missing. */
  readonly advise?: (view: LabView) => Miss | undefined;
}

export type TaskCheck = StateCheck | RunCheck;

export const isRunCheck = (check: TaskCheck): check is RunCheck => 'judgeRun' in check;

export const miss = (why: string): Miss => ({ why });
export const otherTarget = (why: string): Miss => ({ why, isOtherTarget: true });
export const waiting = (why = ''): Miss => ({ why, isWaiting: true });

/** `a`, `b` and `c`, each as code. */
export function formatNames(names: readonly string[], conjunction = 'and'): string {
  const quoted = names.map((name) => `\`${name}\``);
  const last = quoted.pop() ?? '';
  return quoted.length === 0 ? last : `${quoted.join(', ')} ${conjunction} ${last}`;
}

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** What the reader saw of a program's output, after any pipes. */
export function shownBy(program: ProgramRun): string {
  return program.shown?.() ?? program.output;
}
