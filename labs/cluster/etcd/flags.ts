import { checkPeerUrls, type EtcdRelease } from '../client/etcd/index.ts';
import {
  describeUnmodelled,
  parseBool,
  parseDuration,
  parseGoFlags,
  readEnvironment,
  type FlagTable,
  type FlagType,
} from '../flags/index.ts';
import { loadModule, type Environment, type Task } from '../kernel/index.ts';
import type { TlsFlags } from './tls.ts';

/** A member's configuration, parsed from its flags and environment. */
export interface EtcdConfig {
  readonly release: EtcdRelease;
  readonly name: string;
  readonly dataDir: string;
  readonly listenPeerUrls: readonly string[];
  readonly listenClientUrls: readonly string[];
  /** These URLs serve only /metrics and the health checks, without TLS. */
  readonly listenMetricsUrls: readonly string[];
  /** `--metrics=extensive`: also record gRPC latency histograms. */
  readonly isExtensive: boolean;
  readonly advertiseClientUrls: readonly string[];
  readonly initialAdvertisePeerUrls: readonly string[];
  /** The entries of `--initial-cluster` (`name=url,name=url`), in the order given. */
  readonly initialCluster: readonly { readonly name: string; readonly url: string }[];
  readonly initialClusterToken: string;
  readonly initialClusterState: string;
  /** Set by `--force-new-cluster`, which restarts this member as a cluster of one. */
  readonly isForcedNew: boolean;
  readonly heartbeatUs: number;
  readonly electionTicks: number;
  readonly snapshotCount: number;
  /** How many log entries are kept after taking a snapshot, so slow followers can catch up. */
  readonly snapshotCatchUpEntries: number;
  readonly quotaBytes: number;
  readonly maxRequestBytes: number;
  readonly maxTxnOps: number;
  readonly maxLearners: number;
  /** `--watch-progress-notify-interval`, or 0 for the default. */
  readonly watchProgressUs: number;
  /** `--feature-gates`, which is only logged. */
  readonly featureGates: string;
  /** `--strict-reconfig-check`: reject membership changes that would lose quorum. */
  readonly isStrict: boolean;
  readonly peerTls: TlsFlags;
  readonly clientTls: TlsFlags;
  /** A warning to log about flags that aren't modelled. */
  readonly warning: string | undefined;
  /** The warnings that etcd logs about deprecated flags and about its environment. */
  readonly deprecations: readonly string[];
}

/**
 * What etcd prints, and its exit code, when it exits instead of starting: for an invalid flag,
 * `--help` or `--version`.
 */
export interface FlagError {
  readonly stdout?: string;
  readonly stderr?: string;
  /** Logged as `failed to verify flags`, after the initial `Running:` line. */
  readonly verify?: string;
  readonly code: number;
}

/** The flags that were set, on the command line or in the environment. */
export interface GivenFlags {
  readonly values: ReadonlyMap<string, string>;
  readonly deprecations: readonly string[];
}

/**
 * The modelled flags and their defaults, from etcd server/embed/config.go. Each release adds its
 * `flagDefaults`.
 */
const defaults: Readonly<Record<string, string>> = {
  name: 'default',
  'data-dir': '',
  'listen-peer-urls': 'http://localhost:2380',
  'listen-client-urls': 'http://localhost:2379',
  'advertise-client-urls': '',
  'initial-advertise-peer-urls': 'http://localhost:2380',
  'initial-cluster': '',
  'initial-cluster-token': 'etcd-cluster',
  'initial-cluster-state': 'new',
  'force-new-cluster': 'false',
  'heartbeat-interval': '100',
  'election-timeout': '1000',
  'quota-backend-bytes': '0',
  'max-request-bytes': '1572864',
  'max-txn-ops': '128',
  'strict-reconfig-check': 'true',
  'listen-metrics-urls': '',
  metrics: 'basic',
  'cert-file': '',
  'key-file': '',
  'trusted-ca-file': '',
  'client-cert-auth': 'false',
  'peer-cert-file': '',
  'peer-key-file': '',
  'peer-trusted-ca-file': '',
  'peer-client-cert-auth': 'false',
};

/**
 * The lab warns about flags that it doesn't model, unless they have etcd's default, listed
 * here, or the value that kubeadm sets.
 */
const harmlessValues: Readonly<Record<string, string>> = {
  'auto-compaction-mode': 'periodic',
  'auto-compaction-retention': '0',
  'log-level': 'info',
  'log-outputs': 'default',
  logger: 'zap',
  'pre-vote': 'true',
};

/**
 * Parses the command line, falling back to `ETCD_…` environment variables.
 *
 * Exit codes match etcd's: 2 for a flag that can't be parsed, 1 for values that fail validation.
 */
export function* parseFlags(
  argv: readonly string[],
  env: Environment,
  release: EtcdRelease,
): Task<EtcdConfig | FlagError> {
  const given =
    readCommonFlags(argv, env, release) ??
    (yield* loadModule('etcd-flags')).readAllFlags(argv, env, release);
  if ('code' in given) return given;
  const config = buildConfig(given, release);
  return typeof config === 'string' ? (yield* loadModule('etcd-flags')).usageError(config) : config;
}

/**
 * Reads the flags if each is modelled or harmless and is set once, as when a lab starts. That
 * keeps the full tables and the help text (all-flags.ts) out of a lab's first download.
 */
function readCommonFlags(
  argv: readonly string[],
  env: Environment,
  release: EtcdRelease,
): GivenFlags | undefined {
  const known = {
    ...defaults,
    ...release.flagDefaults,
    ...harmlessValues,
    ...release.kubeadmFlags,
  };
  const table = tableOf(known);
  const read = parseGoFlags(argv.slice(1), table);
  const fromEnv = readEnvironment(env, 'ETCD', table);
  if (typeof read === 'string' || typeof fromEnv === 'string' || read.args.length > 0)
    return undefined;
  if (Object.keys(env).filter((name) => name.startsWith('ETCD_')).length > fromEnv.size)
    return undefined;
  const values = new Map([...fromEnv, ...read.values]);
  if (values.size < fromEnv.size + read.all.length) return undefined;
  return findUnmodelled(values, release).length > 0 ? undefined : { values, deprecations: [] };
}

/** Infers each flag's type from its value. */
function tableOf(flags: Readonly<Record<string, string>>): FlagTable {
  const table: Partial<Record<FlagType, string>> = {};
  for (const [name, value] of Object.entries(flags)) {
    const type = typeOf(value);
    table[type] = `${table[type] ?? ''} ${name}`;
  }
  return table;
}

function typeOf(value: string): FlagType {
  if (/^\d+s?$/.test(value)) return value.endsWith('s') ? 'duration' : 'uint64';
  return /^(true|false)$/.test(value) ? 'bool' : 'string';
}

function findUnmodelled(given: GivenFlags['values'], release: EtcdRelease): string[] {
  const harmless = { ...harmlessValues, ...release.kubeadmFlags };
  return [...given.keys()].filter(
    (name) =>
      !(name in defaults || name in release.flagDefaults) && given.get(name) !== harmless[name],
  );
}

/** Returns a string for a value that etcd rejects with its usage text. */
function buildConfig(
  { values: given, deprecations }: GivenFlags,
  release: EtcdRelease,
): EtcdConfig | FlagError | string {
  const values = { ...defaults, ...release.flagDefaults, ...Object.fromEntries(given) };
  const text = (name: string): string => values[name] ?? '';
  const list = (name: string): string[] => text(name).split(',').filter(Boolean);
  const heartbeatMs = Number(text('heartbeat-interval'));
  const electionMs = Number(text('election-timeout'));
  const invalid = findInvalid(text, list);
  if (invalid !== undefined) return `invalid value ${invalid}`;
  const problem = checkTimes(heartbeatMs, electionMs) ?? checkUrls(list);
  if (problem) return { verify: problem, code: 1 };
  const name = text('name');
  const initialCluster = text('initial-cluster') || `${name}=http://localhost:2380`;
  return {
    release,
    name,
    dataDir: text('data-dir') || `${name}.etcd`,
    listenPeerUrls: list('listen-peer-urls'),
    listenClientUrls: list('listen-client-urls'),
    listenMetricsUrls: list('listen-metrics-urls'),
    isExtensive: text('metrics') === 'extensive',
    advertiseClientUrls: list('advertise-client-urls').length
      ? list('advertise-client-urls')
      : list('listen-client-urls'),
    initialAdvertisePeerUrls: list('initial-advertise-peer-urls'),
    initialCluster: parseCluster(initialCluster),
    initialClusterToken: text('initial-cluster-token'),
    initialClusterState: text('initial-cluster-state'),
    isForcedNew: parseBool(text('force-new-cluster')) === true,
    heartbeatUs: heartbeatMs * 1_000,
    electionTicks: Math.floor(electionMs / heartbeatMs),
    snapshotCount: Number(text('snapshot-count')),
    snapshotCatchUpEntries: Number(
      text('snapshot-catchup-entries') || text('experimental-snapshot-catchup-entries'),
    ),
    quotaBytes: Number(text('quota-backend-bytes')),
    maxRequestBytes: Number(text('max-request-bytes')),
    maxTxnOps: Number(text('max-txn-ops')),
    maxLearners: Number(text('max-learners') || 1),
    watchProgressUs: parseDuration(text('watch-progress-notify-interval')) ?? 0,
    featureGates: text('feature-gates'),
    isStrict: parseBool(text('strict-reconfig-check')) === true,
    peerTls: tlsFlags(text, 'peer-'),
    clientTls: tlsFlags(text, ''),
    warning: describeUnmodelled(findUnmodelled(given, release)),
    deprecations,
  };
}

function tlsFlags(text: (name: string) => string, prefix: 'peer-' | ''): TlsFlags {
  return {
    certFile: text(`${prefix}cert-file`),
    keyFile: text(`${prefix}key-file`),
    caFile: text(`${prefix}trusted-ca-file`),
    isClientChecked: parseBool(text(`${prefix}client-cert-auth`)) === true,
  };
}

/**
 * Validates the heartbeat interval and the election timeout, which may be at most 50 s.
 *
 * @see etcd server/embed/config.go `Validate`, `maxElectionMs`
 */
function checkTimes(heartbeatMs: number, electionMs: number): string | undefined {
  if (!(heartbeatMs > 0)) {
    return `--heartbeat-interval must be >0 (set to ${heartbeatMs}ms)`;
  }
  if (!(electionMs > 0)) return `--election-timeout must be >0 (set to ${electionMs}ms)`;
  if (5 * heartbeatMs > electionMs) {
    return (
      `--election-timeout[${electionMs}ms] should be at least as 5 times as ` +
      `--heartbeat-interval[${heartbeatMs}ms]`
    );
  }
  if (electionMs > 50_000) {
    return `--election-timeout[${electionMs}ms] is too long, and should be set less than 50000ms`;
  }
  return undefined;
}

const URL_FLAGS = [
  'listen-peer-urls',
  'listen-client-urls',
  'listen-metrics-urls',
  'advertise-client-urls',
  'initial-advertise-peer-urls',
];

/**
 * Finds the invalid values that etcd rejects during parsing, before validation.
 *
 * @see flags `UniqueURLsFlag`; embed/config.go
 */
function findInvalid(
  text: (name: string) => string,
  list: (name: string) => string[],
): string | undefined {
  for (const flag of URL_FLAGS) {
    const why = list(flag).length > 0 ? checkPeerUrls(list(flag)) : undefined;
    if (why !== undefined) return `"${text(flag)}" for flag -${flag}: ${why}`;
  }
  const state = text('initial-cluster-state');
  if (state === 'new' || state === 'existing') return undefined;
  return `"${state}" for flag -initial-cluster-state: invalid value`;
}

function checkUrls(list: (name: string) => string[]): string | undefined {
  for (const flag of ['listen-peer-urls', 'listen-client-urls']) {
    for (const url of list(flag)) {
      const { host } = parseUrl(url)!;
      if (host !== 'localhost' && !/^\d+\.\d+\.\d+\.\d+$/.test(host)) {
        return `expected IP in URL for binding (${url})`;
      }
    }
  }
  const isOffDefault = list('listen-client-urls').join() !== defaults['listen-client-urls'];
  if (isOffDefault && list('advertise-client-urls').length === 0) {
    return '--advertise-client-urls is required when --listen-client-urls is set explicitly';
  }
  return undefined;
}

/** Parses `name=url,name=url`. */
export function parseCluster(text: string): EtcdConfig['initialCluster'] {
  return text.split(',').map((pair) => {
    const at = pair.indexOf('=');
    return { name: pair.slice(0, at), url: pair.slice(at + 1) };
  });
}

/** Parses `http://host:port` or `https://host:port`. */
export function parseUrl(
  url: string,
): { readonly host: string; readonly port: number } | undefined {
  const match = /^https?:\/\/([^/:]+):(\d+)\/?$/.exec(url);
  return match ? { host: match[1]!, port: Number(match[2]) } : undefined;
}
