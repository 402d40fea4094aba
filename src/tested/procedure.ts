/* What `npm run test:real` does on a real cluster for one page. */
import { createHash } from 'node:crypto';
import type { CheckBlock, CommandBlock, MarkdownLab } from '../../labs/markdown/index.ts';
import type { Fault } from '../../labs/topology/fault.ts';
import { withFiles, type TopologySpec } from '../../labs/topology/spec.ts';

export interface Entry {
  /** In the procedure's `text`, counted from 1. */
  readonly line: number;
  readonly host: string;
  readonly text: string;
  readonly mayFail: boolean;
  /** Text that the output must contain. */
  readonly prints?: string;
}

export interface Stage {
  readonly title: string;
  readonly actions: readonly (Entry | { readonly line: number; readonly fault: Fault })[];
  /** These must fail before the actions, and pass after them. */
  readonly checks: readonly CheckBlock[];
}

export interface Procedure {
  readonly topology: TopologySpec;
  /** The text that it was read from. */
  readonly text: string;
  /** Each runs on the workstation, in its own shell. */
  readonly setup: readonly Pick<Entry, 'line' | 'text'>[];
  readonly stages: readonly Stage[];
}

export function procedureOf(lab: MarkdownLab, text: string): Procedure {
  const steps = lab.steps.map(({ blocks, checks, title }) => ({
    title,
    actions: entriesOf(blocks),
    checks,
  }));
  const closing = { title: 'After the last check', actions: entriesOf(lab.closingBlocks) };
  return {
    topology: withFiles(lab.topology, lab.files),
    text,
    setup: lab.setup,
    stages: closing.actions.length > 0 ? [...steps, { ...closing, checks: [] }] : steps,
  };
}

function entriesOf(blocks: readonly CommandBlock[]): Entry[] {
  return blocks.flatMap(({ commands, hosts, mayFail }) =>
    hosts.flatMap((host) => commands.map(({ line, text }) => ({ line, host, text, mayFail }))),
  );
}

/** Changes with the hosts, files, commands and checks, but not with the prose around them. */
export function fingerprintOf({ setup, stages, topology }: Procedure): string {
  const { files, isEmpty, machines, past } = topology;
  const prose = new Set(['line', 'title', 'message']);
  const json = JSON.stringify([machines, isEmpty, files, past, setup, stages], (key, value) =>
    prose.has(key) ? undefined : (value as unknown),
  );
  return hash(json);
}

export function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
