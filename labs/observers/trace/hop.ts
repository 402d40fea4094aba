import type { Process } from '../../cluster/kernel/index.ts';
import type { ComponentName } from '../state/state-shape.ts';
import type { Call } from './call.ts';
import type { HopEffect, TraceHop, TracePoint } from './trace-shape.ts';

const REQUESTS_SHOWN = 4;
const COMPONENT = /^(etcd|kube-(apiserver|scheduler|controller-manager|proxy)|kubelet|haproxy)$/;

export const dialErrors = {
  ECONNREFUSED: 'connection refused',
  ETIMEDOUT: 'timed out',
  EHOSTUNREACH: 'no route to host',
} as const;

export function programOf({ argv: [path = ''] }: Process): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

export function componentPoint(host: string, name: ComponentName | 'kubectl'): TracePoint {
  return { type: 'component', host, name };
}

export function tracePointOf(process: Process): TracePoint {
  const [host, program] = [process.host.name, programOf(process)];
  if (COMPONENT.test(program)) return componentPoint(host, program as ComponentName);
  // Clients have no box of their own, except that the workstation is drawn as kubectl.
  return host === 'workstation' ? componentPoint(host, 'kubectl') : { type: 'host', host };
}

/** The diagram points from a call's client to its server. The reader's program has its own box. */
export function pathOf({ readerProgram: name, route }: Call): TracePoint[] {
  const path = route.map(tracePointOf);
  return name ? path.with(0, { type: 'program', name }) : path;
}

export function clientOf({ readerProgram, route }: Call): string {
  return readerProgram ?? programOf(route[0]);
}

/** A hop in the Architecture view. Its actor is the start of the path unless one is given. */
export function makeHop(
  path: readonly TracePoint[],
  text: string,
  requests: readonly string[],
  actor = path[0]!,
): TraceHop {
  const shown = requests.slice(0, REQUESTS_SHOWN);
  if (requests.length > shown.length) shown.push(`and ${requests.length - shown.length} more`);
  return { view: 'architecture', path, actor, text, requests: shown };
}

export function withEffect(effect: HopEffect, hops: readonly TraceHop[]): TraceHop[] {
  return hops.map((hop) => ({ ...hop, effect }));
}

/** A hop that is blocked at the end of its path. */
export function blockedHop(
  path: readonly TracePoint[],
  text: string,
  requests: readonly string[] = [],
): TraceHop {
  return { ...makeHop(path, text, requests, path.at(-1)), isBlocked: true };
}

/** For example, `a pod`, `an EndpointSlice` or `3 pods`. */
export function formatCount(count: number, noun: string): string {
  if (count === 1) return `${/^[aeiou]/i.test(noun) ? 'an' : 'a'} ${noun}`;
  return `${count} ${noun.replace(/y$/, 'ie').replace(/ss$/, 'sse').replace(/s$/, '')}s`;
}

/** For example, `worker-1`, `worker-1 and worker-2` or `5 nodes`. */
export function formatHosts(hosts: readonly string[], noun = 'node'): string {
  const names = [...new Set(hosts)].sort();
  return names.length > 2 ? formatCount(names.length, noun) : names.join(' and ');
}
