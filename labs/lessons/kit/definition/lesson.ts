/**
 * A lesson is a cluster topology, a seed, and steps that are checked automatically.
 *
 * Each lab has one folder. `steps.ts` declares its steps and their tasks (see ../tasks/), and
 * `lesson.ts` adds the seed and the topology. `declareLab` derives the tables below from the steps.
 *
 * Checks are read-only. They look at what happened, never at what was typed: the cluster's state
 * (`checks.ts`), and the programs that ran (`programs.ts`). The builders for starting states are in
 * `starts.ts`.
 */
import type { Fault } from '../../../topology/fault.ts';
import type { TopologySpec } from '../../../topology/spec.ts';
import type { Scene, ObjectSnapshot } from '../../../observers/scene-shape.ts';
import type { ProgramRun, StartedProgram } from '../../../observers/program-log.ts';
import type { ShownLine } from '../../../observers/screen-log.ts';
import type { Step } from '../tasks/declare.ts';
import type { Start } from '../starts/starts.ts';
import type { Expectation } from './expectation.ts';
import type { LessonText } from './steps.ts';

/** A finished command line, with a snapshot of the cluster when it ended. */
export interface CommandRecord {
  readonly atUs: number;
  readonly machine: string;
  readonly line: string;
  /** The exit code. */
  readonly code: number;
  readonly scene: Scene;
}

/** A row of `etcdctl member list`. */
export interface ListedMember {
  readonly ID: string;
  /** Empty until the member has started. */
  readonly name: string;
  readonly peerURLs: readonly string[];
  readonly isLearner?: boolean;
}

/** The read-only data available to a check. */
export interface LabView {
  readonly scene: Scene;
  /** The last `COMMANDS_KEPT` commands, oldest first. */
  readonly commands: readonly CommandRecord[];
  /** The latest programs that the reader ran on any host, in the order in which they exited. */
  readonly programs: readonly ProgramRun[];
  /** The reader's programs that haven't exited, such as background jobs. */
  readonly running?: () => readonly StartedProgram[];
  readonly lastFault?: Fault | undefined;
  /** The cluster just before each of the latest `COMMANDS_KEPT` faults, oldest first. */
  readonly scenesBeforeFaults?: readonly Scene[];
  /** The cluster just before each of the latest faults, command lines and saved files. */
  readonly scenesBeforeInputs?: readonly Scene[];
  /** The latest command line in any terminal, even one that's still running. */
  readonly latestLine?: ShownLine | undefined;
  /** Where kit/tasks/progress.ts keeps each step's progress in this run, by step id. */
  readonly progress?: Map<string, unknown>;
  /** Looks up an API object by its etcd key. Absent in past views, so call it via `findObject`. */
  readonly object?: (key: string) => ObjectSnapshot | undefined;
  /** Lists the objects under an etcd key prefix. Each is parsed, so keep the prefix narrow. */
  readonly objects?: (prefix: string) => readonly ObjectSnapshot[];
  /** Whether partitions and firewalls let one host open a TCP connection to another's port. */
  readonly canConnect?: (from: string, to: string, port: number) => boolean;
  /** Every value of an etcd key that hasn't been compacted, oldest first. */
  readonly history?: (key: string) => readonly string[];
  /** etcd's member list, as the most up-to-date member has it. */
  readonly members?: () => readonly ListedMember[];
  /** The contents of a file on a host, or undefined if there's no such file. */
  readonly file?: (host: string, path: string) => string | undefined;
  /** The names in a directory of a host. */
  readonly list?: (host: string, path: string) => readonly string[];
  /** When a file was last written, in seconds, comparable to the timestamps in API objects. */
  readonly modifiedAt?: (host: string, path: string) => number | undefined;
  /** The Kubernetes releases of the lab's generation, oldest first. */
  readonly versions?: readonly string[];
  /** Set on a team's page, which has no button that sets a step up. */
  readonly hasNoSetup?: true;
  /** The step that the reader last had set up, and so is known to be working on. */
  readonly chosenStep?: string | undefined;
  /** Whether one of the lesson's `expectations` is met, going by what is known since a time. */
  readonly meets?: (expectation: Expectation, sinceUs: number) => boolean;
  /** In a Markdown lab: the message of a step whose shell check hasn't passed yet. */
  readonly shellCheck?: (step: string) => string | undefined;
}

export type { ProgramRun, StartedProgram };

/** The part of a view that can be rebuilt for an earlier moment. */
export type History = Pick<LabView, 'scene' | 'programs'>;

/** How many finished command lines a lab remembers for its checks. */
export const COMMANDS_KEPT = 200;

/** Returns undefined if the step is done, or else a message that says what is still missing. */
export type Check = (view: LabView) => string | undefined;

export interface Revision extends Pick<Lesson, 'seed' | 'topology'> {
  /** Boots with the manifests of record format 1, which affects who wins the first elections. */
  readonly hasFormat1Manifests?: boolean;
}

export interface Lesson {
  readonly words: LessonText;
  readonly seed: string;
  readonly topology: TopologySpec;
  /** The clusters this lesson started with in earlier releases, oldest first, for saved labs. */
  readonly earlierRevisions?: readonly Revision[];
  /**
   * If solutions and `starts` name Kubernetes versions: the latest one that they assume, such as
   * `v1.36.3`. The solver then types those of the lab's own generation.
   */
  readonly writtenFor?: string;
  /** True for a playground. A changed rule must never pass a step, so a lab with steps has none. */
  readonly hasRuleFiles?: true;
  /** The check for each step, by step ID. */
  readonly checks: Readonly<Record<string, Check>>;
  /**
   * By step id: the earlier steps that must pass before this one is checked. A step without an
   * entry needs all of them.
   */
  readonly needs?: Readonly<Record<string, readonly string[]>>;
  /** Steps that the lab is complete without, and that no other step waits for. */
  readonly optionalSteps?: readonly string[];
  /** By step id, for a step with a checklist: how many of its tasks are done. */
  readonly tasksDone?: Readonly<Record<string, (view: LabView) => number>>;
  /** By step id, for a declared step: when each task was done. */
  readonly tasksDoneUs?: Readonly<Record<string, (view: LabView) => readonly number[]>>;
  /** By step id, for a step with a checklist: whether its current task only needs time to pass. */
  readonly isWaiting?: Readonly<Record<string, (view: LabView) => boolean>>;
  /** By step id: whether the cluster has to be set up before the step can be done. */
  readonly needsSetup?: Readonly<Record<string, (view: LabView) => boolean>>;
  /** Called before each input that can change the cluster, and when a program has exited. */
  readonly observe?: (view: LabView, program?: ProgramRun) => void;
  /** Those among the tasks' checks, which the host has to watch. */
  readonly expectations?: readonly Expectation[];
  /** The steps with their tasks' checks, if the lab was made with `declareLab`. */
  readonly declared?: readonly Step[];
  /** By step id: how the step's starting state differs from a healthy cluster. */
  readonly starts: Readonly<Record<string, readonly Start[]>>;
}
