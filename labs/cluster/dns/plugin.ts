import type { DnsQuestion, DnsResponse } from '../net/dns/index.ts';
import {
  parseRange,
  type Destination,
  type Process,
  type Random,
  type Task,
} from '../kernel/index.ts';
import { optionArgs, toFqdn, type Directive } from './corefile.ts';

export interface DnsRequest {
  readonly id: number;
  readonly question: DnsQuestion;
  readonly from: Destination;
  /** When the query arrived. */
  readonly startUs: number;
  readonly random: Random;
}

/** A response without the fields copied from the query. `fault` is logged by the errors plugin. */
export type Answer = Omit<DnsResponse, 'id' | 'question'> & { readonly fault?: string };

export type Handler = (request: DnsRequest) => Task<Answer>;

/** Middleware: wraps the next handler in the chain. */
export type Plugin = (next: Handler) => Handler;

/** The server block a plugin is set up in. */
export interface PluginContext {
  readonly process: Process;
  readonly zones: readonly string[];
  readonly port: number;
  /** Runs a task once the server is listening. */
  readonly onStart: (task: Task<void>) => void;
}

export const REFUSED: Answer = { code: 'REFUSED', isAuthoritative: false, answers: [] };
export const SERVFAIL: Answer = { code: 'SERVFAIL', isAuthoritative: false, answers: [] };

/** Both arguments must be fully qualified, with a trailing dot. */
export function isInZone(name: string, zone: string): boolean {
  return zone === '.' || name === zone || name.endsWith(`.${zone}`);
}

/** The zones may omit the trailing dot, as they can in a Corefile. */
export function isInAnyZone(name: string, zones: readonly string[]): boolean {
  return zones.some((zone) => isInZone(name, toFqdn(zone)));
}

/** True if the plugin's `fallthrough` option passes an unknown name to the next plugin. */
export function fallsThrough(directive: Directive, name: string): boolean {
  const zones = optionArgs(directive, 'fallthrough');
  return zones !== undefined && (zones.length === 0 || isInAnyZone(name, zones));
}

export function isIPv4(text: string): boolean {
  return parseRange(`${text}/32`) !== undefined;
}

/** Converts `10.0.96.10.in-addr.arpa.` to `10.96.0.10`. */
export function addressOfReverse(name: string): string {
  return name.replace('.in-addr.arpa.', '').split('.').toReversed().join('.');
}
