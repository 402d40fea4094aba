import type { LogSource } from '../../../../labs/host/protocol/logs.ts';
import type { ComponentState, PodState } from '../../../../labs/host/protocol/protocol.ts';
import type { Target } from '../../../diagram/target.ts';
import { kubectl, type Action } from '../actions/action.ts';

/** Everything that the inspector shows about a target. */
export interface Details {
  readonly status: Value;
  /** One sentence on what it does. Backticks mark code. */
  readonly summary: string;
  readonly facts: readonly Fact[];
  /** A command that shows the same state in the terminal. */
  readonly command: string;
  readonly logs?: Feed | undefined;
  readonly events?: Feed | undefined;
  readonly actions: readonly Action[];
}

export interface Feed {
  readonly source: LogSource;
  readonly command: string;
}

/** A row of the State tab. Rows without values are hidden. */
export interface Fact {
  readonly label: string;
  readonly values: readonly Value[];
}

export interface Value {
  readonly text: string;
  /** Makes the text a link. */
  readonly target?: Target;
  /** Follows the text, in parentheses. */
  readonly note?: string | undefined;
  readonly isBad?: boolean;
}

const VALUES_MAX = 24;

/** Builds a row, skipping absent values. A long list is cut short, keeping the unhealthy ones. */
export function fact(
  label: string,
  ...items: readonly (Value | string | false | undefined)[]
): Fact {
  const values = items.flatMap((item): Value[] =>
    item ? [typeof item === 'string' ? { text: item } : item] : [],
  );
  if (values.length <= VALUES_MAX) return { label, values };
  values.sort((a, b) => Number(b.isBad ?? false) - Number(a.isBad ?? false));
  return {
    label,
    values: [...values.slice(0, VALUES_MAX), { text: `and ${values.length - VALUES_MAX} more` }],
  };
}

export function bad(text: string): Value {
  return { text, isBad: true };
}

export function hostLink(host: string): Value {
  return { text: host, target: { type: 'host', host } };
}

export function componentStatus({ name, status, role, problem }: ComponentState): Value {
  if (status === 'absent') return problem ? bad(problem) : { text: 'not set up' };
  if (status === 'crashing' && problem) return bad(problem);
  if (status !== 'running') return bad(status === 'off' ? 'powered off' : status);
  if (problem) return bad(problem);
  const isBalancer = name === 'haproxy' || name === 'keepalived';
  return { text: isBalancer && role === 'leader' ? 'active' : (role ?? status) };
}

export function componentLink(component: ComponentState): Value {
  const { host, name } = component;
  const status = componentStatus(component);
  const isNotable = component.role === 'leader' || component.status === 'absent';
  const note = status.isBad || isNotable ? status.text : undefined;
  return { ...status, text: name, note, target: { type: 'component', host, name } };
}

export function podStatus(pod: PodState): Value {
  const { status, isFinished, isReady, isRunning, isOrphan, restarts } = pod;
  if (isOrphan) return bad('not in the API');
  if (status === 'Completed' && !isFinished && restarts > 0) return bad('keeps restarting');
  if (status !== 'Running') return { text: status, isBad: status !== 'Completed' };
  if (!isRunning) return bad('not running');
  return isReady ? { text: status } : bad('not ready');
}

export function podLink(pod: PodState): Value {
  const { name, namespace } = pod;
  const status = podStatus(pod);
  const note = status.text === 'Running' ? undefined : status.text;
  return { ...status, text: name, note, target: { type: 'pod', namespace, name } };
}

export function eventFeed(kind: string, name: string, namespace = 'default'): Feed {
  return {
    source: { type: 'events', kind, namespace, name },
    command: kubectl(`events --for ${kind.toLowerCase()}/${name}`, namespace),
  };
}
