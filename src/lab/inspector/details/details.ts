import type { LogSource } from '../../../../labs/host/protocol/logs.ts';
import type { ComponentState, PodState, Scene } from '../../../../labs/host/protocol/protocol.ts';
import { conditionOf } from '../../../../labs/observers/account/components.ts';
import type { Target } from '../../../diagram/target.ts';
import { kubectl, type Action } from '../actions/action.ts';

/** Everything that the inspector shows about a target. */
export interface Details {
  readonly status: FactValue;
  /** One sentence on what it does. Backticks mark code. */
  readonly summary: string;
  readonly facts: readonly Fact[];
  /** A command that shows the same state in the terminal. */
  readonly command: string;
  readonly logs?: LogFeed | undefined;
  readonly events?: LogFeed | undefined;
  readonly actions: readonly Action[];
}

export interface LogFeed {
  readonly source: LogSource;
  readonly command: string;
}

/** A row of the State tab. Rows without values are hidden. */
export interface Fact {
  readonly label: string;
  readonly values: readonly FactValue[];
}

export interface FactValue {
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
  ...items: readonly (FactValue | string | false | undefined)[]
): Fact {
  const values = items.flatMap((item): FactValue[] =>
    item ? [typeof item === 'string' ? { text: item } : item] : [],
  );
  if (values.length <= VALUES_MAX) return { label, values };
  values.sort((a, b) => Number(b.isBad ?? false) - Number(a.isBad ?? false));
  return {
    label,
    values: [...values.slice(0, VALUES_MAX), { text: `and ${values.length - VALUES_MAX} more` }],
  };
}

export function badValue(text: string): FactValue {
  return { text, isBad: true };
}

export function hostLink(host: string): FactValue {
  return { text: host, target: { type: 'host', host } };
}

export function componentStatus(scene: Scene, component: ComponentState): FactValue {
  const [{ name, role, status }, condition] = [component, conditionOf(scene, component)];
  if (status === 'off') return badValue('powered off');
  if (condition === 'absent') return { text: 'not set up' };
  if (condition !== 'running') return badValue(condition);
  const isBalancer = name === 'haproxy' || name === 'keepalived';
  return { text: isBalancer && role === 'leader' ? 'active' : (role ?? status) };
}

export function componentLink(scene: Scene, component: ComponentState): FactValue {
  const { host, name } = component;
  const status = componentStatus(scene, component);
  const isNotable = component.role === 'leader' || component.status === 'absent';
  const note = status.isBad || isNotable ? status.text : undefined;
  return { ...status, text: name, note, target: { type: 'component', host, name } };
}

export function podStatus(pod: PodState): FactValue {
  const { status, isFinished, isReady, isRunning, isOrphan, restarts } = pod;
  if (isOrphan) return badValue('not in the API');
  if (status === 'Completed' && !isFinished && restarts > 0) return badValue('keeps restarting');
  if (status !== 'Running') return { text: status, isBad: status !== 'Completed' };
  if (!isRunning) return badValue('not running');
  return isReady ? { text: status } : badValue('not ready');
}

export function podLink(pod: PodState): FactValue {
  const { name, namespace } = pod;
  const status = podStatus(pod);
  const note = status.text === 'Running' ? undefined : status.text;
  return { ...status, text: name, note, target: { type: 'pod', namespace, name } };
}

export function eventFeed(kind: string, name: string, namespace = 'default'): LogFeed {
  return {
    source: { type: 'events', kind, namespace, name },
    command: kubectl(`events --for ${kind.toLowerCase()}/${name}`, namespace),
  };
}
