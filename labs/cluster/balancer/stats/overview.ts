import type { Process } from '../../kernel/index.ts';
import type { Backend } from '../backend.ts';
import type { Proxy } from '../configuration.ts';
import type { Frontend } from '../frontend.ts';

/** The parts of an HAProxy worker that the statistics report on and the runtime commands modify. */
export interface WorkerState {
  readonly process: Process;
  /** In configuration order. */
  readonly proxies: readonly Proxy[];
  readonly frontends: readonly Frontend[];
  readonly backends: readonly Backend[];
  readonly startUs: number;
  readonly maxConnections: number;
}

/** HAProxy reserves ID 1 for its own stats socket. */
const FIRST_ID = 2;

/** A proxy's `iid` column. */
export function proxyId({ proxies }: WorkerState, proxy: Proxy): number {
  return FIRST_ID + proxies.indexOf(proxy);
}
