/**
 * A set of fields in the FieldsV1 format, such as `{ 'f:data': { '.': {}, 'f:a': {} } }`. A leaf is
 * a member of the set. A node with children is a member only if it has a `.` entry.
 */
export interface FieldSet {
  readonly [name: string]: FieldSet;
}

type MutableFieldSet = Record<string, FieldSet>;

const MEMBER: FieldSet = {};

/** Whether the node itself is a member, as opposed to only its descendants. */
export function isMember(set: FieldSet | undefined): boolean {
  if (set === undefined) return false;
  for (const name in set) return name === '.' || '.' in set;
  return true;
}

/**
 * Builds a node from its children, with `isIn` marking the node itself as a member. Returns
 * undefined if the result has no members.
 */
export function fromChildren(
  below: readonly (readonly [name: string, set: FieldSet | undefined])[],
  isIn: boolean,
): FieldSet | undefined {
  const joined: MutableFieldSet = {};
  let isEmpty = true;
  for (const [name, set] of below) {
    if (set === undefined) continue;
    if (isEmpty && isIn) joined['.'] = MEMBER;
    isEmpty = false;
    joined[name] = set;
  }
  return isEmpty && !isIn ? undefined : joined;
}

/** Combines two sets. `keeps` decides whether each field is in the result. */
function combine(
  first: FieldSet | undefined,
  second: FieldSet | undefined,
  keeps: (isInFirst: boolean, isInSecond: boolean) => boolean,
): FieldSet | undefined {
  const names = new Set([...Object.keys(first ?? {}), ...Object.keys(second ?? {})]);
  names.delete('.');
  const below = [...names]
    .sort()
    .map((name) => [name, combine(first?.[name], second?.[name], keeps)] as const);
  return fromChildren(below, keeps(isMember(first), isMember(second)));
}

/** Like `combine`, but for the root, where `{}` is the empty set rather than a leaf. */
function combineRoots(
  first: FieldSet,
  second: FieldSet,
  keeps: (isInFirst: boolean, isInSecond: boolean) => boolean,
): FieldSet {
  const names = [...new Set([...Object.keys(first), ...Object.keys(second)])].sort();
  const below = names.map((name) => [name, combine(first[name], second[name], keeps)] as const);
  return fromChildren(below, false) ?? {};
}

export function union(first: FieldSet, second: FieldSet): FieldSet {
  if (isEmpty(first)) return second;
  return combineRoots(first, second, (one, other) => one || other);
}

export function without(first: FieldSet, second: FieldSet): FieldSet {
  if (!intersects(first, second)) return first;
  return combineRoots(first, second, (one, other) => one && !other);
}

export function intersection(first: FieldSet, second: FieldSet): FieldSet {
  return combineRoots(first, second, (one, other) => one && other);
}

/** Whether `set` is a superset of `other`. */
export function covers(set: FieldSet | undefined, other: FieldSet): boolean {
  if (set === undefined) return false;
  for (const name in other) {
    if (name === '.') {
      if (!isMember(set)) return false;
      continue;
    }
    const inner = other[name]!;
    if (isMember(inner) && !isMember(set[name])) return false;
    if (!covers(set[name], inner)) return false;
  }
  return true;
}

export function intersects(set: FieldSet, other: FieldSet): boolean {
  for (const name in other) {
    const [one, two] = [set[name], other[name]!];
    if (one === undefined || name === '.') continue;
    if ((isMember(one) && isMember(two)) || intersects(one, two)) return true;
  }
  return false;
}

export function isEmpty(set: FieldSet): boolean {
  for (const _ in set) return false;
  return true;
}

/** Returns one path per member, such as `.spec.containers[name="c"].image`. */
export function pathsOf(set: FieldSet, at = ''): string[] {
  return Object.entries(set).flatMap(([name, below]) => {
    if (name === '.') return [];
    const path = at + describeStep(name);
    return [...(isMember(below) ? [path] : []), ...pathsOf(below, path)];
  });
}

function describeStep(name: string): string {
  const rest = name.slice(2);
  if (name.startsWith('f:')) return `.${rest}`;
  if (name.startsWith('v:')) return `[=${rest}]`;
  const keys = Object.entries(JSON.parse(rest) as Record<string, unknown>);
  return `[${keys.map(([key, value]) => `${key}=${JSON.stringify(value)}`).join(',')}]`;
}
