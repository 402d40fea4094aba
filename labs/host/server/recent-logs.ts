/* Reads logs from a host's disk and events from etcd's store, so it works while the API is down. */
import type { Machine } from '../../cluster/machine/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { newestMember, parseObject } from '../../observers/objects.ts';
import type { LogReply, LogSource } from '../protocol/logs.ts';

const LINES_MAX = 20;
/** In characters. */
const LINE_LENGTH_MAX = 600;
/** How many characters at the end of a log file are split into lines. */
const TAIL_LENGTH = 40_000;
const POD_LOGS = '/var/log/pods';

interface StoredEvent {
  readonly involvedObject?: { readonly kind?: string; readonly name?: string };
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly count?: number;
}

export function recentLogs(cluster: Cluster, source: LogSource): LogReply {
  const result = read(cluster, source);
  if (typeof result === 'string') return { type: 'logs', source, lines: [], error: result };
  const lines = result
    .slice(-LINES_MAX)
    .map((line) => (line.length > LINE_LENGTH_MAX ? `${line.slice(0, LINE_LENGTH_MAX)}…` : line));
  return { type: 'logs', source, lines };
}

/** Returns the lines, or an error message. */
function read(cluster: Cluster, source: LogSource): string[] | string {
  if (source.type === 'events') return readEvents(cluster, source);
  const machine = cluster.machines.get(source.host);
  if (!machine) return `There is no host named ${source.host}.`;
  if (!machine.isOn) return `${source.host} is powered off, so its logs can’t be read.`;
  if (source.type === 'pod') return readPodLogs(machine, `${source.namespace}_${source.name}_`);
  return machine.journal
    .since()
    .filter(({ unit }) => source.unit === undefined || unit === `${source.unit}.service`)
    .slice(-LINES_MAX)
    .map(({ identifier, message }) =>
      identifier === source.unit ? message : `${identifier}: ${message}`,
    );
}

/** Merges all containers and restarts. Each line starts with its timestamp. */
function readPodLogs({ files }: Machine, prefix: string): string[] {
  const children = (path: string): string[] =>
    (files.list(path) ?? []).map((name) => `${path}/${name}`);
  return children(POD_LOGS)
    .filter((path) => path.startsWith(`${POD_LOGS}/${prefix}`))
    .flatMap(children)
    .flatMap(children)
    .flatMap((path) => {
      const tail = (files.read(path) ?? '').slice(-TAIL_LENGTH);
      return [...tail.matchAll(/^(\S+) std(?:out|err) [FP] (.*)$/gm)].slice(-LINES_MAX);
    })
    .map(([, time = '', text = '']) => ({ time, text }))
    .sort((a, b) => Number(a.time > b.time) - Number(a.time < b.time))
    .map(({ text }) => text);
}

function readEvents(
  cluster: Cluster,
  { kind, namespace, name }: Extract<LogSource, { type: 'events' }>,
): string[] | string {
  const member = newestMember(cluster);
  if (!member) return 'Events are stored in etcd, and no member is running.';
  const folder = `/registry/events/${namespace}/`;
  return member
    .under(folder)
    .filter(({ key }) => key.startsWith(`${folder}${name}.`))
    .sort((a, b) => a.mod_revision - b.mod_revision)
    .flatMap(({ value }) => (parseObject(value) as StoredEvent | undefined) ?? [])
    .filter(({ involvedObject }) => involvedObject?.kind === kind && involvedObject.name === name)
    .map(
      ({ type = 'Normal', reason = '', message = '', count = 1 }) =>
        `${type} ${reason}${count > 1 ? ` (x${count})` : ''}: ${message}`,
    );
}
