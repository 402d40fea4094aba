import { SECOND, type Process } from '../../cluster/kernel/index.ts';
import { listenerAt, ownerOf } from '../requests/peers.ts';
import { blockedHop, dialErrors, makeHop, tracePointOf, programOf } from './hop.ts';
import type { Dial } from './recorder.ts';
import type { TraceHop, TracePoint } from './trace-shape.ts';

/** Whether a response is overdue: the client has exited or has waited for at least a second. */
export function isOverdue(client: Process, sinceUs = client.startedAtUs): boolean {
  return client.state === 'exited' || client.nowUs - sinceUs >= SECOND;
}

export function formatDial({ result, wanted }: Dial): string {
  const outcome = typeof result === 'object' ? 'connected' : result && dialErrors[result];
  return `TCP ${wanted.address}:${wanted.port} → ${outcome ?? 'no response'}`;
}

/** The hops of a client that never got to send a request. `outage` explains why, if it's known. */
export function connectionHops(dial: Dial | undefined, outage?: TraceHop): TraceHop[] {
  if (!dial || !isOverdue(dial.process)) return [];
  const { process, reached, result } = dial;
  const listener = listenerAt(process, reached);
  const host = ownerOf(process, reached).machine;
  const path: TracePoint[] = [tracePointOf(process)];
  if (listener) path.push(tracePointOf(listener));
  else if (host) path.push({ type: 'host', host });
  const [client, server] = [programOf(process), host ?? reached.address];
  const requests = [formatDial(dial)];
  if (outage) return [makeHop(path, `${client} tries to connect to ${server}.`, requests), outage];
  if (result === 'ECONNREFUSED') {
    const refusal = `${server} refuses ${client}'s connection on port ${reached.port}.`;
    return [blockedHop(path, refusal, requests)];
  }
  const text =
    typeof result === 'object'
      ? `${client} connects to ${server}, but the handshake doesn't complete.`
      : `${client} can't connect to ${server}: ${result ? dialErrors[result] : 'no response'}.`;
  return [blockedHop(path, text, requests)];
}
