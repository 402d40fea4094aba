/* Adds the operator's own hosts to a block's title, wherever the values say which they are. */
import type { Values } from './fields.ts';
import { splitMembers } from './parse.ts';

export interface Surroundings {
  readonly isStacked: boolean;
  /** The field for a member that the page takes out. Until it has a value, that may be any one. */
  readonly victim: string | undefined;
  /** The hosts that were taken out or added earlier in this run. */
  readonly absent: readonly string[];
}

export function nameHosts(title: string, values: Values, surroundings: Surroundings): string {
  const host = findHost(title, values);
  if (host !== undefined) return `${title} (${host})`;
  const noun = surroundings.isStacked ? 'control-plane node' : 'etcd host';
  const names = findMembers(title, values, surroundings);
  if (names.length === 0) return title;
  const list = names.join(title.startsWith('One ') ? ' or ' : ', ');
  return title.replace(noun, `${noun} (${list})`);
}

function findHost(title: string, values: Values): string | undefined {
  if (title === 'The failed host') return values['FAILED'];
  if (title === "The learner's host") return values['MEMBER'];
  if (title === 'The new node') return values['NEW_NODE'];
  return title.startsWith('The node') ? values['NODE'] : undefined;
}

function findMembers(title: string, values: Values, { absent, victim }: Surroundings): string[] {
  const list = title.endsWith('including the new one') ? 'NEW_PEERS' : 'PEERS';
  const names = splitMembers(values[list]).map(({ name }) => name);
  // Only the operator knows which members survived.
  if (/^Every (?!surviving|remaining)/.test(title)) return names;
  if (!/^(?:One|Every remaining) /.test(title)) return [];

  // The list includes failed members, so it can't say by itself which are healthy.
  const isKnown = victim === undefined ? !/healthy|remaining/.test(title) : victim in values;
  if (!isKnown) return [];
  const leaving = ['FAILED', 'NODE', 'NEW_NODE', 'MEMBER'].map((variable) => values[variable]);
  return names.filter((name) => !leaving.includes(name) && !absent.includes(name));
}
