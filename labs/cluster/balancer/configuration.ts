import type { Certificate } from '../api/index.ts';
import { SECOND } from '../kernel/index.ts';

/** The settings of a `server` or `default-server` line. */
export interface ServerSettings {
  isChecked: boolean;
  isCheckedOverTls: boolean;
  /** With 'none', health checks accept any server certificate. */
  verify: 'none' | 'required' | undefined;
  authorities: readonly Certificate[] | undefined;
  checkPort: number | undefined;
  interUs: number;
  /** The check interval while the server is transitioning between up and down. */
  fastInterUs: number | undefined;
  downInterUs: number | undefined;
  fall: number;
  rise: number;
  weight: number;
  isBackup: boolean;
  isDisabled: boolean;
  /**
   * Whether open connections are closed when the server goes down (`on-marked-down
   * shutdown-sessions`).
   */
  endsSessions: boolean;
}

export interface ServerConfig extends ServerSettings {
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

/** A backend's health check. A 'tcp' check passes as soon as it connects. */
export interface HealthCheck {
  kind: 'http' | 'tcp-check' | 'tcp';
  method: string;
  uri: string;
  headers: Record<string, string>;
  isTls: boolean;
  /** True for `connect ssl`, which verifies the server, unlike `option ssl-hello-chk`. */
  hasTlsRule?: true;
  port: number | undefined;
  /** The HTTP status codes that pass the check, as inclusive ranges. The default is 200 to 399. */
  expected:
    { readonly isNegated: boolean; readonly ranges: readonly [number, number][] } | undefined;
}

export interface LogTarget {
  /** 'nowhere' stands for a remote syslog server. Messages to it are discarded. */
  readonly to: 'stdout' | 'stderr' | 'journal' | 'nowhere';
  readonly format: 'raw' | 'short' | 'rfc3164';
  readonly facility: number;
  /** The numeric syslog level of the least severe messages that are logged. */
  readonly maxLevel: number;
}

export const timeoutNames = [
  ...(['client', 'server', 'connect', 'check', 'queue', 'http-keep-alive'] as const),
  ...(['http-request', 'tunnel', 'tarpit', 'client-fin', 'server-fin'] as const),
] as const;

export type TimeoutName = (typeof timeoutNames)[number];

/** The statistics page, as configured by a proxy's `stats` lines. */
export interface StatsSettings {
  uri: string;
  realm: string;
  refreshSeconds: number | undefined;
  /** `user:password` pairs. If there are none, the page needs no authentication. */
  readonly accounts: string[];
}

export type AccessLevel = 'user' | 'operator' | 'admin';

/** A Unix socket for HAProxy's runtime API. */
export interface StatsSocket {
  readonly path: string;
  readonly level: AccessLevel;
}

export interface Bind {
  readonly address: string;
  readonly port: number;
  /** The file and line, such as `haproxy.cfg:17`. */
  readonly where: string;
}

/** A proxy section: `frontend`, `backend`, `listen` (both in one) or `defaults`. */
export interface Proxy {
  readonly kind: 'defaults' | 'frontend' | 'backend' | 'listen';
  readonly name: string;
  /** The file and line, such as `haproxy.cfg:16`. */
  readonly where: string;
  readonly binds: Bind[];
  readonly servers: ServerConfig[];
  /** The defaults for later `server` lines. */
  readonly defaultServer: ServerSettings;
  readonly timeouts: Partial<Record<TimeoutName, number>>;
  readonly logs: LogTarget[];
  readonly options: Set<string>;
  readonly check: HealthCheck;
  /** The file and line of `option httplog`, if it's in effect. */
  httplogAt: string | undefined;
  mode: 'tcp' | 'http';
  defaultBackend: string | undefined;
  balance: 'roundrobin' | 'leastconn' | 'source';
  retries: number;
  logsToGlobal: boolean;
  stats: StatsSettings | undefined;
}

export interface Configuration {
  readonly proxies: readonly Proxy[];
  readonly isDaemon: boolean;
  readonly statsSockets: readonly StatsSocket[];
  /** The global `maxconn`. It's also reported as each frontend's limit. */
  readonly maxConnections: number;
}

export function newProxy(kind: Proxy['kind'], name: string, where: string, from?: Proxy): Proxy {
  const { headers = {}, ...check } = from?.check ?? {};
  return {
    kind,
    name,
    where,
    binds: [],
    servers: [],
    defaultServer: { ...serverDefaults, ...from?.defaultServer },
    timeouts: { ...from?.timeouts },
    logs: [...(from?.logs ?? [])],
    options: new Set(from?.options),
    check: { ...checkDefaults, ...check, headers: { ...headers } },
    httplogAt: from?.httplogAt,
    mode: from?.mode ?? 'tcp',
    defaultBackend: from?.defaultBackend,
    balance: from?.balance ?? 'roundrobin',
    retries: from?.retries ?? 3,
    logsToGlobal: from?.logsToGlobal ?? false,
    stats: from?.stats && { ...from.stats, accounts: [...from.stats.accounts] },
  };
}

const checkDefaults = {
  kind: 'tcp' as const,
  method: 'OPTIONS',
  uri: '/',
  isTls: false,
  port: undefined,
  expected: undefined,
};

const serverDefaults: ServerSettings = {
  isChecked: false,
  isCheckedOverTls: false,
  verify: undefined,
  authorities: undefined,
  checkPort: undefined,
  interUs: 2 * SECOND,
  fastInterUs: undefined,
  downInterUs: undefined,
  fall: 3,
  rise: 2,
  weight: 1,
  isBackup: false,
  isDisabled: false,
  endsSessions: false,
};
