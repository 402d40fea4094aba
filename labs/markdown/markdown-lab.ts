import type { Focus } from '../lessons/kit/definition/focus.ts';
import type { TopologySpec } from '../topology/spec.ts';

/** A mistake in a lab file. The message is a full sentence for the file's author. */
export class LabFileError extends Error {
  /** Counted from 1. */
  readonly line: number;
  /** What the failing command printed, if the mistake was found by running one. */
  readonly output: string;
  /** The further mistakes of a file that can't be read, in the order of their lines. */
  readonly others: readonly LabFileError[];

  constructor(line: number, message: string, output = '', others: readonly LabFileError[] = []) {
    super(message);
    this.others = others;
    this.line = line;
    this.output = output;
  }
}

/** Something that is probably a mistake, but may be intended. It doesn't fail the test. */
export interface Warning {
  readonly line: number;
  readonly message: string;
}

/** A placeholder, variable or host name in a runbook, and what the lab uses instead. */
export interface FilledValue {
  readonly placeholder: string;
  /** For a lookup, the command substitution that gives the value. */
  readonly value: string;
  readonly lookup?: Lookup;
}

/** How a placeholder gets its value from the cluster, each time that a command uses it. */
export interface Lookup {
  /** The argument of `lab lookup`. */
  readonly name: string;
  readonly placeholder: string;
  readonly command: string;
}

/** Where a value is in a command's text, including any quoting that it needed. */
export interface Fill extends FilledValue {
  readonly start: number;
  readonly end: number;
}

/** A command that is shown as it was written, but never run. */
export interface ManualStep {
  readonly line: number;
  readonly text: string;
  readonly reason: string;
}

/** One shell command, which may span several lines. */
export interface Command {
  readonly line: number;
  readonly text: string;
  /** Set if the block ends before the command does, as with an unclosed quote. */
  readonly isUnfinished?: true;
  readonly fills?: readonly Fill[];
  /** The simulated time that has to pass before the command is entered. */
  readonly waitSeconds?: number;
}

export interface CommandBlock {
  /** The opening fence. Blocks share it if the settings treat its commands differently. */
  readonly line: number;
  readonly commands: readonly Command[];
  /** The commands run on each of these hosts in turn. */
  readonly hosts: readonly string[];
  readonly mayFail: boolean;
}

export interface CheckBlock extends CommandBlock {
  /** Shown to the reader until the check passes. */
  readonly message: string;
  /** Set by the word `unreachable`: it may pass although a client got no answer. */
  readonly allowsUnreachable?: true;
}

/** The lines of a section whose untested commands are left out on purpose. */
export interface SkipComment {
  readonly line: number;
  readonly endLine: number;
  /** Undefined if the comment doesn't count for these lines. `mistake` then says why. */
  readonly reason?: string;
  readonly mistake?: string;
}

/** A `##` section that has a check, together with the sections before it that have none. */
export interface MarkdownStep {
  readonly id: string;
  readonly title: string;
  /** Where its text begins. */
  readonly line: number;
  /** Markdown, without the checks, solutions and hints. */
  readonly text: string;
  /** The first step only: the heading in the introduction whose commands have to run before it. */
  readonly prerequisite?: string;
  readonly hints: readonly string[];
  /** The visible commands and the solutions, in the order of the file. */
  readonly blocks: readonly CommandBlock[];
  readonly manualSteps?: readonly ManualStep[];
  readonly checks: readonly CheckBlock[];
  readonly focus?: Focus;
}

export interface MarkdownLab {
  /** `markdown/` and a hash of the file, so that each version of a file is saved separately. */
  readonly id: string;
  readonly title: string;
  /** Then it isn't HTML, so a tag in it is text. */
  readonly isTitleInFrontmatter: boolean;
  readonly isIncident: boolean;
  /** The cluster, before `files` are added to its workstation. */
  readonly topology: TopologySpec;
  /** The cluster's Kubernetes version, such as `v1.36.3`. */
  readonly version: string;
  /** The cluster's generation. It isn't part of `id`, because a record stores its own. */
  readonly generation: number;
  /** Whether the frontmatter has `clusterGeneration`. */
  readonly isPinned: boolean;
  /** Whether the frontmatter says anything about a cluster. */
  readonly hasLabSettings: boolean;
  /** The contents of each file for the workstation, by absolute path. */
  readonly files: Readonly<Record<string, string>>;
  readonly setup: readonly Command[];
  /** The Markdown that is shown first: a lab's introduction, or an incident's ticket. */
  readonly opening: string;
  readonly steps: readonly MarkdownStep[];
  /** The Markdown that is shown after the last step, such as an incident's debrief. */
  readonly closing: string;
  /** The commands that follow the last step. In a file without checks, that's all of them. */
  readonly closingBlocks: readonly CommandBlock[];
  /** The whole file, with the lines that the reader mustn't see emptied. */
  readonly visibleText: string;
  /** Where an incident's debrief begins. */
  readonly debriefLine?: number;
  /** The values in the commands that the reader sees. Others could give an answer away. */
  readonly values: readonly FilledValue[];
  readonly lookups: readonly Lookup[];
  readonly manualSteps: readonly ManualStep[];
  /** The opening fences of the `skip` blocks. */
  readonly skippedLines: readonly number[];
  readonly skipComments: readonly SkipComment[];
  /** Steps that are written as inline code, and so aren't run. */
  readonly inlineCommands: readonly Command[];
  /** Whether the file has `quorate:` settings, in which case the adapter leaves it alone. */
  readonly isAdapted: boolean;
  readonly warnings: readonly Warning[];
}
