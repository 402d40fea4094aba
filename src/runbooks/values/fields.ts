/* The values that an operator enters on a runbook's page, by the shell variable that gets each. */
import {
  parseAddresses,
  parseBump,
  parseDataDirectory,
  parseInitialCluster,
  parseJoinCommand,
  parseMembers,
  parseName,
  parseNames,
  parsePatches,
  parsePath,
  parseVersion,
  quote,
  splitMembers,
  WrongValue,
} from './parse.ts';

/** Texts by variable. */
export type Values = Readonly<Record<string, string>>;

export interface Field {
  readonly control: 'checkbox' | 'line' | 'lines';
  /**
   * How long it's remembered. `tab` lasts while the tab does. `run` lasts only through a reload,
   * and is for whatever a step destroys or overrides. A `secret` never leaves the page's memory.
   */
  readonly lifetime: 'run' | 'secret' | 'tab';
  readonly placeholder?: string;
  /** Whether the blocks have a default for it. */
  readonly isOptional?: boolean;
  /** Whether it may differ by host, so that later blocks leave it as the set-up had it. */
  readonly isPerHost?: boolean;
  /** @throws a `WrongValue` */
  readonly parse: (text: string) => string;
  /** Compares it with the other values. @throws a `WrongValue` */
  readonly compare?: (value: string, values: Values) => void;
  /** It's cleared when this other value changes, because it's a statement about that one. */
  readonly confirms?: string;
}

export interface Entries {
  readonly values: Values;
  readonly errors: Values;
}

const TEXT_LENGTH_MAX = 4_000;

const members = {
  control: 'lines',
  placeholder: 'NAME=https://IP:2380',
  parse: parseMembers,
} as const;

export const fields: Readonly<Record<string, Field>> = {
  PEERS: { ...members, lifetime: 'tab' },
  NEW_PEERS: { ...members, lifetime: 'run', compare: overlapPeers },
  DATA: { control: 'line', lifetime: 'tab', parse: parseDataDirectory, isPerHost: true },
  BUMP: { control: 'line', lifetime: 'tab', parse: parseBump, isOptional: true },
  VERSION: { control: 'line', lifetime: 'tab', parse: parseVersion },
  PATCHES: { control: 'line', lifetime: 'tab', parse: parsePatches },
  LOST: { control: 'line', lifetime: 'run', parse: parseAddresses, compare: refuseMembers },
  FAILED: { control: 'line', lifetime: 'run', parse: parseName, compare: requireIn('PEERS') },
  MEMBER: { control: 'line', lifetime: 'run', parse: parseName, compare: requireIn('NEW_PEERS') },
  NODE: { control: 'line', lifetime: 'run', parse: parseName },
  NEW_NODE: { control: 'line', lifetime: 'run', parse: parseName },
  SNAPSHOT: { control: 'line', lifetime: 'run', parse: parsePath },
  CLUSTER: { control: 'lines', lifetime: 'run', parse: parseInitialCluster, compare: matchPeers },
  DISCARD_NEWER: {
    control: 'line',
    lifetime: 'run',
    isOptional: true,
    parse: parseNames,
    confirms: 'SNAPSHOT',
    compare: requireIn('PEERS'),
  },
  POWERED_OFF: { control: 'checkbox', lifetime: 'run', parse: () => 'yes', confirms: 'NODE' },
  SKIP_HASH_CHECK: {
    control: 'checkbox',
    lifetime: 'run',
    parse: () => 'true',
    isOptional: true,
    confirms: 'SNAPSHOT',
  },
  JOIN: { control: 'lines', lifetime: 'secret', parse: parseJoinCommand },
};

/** A field with no text has neither a value nor an error. */
export function readEntries(texts: Values): Entries {
  const values: Record<string, string> = {};
  const errors: Record<string, string> = {};
  // A field is compared only with those above it in the table.
  for (const [name, { compare, parse }] of Object.entries(fields)) {
    const text = texts[name]?.trim();
    if (!text) continue;
    try {
      if (text.length > TEXT_LENGTH_MAX) throw new WrongValue('This is over 4,000 characters.');
      const value = parse(text);
      compare?.(value, values);
      values[name] = value;
    } catch (error) {
      if (!(error instanceof WrongValue)) throw error;
      errors[name] = error.message;
    }
  }
  return { values, errors };
}

function requireIn(list: string): NonNullable<Field['compare']> {
  return (value, values) => {
    if (values[list] === undefined) return;
    const names = splitMembers(values[list]).map(({ name }) => name);
    const other = value.split(',').find((name) => !names.includes(name));
    if (other === undefined) return;
    throw new WrongValue(`${quote(other)} isn’t one of your members: ${names.join(', ')}.`);
  };
}

function overlapPeers(list: string, values: Values): void {
  const earlier = values['PEERS']?.split(',');
  if (earlier === undefined || list.split(',').some((entry) => earlier.includes(entry))) return;
  throw new WrongValue('None of these is in your first list of members. Is it another cluster’s?');
}

/** It may have fewer members than the list, if several were removed, but no others. */
function matchPeers(cluster: string, values: Values): void {
  // A new host is only in the second list.
  const listed = splitMembers(values['NEW_PEERS'] ?? ('MEMBER' in values ? '' : values['PEERS']));
  for (const { name, peerUrl } of splitMembers(cluster)) {
    if (listed.length === 0) break;
    const known = listed.find((member) => member.name === name)?.peerUrl;
    if (known === undefined) {
      throw new WrongValue(
        `${quote(name)} isn’t in your list of members. Is this another cluster’s line?`,
      );
    }
    if (known !== peerUrl) throw new WrongValue(`Your list of members has ${name} at ${known}.`);
  }
  const names = splitMembers(cluster).map(({ name }) => name);
  const added = values['MEMBER'] ?? values['FAILED'] ?? names[0]!;
  if (names.length < 2 || !names.includes(added)) {
    throw new WrongValue(`Paste the whole line, which lists ${added} and the other members.`);
  }
}

function refuseMembers(addresses: string, values: Values): void {
  for (const address of addresses.split(',')) {
    const member = splitMembers(values['PEERS']).find(({ peerUrl }) =>
      peerUrl.includes(`//${address}:`),
    );
    if (member) throw new WrongValue(`${address} is ${member.name}, which you listed as left.`);
  }
}
