/* The `lab` command, which lets a Markdown file cause the faults that no real command can. */
import { MILLISECOND, sleep, type Program } from '../../cluster/kernel/index.ts';
import { baseName, type Machine } from '../../cluster/machine/index.ts';
import type { Lookup } from '../../markdown/markdown-lab.ts';
import { suggest } from '../../shell/near-miss.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { Fault } from '../../topology/fault.ts';
import { staticPodNames } from '../../topology/static-pods.ts';
import { injectFault } from '../inject-fault.ts';
import { findJumpProblem } from '../protocol/calendar.ts';
import { lookupCommand } from './lookup.ts';

type Parameter = 'HOST' | 'SERVICE' | 'ZONE' | 'MS' | 'PERCENT' | 'DAYS';

interface Subcommand {
  readonly parameters: readonly Parameter[];
  readonly summary: string;
  readonly toFault: (...values: string[]) => Fault;
}

const onHost = (
  kind: 'power-off' | 'power-on' | 'reboot' | 'fill-disk' | 'repair-disk' | 'remove-member',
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

const onService = (kind: 'stop' | 'start' | 'restart', summary: string): Subcommand => ({
  parameters: ['HOST', 'SERVICE'],
  summary,
  toFault: (machine, unit) => ({ kind, machine, unit }),
});

const withSignal = (signal: Extract<Fault, { kind: 'kill' }>['signal']): Subcommand => ({
  parameters: ['HOST', 'SERVICE'],
  summary: `send ${signal}`,
  toFault: (machine, unit) => ({ kind: 'kill', signal, machine, unit }),
});

const ONE_WAY = '--one-way';
/** Earlier names, which existing files may use. */
const aliases = new Map(Object.entries({ cut: 'partition', mend: 'restore-link' }));

const subcommands = new Map<string, Subcommand>(
  Object.entries({
    'power-off': onHost('power-off', 'cut the power, without a clean shutdown'),
    'power-on': onHost('power-on', 'boot a host'),
    reboot: onHost('reboot', 'shut down cleanly, then boot'),
    'zone-off': onZone('zone-off', 'cut the power of every host in a zone'),
    'zone-on': onZone('zone-on', 'boot every host in a zone'),
    stop: onService('stop', 'stop a systemd unit or a static pod'),
    start: onService('start', 'start it again'),
    restart: onService('restart', 'restart a systemd unit'),
    kill: withSignal('SIGKILL'),
    terminate: withSignal('SIGTERM'),
    freeze: withSignal('SIGSTOP'),
    resume: withSignal('SIGCONT'),
    'remove-member': onHost('remove-member', "remove a host's running etcd member"),
    partition: onLink('cut', 'drop all packets between two hosts'),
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
    'restore-link': onLink('mend', 'undo partition, slow and lossy'),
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

With ${ONE_WAY}, a network fault affects only packets from the first host to the second.

This command belongs to the lab. A real cluster doesn't have it.
`;

export function labCommand(cluster: Cluster, lookups: readonly Lookup[] = []): Program {
  const lookUp = lookupCommand(cluster, lookups);
  return function* (process, argv, env) {
    const [, name = 'help', ...values] = argv;
    if (name === 'lookup' && lookups.length > 0) return yield* lookUp(process, argv, env);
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
export function parseFault(
  cluster: Cluster,
  name: string,
  words: readonly string[],
): Fault | string {
  const target: FaultTarget = {
    topology: cluster.topology,
    skippedUs: cluster.kernel.calendar.skippedUs,
    checkService: (host, service) => checkService(cluster.machine(host), service),
  };
  return parseFaultFor(target, name, words);
}

/** What a fault's arguments are checked against: a simulated cluster, or a real one. */
interface FaultTarget {
  readonly topology: Cluster['topology'];
  /** How far the calendar has already jumped. */
  readonly skippedUs: number;
  readonly checkService: (host: string, service: string) => string | undefined;
}

export function parseFaultFor(
  target: FaultTarget,
  name: string,
  words: readonly string[],
): Fault | string {
  const subcommand = subcommands.get(aliases.get(name) ?? name);
  if (!subcommand) return `unknown fault "${name}". ${suggest(name, [...subcommands.keys()])}`;
  const { parameters, toFault } = subcommand;
  const isLink = parameters[1] === 'HOST';
  const values = words.filter((word) => !isLink || word !== ONE_WAY);
  if (values.length !== parameters.length) {
    return `usage: lab ${name} ${parameters.join(' ')}${isLink ? ` [${ONE_WAY}]` : ''}`;
  }
  if (isLink && values[0] === values[1]) return 'name two different hosts';
  for (const [at, parameter] of parameters.entries()) {
    const problem =
      parameter === 'SERVICE'
        ? target.checkService(values[0]!, values[at]!)
        : checkValue(target, parameter, values[at]!);
    if (problem !== undefined) return problem;
  }
  return { ...toFault(...values), ...(values.length < words.length && { isOneWay: true }) };
}

/** A host that's off can't be asked, and ignores the fault anyway. */
function checkService(
  { isOn, name, processes, systemd }: Machine,
  service: string,
): string | undefined {
  if (!isOn || systemd.find(`${service}.service`)) return undefined;
  const running = [...processes.values()].map(({ argv }) => baseName(argv[0] ?? ''));
  if ([...staticPodNames, ...running].includes(service)) return undefined;
  return `${name} has no systemd unit, static pod or process named "${service}"`;
}

function checkValue(target: FaultTarget, parameter: Parameter, value: string): string | undefined {
  const number = /^\d+$/.test(value) ? Number(value) : NaN;
  if (parameter === 'DAYS') return findJumpProblem(number, target.skippedUs);
  if (parameter === 'MS' || parameter === 'PERCENT') {
    const max = parameter === 'MS' ? 60_000 : 100;
    return number <= max ? undefined : `${parameter} must be a whole number from 0 to ${max}`;
  }
  const { machines } = target.topology;
  const names = machines.flatMap(({ name, zone }) => (parameter === 'HOST' ? name : (zone ?? [])));
  if (names.includes(value)) return undefined;
  const known = [...new Set(names)].join(', ') || 'none';
  return `no ${parameter.toLowerCase()} named "${value}". This cluster has: ${known}`;
}
