import { invalidValue, type FieldError } from '../../../api/index.ts';

export type Labels = Readonly<Record<string, string>>;

/** From the most permissive to the strictest. */
const levels = ['privileged', 'baseline', 'restricted'] as const;
type Level = (typeof levels)[number];

/** A Pod Security level, pinned to its definition in one Kubernetes release. */
export interface Standard {
  readonly level: Level;
  /** The minor version, such as 30 for `v1.30`, or Infinity for `latest`. */
  readonly minor: number;
}

export interface Policy {
  readonly enforce: Standard;
  readonly warn: Standard;
  readonly errors: readonly FieldError[];
}

const PREFIX = 'pod-security.kubernetes.io/';

/** Reads a namespace's labels. Source: api/helpers.go `PolicyToEvaluate` */
export function parsePolicy(labels: Labels = {}): Policy {
  const errors: FieldError[] = [];
  // An invalid level fails closed for `enforce` and open for the other modes.
  const enforce = parseMode(labels, 'enforce', 'restricted', errors);
  parseMode(labels, 'audit', 'privileged', errors);
  const warn = parseMode(labels, 'warn', 'privileged', errors);
  const followsEnforce =
    labels[`${PREFIX}warn`] === undefined && labels[`${PREFIX}enforce`] === enforce.level;
  if (!followsEnforce) return { enforce, warn, errors };
  const { minor } = labels[`${PREFIX}warn-version`] === undefined ? enforce : warn;
  return { enforce, warn: { level: enforce.level, minor }, errors };
}

function parseMode(labels: Labels, mode: string, ifInvalid: Level, errors: FieldError[]): Standard {
  const reject = (name: string, value: string, why: string): void => {
    errors.push(invalidValue(`metadata.labels[${PREFIX}${name}]`, value, why));
  };
  const name = labels[PREFIX + mode] ?? 'privileged';
  const level = levels.find((one) => one === name);
  if (level === undefined) reject(mode, name, `must be one of ${levels.join(', ')}`);
  const version = labels[`${PREFIX}${mode}-version`] ?? 'latest';
  const minor = /^v1\.(0|[1-9]\d*)$/.exec(version)?.[1];
  if (minor === undefined && version !== 'latest') {
    reject(`${mode}-version`, version, 'must be "latest" or "v1.x"');
  }
  return { level: level ?? ifInvalid, minor: minor === undefined ? Infinity : Number(minor) };
}

/** Whether pods that satisfied `before` could violate `after`. */
export function mayBeStricter(after: Standard, before: Standard): boolean {
  return after.minor !== before.minor || levels.indexOf(after.level) > levels.indexOf(before.level);
}

/** For example `"baseline:latest"` or `"restricted:v1.30"`, with the quotes. */
export function formatStandard({ level, minor }: Standard): string {
  return `"${level}:${minor === Infinity ? 'latest' : `v1.${minor}`}"`;
}
