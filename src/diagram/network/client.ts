import type { RequestState } from '../../../labs/host/protocol/protocol.ts';
import type { Appearance } from '../shapes/appearance.ts';

const COUNTED = 10;

/** The latest program that sent requests from a host, and how its last few went. */
export function clientAppearance(host: string, requests: readonly RequestState[]): Appearance {
  const base = { fullName: `Requests from ${host}`, target: { type: 'requests', host } } as const;
  const own = requests.filter((request) => request.host === host);
  const last = own.at(-1);
  if (!last)
    return { ...base, name: ['client'], tone: 'inactive', details: [['no requests', 'idle']] };
  const { kind, pod, program, result } = last;
  const name = pod ? [`${program} in ${pod}`, program] : [program];
  const origin = pod ? [[`pod: ${pod}`, 'from a pod']] : [];
  if (result === 'pending')
    return { ...base, name, tone: 'pending', icon: 'clock', details: [['waiting'], ...origin] };
  const done = own.filter((one) => one.kind === kind && one.result !== 'pending').slice(-COUNTED);
  const count = `${done.filter((one) => one.result === 'ok').length} of ${done.length} OK`;
  if (result === 'ok')
    return { ...base, name, tone: 'normal', icon: 'check', details: [[count, 'OK'], ...origin] };
  const failure =
    kind === 'lookup' ? ['DNS lookup failed', 'DNS failed'] : ['request failed', 'failed'];
  return { ...base, name, tone: 'degraded', icon: 'cross', details: [failure, ...origin] };
}
