// Finds the pod names, ClusterIPs and NodePorts in the lines that the reader typed.
import { nameAlphabet } from '../../../cluster/api/index.ts';
import type { Position, TypedLine } from './typed-lines.ts';

/** Text in a record that looks like a generated pod name, ClusterIP or NodePort. */
export interface GuessableValue {
  readonly text: string;
  readonly positions: readonly Position[];
}

const POD_NAME = new RegExp(`^[a-z0-9][a-z0-9.-]{0,57}-[${nameAlphabet}]{5}$`);
/** 10.96.0.0/12 without its first 256 addresses, which are never generated. */
const CLUSTER_IP = /^10\.(?!96\.0\.)(9[6-9]|10\d|11[01])\.\d+\.\d+$/;
const NODE_PORT = /^3[012]\d{3}$/;
/**
 * Matches the text before a value that the reader chose rather than copied, such as `nodePort:`.
 */
const ASSIGNMENT = /(cluster-?ips?|node-?port|value)\W*$/i;

/**
 * The group of values that could replace `text`: ClusterIPs, NodePorts, or pod names with the same
 * prefix. Undefined if `text` doesn't look like a generated value.
 */
export function groupOf(text: string): string | undefined {
  if (CLUSTER_IP.test(text)) return 'ClusterIP';
  if (NODE_PORT.test(text)) return 'NodePort';
  return POD_NAME.test(text) ? text.slice(0, -5) : undefined;
}

/** Splits the values in typed lines into those the cluster generated and those the reader chose. */
export function scanLines(lines: readonly TypedLine[]): {
  typed: GuessableValue[];
  assigned: Set<string>;
} {
  const found: GuessableValue[] = [];
  const assigned = new Set<string>();
  for (const { isInFile, positions, text: all } of lines) {
    if (isInFile) continue;
    for (const { 0: text, index } of all.matchAll(/[\w.-]+/g)) {
      const group = groupOf(text);
      if (group === undefined) continue;
      const before = all.slice(Math.max(0, index - 20), index);
      if (ASSIGNMENT.test(before)) assigned.add(text);
      // Without a colon, such a number is more likely a count or a duration.
      if (group === 'NodePort' && !before.endsWith(':')) continue;
      found.push({ text, positions: positions.slice(index, index + text.length) });
    }
  }
  return { typed: found.filter(({ text }) => !assigned.has(text)), assigned };
}
