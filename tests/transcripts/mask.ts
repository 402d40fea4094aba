/*
 * Replaces the values in a lab transcript that depend on timing, so that a change to the engine's
 * timing doesn't rewrite every file. Values with an identity get a numbered placeholder: two
 * `<ip1>` in one transcript are the same address.
 *
 *     ! unmask age time           shows these kinds exactly from here on; with no kind, all of them
 *     ! mask                      masks everything again
 *
 * tests/fidelity/mask.ts compares the lab with a real cluster, so it hides far more.
 */
import { mapRows } from './columns.ts';
import type { RunLine } from './script.ts';

const AGE = String.raw`(?:\d+[smhd])+`;
const CLOCK = String.raw`\d\d:\d\d:\d\d(?:\.\d+)?`;

/** Patterns by placeholder, applied in order. In a table row, a tab separates the cells. */
const patterns = {
  time: [
    String.raw`\b(?:\w{3} )?\d{4}-\d\d-\d\d ${CLOCK} UTC`,
    String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]${CLOCK}(?:Z|\+00:00)?`,
    String.raw`\w{3}, \d\d \w{3} \d{4} ${CLOCK} (?:\+0000|GMT)`,
    String.raw`\d\d/\w{3}/\d{4}:${CLOCK}(?: \+0000)?`,
    String.raw`(?:\b[A-Z][a-z]{2} \d\d |(?<=^[IWEF])\d{4} |(?<=^ ))${CLOCK}`,
  ],
  age: [
    // A whole cell, but not the value of a setting such as `Grace period:  30s`.
    String.raw`(?<=^|[^:]\t)${AGE}(?=\t| \(x\d)|(?<=[^:]\t)${AGE}$`,
    String.raw`(?<=\(x\d+ over )${AGE}`,
    String.raw`\b(?:${AGE}|\d+ms|\d+ (?:second|minute)s?|About a minute)(?= ago)`,
  ],
  latency: [String.raw`(?<=took = )[\d.]+[mµ]s`],
  pid: [
    String.raw`(?<=^\[\d+\] )\d+$`,
    String.raw`(?<= (?!systemd\[)\w+\[)\d+(?=\]: )|(?<=\[WARNING\]\s+\()\d+`,
    String.raw`(?<=Main PID: |Process: |[└├]─)\d+`,
    String.raw`(?<=^[IWEF]<time>\s+)\d+`,
  ],
  uid: [String.raw`[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}`],
  rv: [String.raw`(?<=resourceVersion(?:"?: ?"|=))\d+`],
  // What differs between two runs of a client: its Go pointers and DNS query IDs.
  random: [String.raw`(?<=etcd-endpoints://)0x[\da-f]+|(?<=status: \w+, id: )\d+`],
  // Pod and Service addresses, apart from ranges, gateways and the cluster's DNS Service.
  ip: [String.raw`\b(?!10\.96\.0\.10\b)10\.(?:244|9[6-9]|10\d|11[01])\.\d+\.(?![01]\b)\d+`],
  container: [
    String.raw`(?<!sha256:)\b[\da-f]{64}\b|(?<=port \d+ to pod )[\da-f]+`,
    // The CONTAINER and POD ID columns of `crictl ps`.
    String.raw`(?<=^|\t\d+\t)[\da-f]{13}(?=\t)`,
  ],
  // Kubernetes leaves vowels and look-alike digits out of template hashes and name suffixes.
  hash: [String.raw`(?<=\w-)[4-9bcdf]{8,10}\b`],
  id: [String.raw`(?<=[\w>]-)(?!https)[bcdfghj-np-tv-xz24-9]{5}\b`],
};

type Kind = keyof typeof patterns;

const kinds = Object.keys(patterns) as Kind[];
const unnumbered = new Set<Kind>(['time', 'age', 'latency', 'random']);

/** Masks the output of `run`. Use a new one for each transcript, because it numbers the values. */
export function withMasks(run: RunLine): RunLine {
  const seen = new Map(kinds.map((kind) => [kind, [] as string[]]));
  let masked = kinds;

  function placeholder(kind: Kind, value: string): string {
    if (unnumbered.has(kind)) return `<${kind}>`;
    const values = seen.get(kind)!;
    if (!values.includes(value)) values.push(value);
    return `<${kind}${values.indexOf(value) + 1}>`;
  }

  function maskRow(row: string): string {
    return masked.reduce((text, kind) => {
      const pattern = new RegExp(patterns[kind].join('|'), 'g');
      return text.replace(pattern, (value) => placeholder(kind, value));
    }, row);
  }

  return (line) => {
    const [, verb, ...names] = line.trim().split(/\s+/);
    if (!line.startsWith('!') || (verb !== 'mask' && verb !== 'unmask')) {
      return mapRows(run(line), maskRow);
    }
    if (names.some((name) => verb === 'mask' || !Object.hasOwn(patterns, name))) {
      throw new Error(`Use \`! mask\`, or \`! unmask\` with any of: ${kinds.join(', ')}`);
    }
    const shown = verb === 'unmask' && names.length === 0 ? kinds : names;
    masked = kinds.filter((kind) => !shown.includes(kind));
    return [];
  };
}
