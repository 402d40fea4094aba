/* The `lab` command, which lets a Markdown file cause the faults that no real command can. */
import { MILLISECOND, sleep, type Program } from '../../cluster/kernel/index.ts';
import { suggest } from '../../markdown/near-miss.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { Fault } from '../../topology/fault.ts';
import { injectFault } from '../inject-fault.ts';
import { findJumpProblem } from '../protocol/calendar.ts';

type Parameter = 'HOST' | 'ZONE' | 'MS' | 'PERCENT' | 'DAYS';

interface Subcommand {
  readonly parameters: readonly Parameter[];
  readonly summary: string;
  readonly toFault: (...values: string[]) => Fault;
}

const onHost = (
  kind: 'power-off' | 'power-on' | 'reboot' | 'fill-disk' | 'repair-disk',
  summary: string,
): Subcommand => ({ parameters: ['HOST'], summary, toFault: (machine) => ({ kind, machine }) });

const onZone = (kind: 'zone-off' | 'zone-on', summary: string): Subcommand => ({
  parameters: ['ZONE'],
  summary,
  toFault: (zone) => ({ kind, zone }),
});

const onLink = (kind: 'cut' | 'mend', summary: string): Subcommand => ({
  parameters: ['HOST', 'HOST'],
  summary,
  toFault: (from, to) => ({ kind, from, to }),
});

/** The names are those of the `Fault` component, so that authors learn one set. */
const subcommands = new Map<string, Subcommand>(
  Object.entries({
    'power-off': onHost('power-off', 'cut the power, without a clean shutdown'),
    'power-on': onHost('power-on', 'boot a host'),
    reboot: onHost('reboot', 'shut down cleanly, then boot'),
    'zone-off': onZone('zone-off', 'cut the power of every host in a zone'),
    'zone-on': onZone('zone-on', 'boot every host in a zone'),
    cut: onLink('cut', 'drop all packets between two hosts'),
    slow: {
      parameters: ['HOST', 'HOST', 'MS'],
      summary: 'add latency in each direction',
      toFault: (from, to, ms) => ({ kind: 'slow', from, to, delayMs: Number(ms) }),
    },
    lossy: {
      parameters: ['HOST', 'HOST', 'PERCENT'],
      summary: 'drop some packets',
      toFault: (from, to, percent) => ({ kind: 'lossy', from, to, percent: Number(percent) }),
    },
    mend: onLink('mend', 'undo cut, slow and lossy'),
    'fill-disk': onHost('fill-disk', 'use up the free disk space'),
    'slow-disk': {
      parameters: ['HOST', 'MS'],
      summary: 'make each fsync take this long',
      toFault: (machine, ms) => ({ kind: 'slow-disk', machine, syncMs: Number(ms) }),
    },
    'repair-disk': onHost('repair-disk', 'undo fill-disk and slow-disk'),
    'jump-calendar': {
      parameters: ['DAYS'],
      summary: "move every host's date forward",
      toFault: (days) => ({ kind: 'jump-calendar', days: Number(days) }),
    },
  } satisfies Record<string, Subcommand>),
);

const USAGE = `Usage: lab FAULT ARGUMENTS

${[...subcommands]
  .map(([name, { parameters, summary }]) => [[name, ...parameters].join(' '), summary] as const)
  .map(([call, summary]) => `  ${call.padEnd(25)} ${summary}`)
  .join('\n')}

This command belongs to the lab. A real cluster doesn't have it.
`;

export function labCommand(cluster: Cluster): Program {
  return function* (process, [, name = 'help', ...values]) {
    if ([name, ...values].some((word) => ['help', '--help', '-h'].includes(word))) {
      yield* process.print(USAGE);
      return 0;
    }
    const fault = parseFault(cluster, name, values);
    if (typeof fault === 'string') {
      yield* process.warn(`lab: ${fault}\n`);
      return 2;
    }
    // The fault may power off this very host, so it's applied from outside this process.
    cluster.kernel.after(0, () => injectFault(cluster, fault));
    yield* sleep(MILLISECOND);
    return 0;
  };
}

/** Returns an error message if the arguments are invalid. */
function parseFault(cluster: Cluster, name: string, values: readonly string[]): Fault | string {
  const subcommand = subcommands.get(name);
  if (!subcommand) return `unknown fault "${name}". ${suggest(name, [...subcommands.keys()])}`;
  const { parameters, toFault } = subcommand;
  if (values.length !== parameters.length) return `usage: lab ${name} ${parameters.join(' ')}`;
  if (parameters[1] === 'HOST' && values[0] === values[1]) return 'name two different hosts';
  const problems = parameters.map((parameter, at) => checkValue(cluster, parameter, values[at]!));
  return problems.find((problem) => problem !== undefined) ?? toFault(...values);
}

function checkValue(cluster: Cluster, parameter: Parameter, value: string): string | undefined {
  const number = /^\d+$/.test(value) ? Number(value) : NaN;
  if (parameter === 'DAYS') return findJumpProblem(number, cluster.kernel.calendar.skippedUs);
  if (parameter === 'MS' || parameter === 'PERCENT') {
    const max = parameter === 'MS' ? 60_000 : 100;
    return number <= max ? undefined : `${parameter} must be a whole number from 0 to ${max}`;
  }
  const { machines } = cluster.topology;
  const names = machines.flatMap(({ name, zone }) => (parameter === 'HOST' ? name : (zone ?? [])));
  if (names.includes(value)) return undefined;
  const known = [...new Set(names)].join(', ') || 'none';
  return `no ${parameter.toLowerCase()} named "${value}". This cluster has: ${known}`;
}
