import { describeUnmodelled, parseDuration, parseGoFlags, type FlagTable } from '../flags/index.ts';
import {
  Condition,
  hash32,
  SECOND,
  sleep,
  wait,
  type Process,
  type Task,
} from '../kernel/index.ts';
import { fileReaderOf } from '../machine/index.ts';
import { buildServers, type CorefileSource, type Server } from './chain.ts';
import { optionArgs, type Directive } from './corefile.ts';
import type { ClusterListers } from './kubernetes-zone.ts';
import { Listeners } from './listeners.ts';
import { watchCluster } from './watched-cluster.ts';

/** Source: coredns plugin/reload/setup.go `defaultInterval` */
const RELOAD_US = 30 * SECOND;

/** Source: coredns coremain/run.go, core/dnsserver/register.go */
const flagTable: FlagTable = { string: 'conf dns.port p pidfile', bool: 'plugins quiet version' };

interface Instance {
  readonly source: CorefileSource;
  readonly listeners: Listeners;
  servers: readonly Server[];
  text: string;
}

/** The program `/coredns`. Returns its exit code. */
export function* runCoredns(
  process: Process,
  argv: readonly string[],
  version: string,
): Task<number> {
  const flags = parseGoFlags(argv.slice(1), flagTable);
  if (typeof flags === 'string') return yield* exit(process, flags, 2);
  const { args, values } = flags;
  if (args.length > 0)
    return yield* exit(process, `extra command line arguments: [${args.join(' ')}]`);
  const banner = `CoreDNS-${version}\nlinux/amd64\n`;
  if (values.has('version')) {
    yield* process.print(banner);
    return 0;
  }
  const ignored = describeUnmodelled(['pidfile', 'plugins'].filter((name) => values.has(name)));
  if (ignored) yield* process.print(`[WARNING] ${ignored}\n`);
  const path = values.get('conf') ?? 'Corefile';
  const text = fileReaderOf(process).files.read(path);
  if (text === undefined) {
    const why = `open ${path}: no such file or directory`;
    return yield* exit(process, `loading Caddyfile via flag: ${why}`);
  }
  const stopped = new Condition();
  process.onSignal('SIGTERM', () => stopped.notify());
  let cluster: ClusterListers | undefined;
  const source: CorefileSource = {
    path,
    defaultPort: Number(values.get('dns.port') ?? values.get('p') ?? 53),
    *watchCluster() {
      const watched = cluster ?? (yield* watchCluster(process, `CoreDNS/${version}`));
      if (typeof watched !== 'string') cluster = watched;
      return watched;
    },
  };
  const listeners = new Listeners(process, () => cluster?.hasSynced !== false);
  const instance: Instance = { source, listeners, servers: [], text };
  const error = yield* load(process, instance);
  if (error) return yield* exit(process, error);
  const isQuiet = values.has('quiet');
  for (const { block } of isQuiet ? [] : instance.servers) {
    yield* process.print(block.zones.map((zone) => `${zone}:${block.port}\n`).join(''));
  }
  yield* printChecksum(process, instance);
  if (!isQuiet) yield* process.print(banner);
  process.go(reloadOnChange(process, instance));
  yield* wait(stopped.changed);
  yield* process.print('[INFO] SIGTERM: Shutting down servers then terminating\n');
  const health = findDirective(instance, 'health');
  const [lameduck = '0s'] = (health && optionArgs(health, 'lameduck')) ?? [];
  const lameduckUs = parseDuration(lameduck) ?? 0;
  if (lameduckUs > 0) {
    yield* process.print(`[INFO] plugin/health: Going into lameduck mode for ${lameduck}\n`);
    yield* sleep(lameduckUs);
  }
  return 0;
}

function* exit(process: Process, message: string, code = 1): Task<number> {
  yield* process.warn(`${message}\n`);
  return code;
}

/** Starts serving `instance.text`. After an error, the previous servers keep running. */
function* load(process: Process, instance: Instance): Task<string | undefined> {
  const servers = yield* buildServers(process, instance.text, instance.source);
  if (typeof servers === 'string') return servers;
  const error = instance.listeners.apply(servers);
  if (!error) instance.servers = servers;
  return error;
}

function findDirective({ servers }: Instance, name: string): Directive | undefined {
  return servers.flatMap(({ block }) => block.directives).find((one) => one.name === name);
}

/** Polls the Corefile for as long as the running configuration has the reload plugin. */
function* reloadOnChange(process: Process, instance: Instance): Task<void> {
  for (;;) {
    const reload = findDirective(instance, 'reload');
    if (!reload) return;
    const [intervalUs = RELOAD_US, jitterUs = RELOAD_US / 2] = reload.args.map(parseDuration);
    const spreadUs = Math.max(1, Math.floor(Math.min(jitterUs, intervalUs / 2)));
    yield* sleep(intervalUs + process.random.int(0, spreadUs));
    const text = fileReaderOf(process).files.read(instance.source.path);
    if (text === undefined || text === instance.text) continue;
    yield* process.print('[INFO] Reloading\n');
    instance.text = text;
    const error = yield* load(process, instance);
    if (error) {
      yield* process.print(`[ERROR] Restart failed: ${error}\n`);
      const why = `starting with listener file descriptors: ${error}`;
      yield* process.print(`[ERROR] plugin/reload: Corefile changed but reload failed: ${why}\n`);
      continue;
    }
    yield* printChecksum(process, instance);
    yield* process.print('[INFO] Reloading complete\n');
  }
}

/** Instead of a real SHA-512, this prints a shorter hash repeated to the same length. */
function* printChecksum(process: Process, instance: Instance): Task<void> {
  if (!findDirective(instance, 'reload')) return;
  const sums = Array.from({ length: 16 }, (_, at) => hash32(`${at}${instance.text}`) >>> 0);
  const hash = sums.map((sum) => sum.toString(16).padStart(8, '0')).join('');
  yield* process.print(`[INFO] plugin/reload: Running configuration SHA512 = ${hash}\n`);
}
