/*
 * The difference between two scenes, or two frames of a figure. The format is a JSON merge patch
 * (RFC 7386), so null removes a field and the order of fields isn't kept. Unlike in the RFC, an
 * object can patch an array: its keys are the items' names, or their indexes unless each has a
 * name of its own. The key `+2` inserts an item at index 2.
 */
type Fields = Readonly<Record<string, unknown>>;

const hasFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

export function createPatch(base: unknown, wanted: unknown): unknown {
  return findChanges(base, wanted) ?? (hasFields(wanted) ? {} : (wanted ?? null));
}

/** What didn't change is the same object in the result as in `base`, so don't modify either. */
export function applyPatch(base: unknown, patch: unknown): unknown {
  if (!hasFields(base) || !hasFields(patch) || Array.isArray(patch)) return patch;
  const fields = entriesOf(base)
    .filter(([key]) => patch[key] !== null)
    .map(([key, value]) => [
      key,
      Object.hasOwn(patch, key) ? applyPatch(value, patch[key]) : value,
    ]);
  const entries = Object.entries(patch);
  if (!Array.isArray(base)) {
    const added = entries.filter(([key]) => !Object.hasOwn(base, key));
    return Object.fromEntries([...fields, ...added]);
  }
  const items = fields.map(([, item]) => item);
  for (const [key, item] of entries) if (key.startsWith('+')) items.splice(Number(key), 0, item);
  return items;
}

/** Returns undefined if there are none. */
function findChanges(base: unknown, wanted: unknown): unknown {
  if (!hasFields(base) || !hasFields(wanted)) {
    return (base ?? null) === (wanted ?? null) ? undefined : (wanted ?? null);
  }
  if (Array.isArray(base) !== Array.isArray(wanted)) return wanted;

  const before = new Map(entriesOf(base));
  const after = new Map(entriesOf(wanted));
  const changes = [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const change = findChanges(before.get(key), after.get(key));
    const isInserted = Array.isArray(base) && !before.has(key);
    const place = isInserted ? `+${[...after.keys()].indexOf(key)}` : key;
    return change === undefined ? [] : [[place, change]];
  });
  const patch = changes.length === 0 ? undefined : Object.fromEntries(changes);
  if (!Array.isArray(base)) return patch;

  const isReordered = listShared(before, after) !== listShared(after, before);
  const isLonger = patch && JSON.stringify(patch).length >= JSON.stringify(wanted).length;
  return isReordered || isLonger ? wanted : patch;
}

function listShared(one: Map<string, unknown>, other: Map<string, unknown>): string {
  return [...one.keys()].filter((key) => other.has(key)).join();
}

function entriesOf(value: Fields): [key: string, value: unknown][] {
  if (!Array.isArray(value)) return Object.entries(value);
  const names = value.map(nameOf);
  const hasNames = new Set(names.filter((name) => /^[a-z@]/i.test(name))).size === value.length;
  return value.map((item, at) => [hasNames ? names[at]! : String(at), item]);
}

/** What identifies a connection, a request in a log, or anything with a name. */
function nameOf(item: unknown): string {
  if (!hasFields(item)) return '';
  const { from, to, request, atUs, host, name } = item;
  if (from) return `${nameOf(from)} > ${nameOf(to)}`;
  return request ? `@${atUs}` : [host, name].filter(Boolean).join('/');
}
