import { SECOND, type TraceEvent } from '../../labs/cluster/kernel/index.ts';
import type { Violation } from './violation.ts';

const LINES = 40;

interface Failed {
  readonly seed: string;
  readonly violation: Violation | undefined;
  /** Oldest first. */
  readonly trace: readonly TraceEvent[];
}

/** What a run depends on besides its seed. */
export interface Rerun {
  /** The folder with the simulation's run.ts. The etcd simulation is in this one. */
  readonly folder?: 'kubernetes' | 'workloads';
  readonly plan?: string | undefined;
  readonly bugs?: Iterable<string>;
}

/** `npx -c` puts the project's own Node first on the PATH. Node 20 can't run TypeScript. */
export function formatRerunCommand(seed: string, { folder, plan, bugs = [] }: Rerun): string {
  const words = [
    `tests/simulation/${folder === undefined ? '' : `${folder}/`}run.ts`,
    ...(plan === undefined ? [] : ['--plan', plan]),
    ...[...bugs].flatMap((bug) => ['--bug', bug]),
    seed,
  ];
  return `npx -c "node ${words.join(' ')}"`;
}

/**
 * Formats a failed run: the seed, the time, the violated invariant and the last trace events. In
 * the trace, `→` is sent, `⇥` is dropped, `⇨` is a role change, and members are `name@term`.
 */
export function formatFailure({ seed, violation, trace }: Failed, rerun: Rerun = {}): string {
  if (violation === undefined) return `seed ${seed}: no violation`;
  const { rule, atUs, what } = violation;
  const lines = formatTrace(trace).slice(-LINES);
  return [
    `seed ${seed}, ${seconds(atUs)}: violated: ${rule}`,
    `  ${what}`,
    `the last ${lines.length} events:`,
    ...lines.map((line) => `  ${line}`),
    `to reproduce: ${formatRerunCommand(seed, rerun)}`,
  ].join('\n');
}

export function formatTrace(trace: readonly TraceEvent[]): string[] {
  const terms = new Map<string, string>();
  return trace.map((event) => {
    const term = event.kind === 'role' ? /@.*$/.exec(event.what)?.[0] : undefined;
    if (term !== undefined) terms.set(event.from, term);
    const from = event.from + (terms.get(event.from) ?? '');
    return `${seconds(event.atUs)}  ${formatEvent(event, from)}`;
  });
}

function formatEvent({ kind, to = '', what }: TraceEvent, from: string): string {
  switch (kind) {
    case 'send':
      return `${from} → ${to} ${what}`;
    case 'drop':
      return `${from} ⇥ ${to} ${what}`;
    case 'role':
      return `${from} ⇨ ${what.replace(/@.*$/, '')}`;
    case 'note':
      return `${from}: ${what}`;
    case 'link':
      return `${from} to ${to}: ${what}`;
    default:
      return `${from} ${kind} ${what}`;
  }
}

function seconds(atUs: number): string {
  return `${(atUs / SECOND).toFixed(6)} s`;
}
