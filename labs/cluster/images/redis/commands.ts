export type Reply =
  | { readonly status: string }
  | { readonly error: string }
  | { readonly value: string | null }
  | { readonly integer: string }
  | { readonly list: readonly string[] };

export interface Database {
  readonly keys: Map<string, string>;
  /** Writes a snapshot, and returns false if it couldn't. */
  save(): boolean;
}

interface Command {
  /** The minimum and maximum number of arguments. */
  readonly arity: readonly [number, number];
  readonly isWrite?: true;
  readonly run: (database: Database, args: readonly string[]) => Reply;
}

/** The limit on the total length of all keys and values, in characters. */
const DATA_SIZE_MAX = 256 * 1024;
const INT64_MAX = 2n ** 63n - 1n;
export const OK: Reply = { status: 'OK' };

const commands = new Map<string, Command>([
  ['ping', { arity: [0, 1], run: (_, [value]) => (value ? { value } : { status: 'PONG' }) }],
  ['get', { arity: [1, 1], run: ({ keys }, [key]) => ({ value: keys.get(key!) ?? null }) }],
  ['set', { arity: [2, Infinity], isWrite: true, run: set }],
  ['incr', { arity: [1, 1], isWrite: true, run: increment }],
  ['del', { arity: [1, Infinity], isWrite: true, run: remove }],
  ['keys', { arity: [1, 1], run: listKeys }],
  ['save', { arity: [0, 0], run: (database) => (database.save() ? OK : { error: 'ERR' }) }],
]);

export function isWrite(name: string): boolean {
  return commands.get(name.toLowerCase())?.isWrite ?? false;
}

export function runCommand(database: Database, [name = '', ...args]: readonly string[]): Reply {
  const command = commands.get(name.toLowerCase());
  if (command === undefined) {
    const known = [...commands.keys()].join(', ').toUpperCase();
    return { error: `ERR '${name}' is not part of this lab's Redis. Available: ${known}` };
  }
  const [least, most] = command.arity;
  if (args.length >= least && args.length <= most) return command.run(database, args);
  return { error: `ERR wrong number of arguments for '${name.toLowerCase()}' command` };
}

function set({ keys }: Database, [key = '', value = '', ...options]: readonly string[]): Reply {
  if (options.length > 0) return { error: "ERR SET's options are not part of this lab's Redis" };
  let size = key.length + value.length;
  for (const [other, text] of keys) if (other !== key) size += other.length + text.length;
  if (size > DATA_SIZE_MAX) {
    return { error: `OOM this lab's Redis holds at most ${DATA_SIZE_MAX / 1024} KiB` };
  }
  keys.set(key, value);
  return OK;
}

function increment(database: Database, [key = '']: readonly string[]): Reply {
  const text = database.keys.get(key) ?? '0';
  const value = /^(0|-?[1-9]\d{0,18})$/.test(text) ? BigInt(text) : undefined;
  if (value === undefined || value > INT64_MAX || value < -INT64_MAX - 1n) {
    return { error: 'ERR value is not an integer or out of range' };
  }
  if (value === INT64_MAX) return { error: 'ERR increment or decrement would overflow' };
  const integer = String(value + 1n);
  const reply = set(database, [key, integer]);
  return reply === OK ? { integer } : reply;
}

function remove({ keys }: Database, names: readonly string[]): Reply {
  return { integer: String(names.filter((name) => keys.delete(name)).length) };
}

function listKeys({ keys }: Database, [pattern = '']: readonly string[]): Reply {
  if (/[[\\]/.test(pattern)) return { error: "ERR this lab's KEYS supports only * and ?" };
  return { list: [...keys.keys()].filter((key) => matches(pattern, key)) };
}

/**
 * Matches a key against a glob pattern. It backtracks only to the most recent `*`, so no pattern
 * takes exponential time.
 */
function matches(pattern: string, key: string): boolean {
  let [at, keyAt, star, starKeyAt] = [0, 0, -1, 0];
  while (keyAt < key.length) {
    if (pattern[at] === '*') [star, starKeyAt] = [at++, keyAt];
    else if (pattern[at] === '?' || pattern[at] === key[keyAt]) [at, keyAt] = [at + 1, keyAt + 1];
    else if (star === -1) return false;
    else [at, keyAt] = [star + 1, ++starKeyAt];
  }
  return /^\**$/.test(pattern.slice(at));
}
