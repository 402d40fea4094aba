import type { Service } from '../../../cluster/api/index.ts';
import type { Cluster } from '../../../topology/cluster.ts';
import { newestMember, parseObject } from '../../../observers/objects.ts';
import type { Input } from '../../protocol/protocol.ts';
import { groupOf, scanLines, type GuessableValue } from './guessable-values.ts';
import type { KeyEdits, TypedLine } from './typed-lines.ts';

/**
 * Guesses replacements for the pod names, ClusterIPs and NodePorts in a format 1 record. It's the
 * last resort, for a value that this cluster has never had and that the migration couldn't trace to
 * any output.
 *
 * The guess is the newest value in the same group (see `groupOf`) that isn't already taken. Typos
 * and references to deleted objects are left as they were typed.
 */
export class ValueGuesser {
  /** Maps each value that the reader typed to the value guessed for it in this cluster. */
  readonly guesses = new Map<string, string>();
  readonly #cluster: Cluster;
  readonly #edits: KeyEdits;
  readonly #assigned: ReadonlySet<string>;
  readonly #typed: ReadonlySet<string>;
  /** The values that still need a guess, in reverse order, so that the next one is at the end. */
  readonly #pending: GuessableValue[];
  /** Every value this cluster has had so far. */
  readonly #seen = new Set<string>();

  /** @param referenced The values that have a reference, and so need no guess. */
  constructor(
    cluster: Cluster,
    lines: readonly TypedLine[],
    referenced: ReadonlySet<string>,
    edits: KeyEdits,
  ) {
    const { assigned, typed } = scanLines(lines);
    this.#cluster = cluster;
    this.#edits = edits;
    this.#assigned = assigned;
    this.#typed = new Set(typed.map(({ text }) => text));
    this.#pending = typed
      .filter(({ text }) => !referenced.has(text))
      .toSorted((a, b) => startOf(a) - startOf(b))
      .toReversed();
  }

  /**
   * Guesses the values that start in this input. Call it for each input in order, once the cluster
   * has run up to that input's time.
   */
  guessAt(input: Input, index: number): void {
    if (input.type !== 'type') return;
    const isDue = (): boolean => startOf(this.#pending.at(-1)) === index;
    if (isDue() || (this.#pending.length > 0 && input.text.includes('\r'))) {
      const live = this.#readCluster();
      while (isDue()) this.#replace(this.#pending.pop()!, live);
    }
  }

  #replace({ positions, text }: GuessableValue, live: readonly string[]): void {
    const value = this.guesses.get(text) ?? this.#choose(text, live);
    if (value === undefined) return;
    this.guesses.set(text, value);
    this.#edits.replace(positions, value);
  }

  #choose(text: string, live: readonly string[]): string | undefined {
    const group = groupOf(text);
    if (!live.some((value) => groupOf(value) === group)) return undefined;
    const known = [...this.#seen, ...this.guesses.keys()];
    if (known.includes(text)) return undefined;
    // Leave known values and their typos alone. NodePorts are exempt, because their range is so
    // small that two unrelated ports often look alike.
    if (group !== 'NodePort' && known.some((value) => isSameOrTypo(text, value))) return undefined;
    // If the reader typed a nearly identical value later, this one was a typo.
    const typed = [...this.#typed];
    const later = typed.slice(typed.indexOf(text) + 1);
    if (later.some((value) => isSameOrTypo(text, value))) return undefined;
    const taken = new Set([...typed, ...this.#assigned, ...this.guesses.values()]);
    return live.findLast((value) => groupOf(value) === group && !taken.has(value));
  }

  /** Returns the values in use now, oldest first, and remembers them. */
  #readCluster(): string[] {
    const etcd = newestMember(this.#cluster);
    const list = (resource: string) =>
      (etcd?.under(`/registry/${resource}/`) ?? []).toSorted(
        (a, b) => a.create_revision - b.create_revision,
      );
    const nameOf = (key: string): string => key.slice(key.lastIndexOf('/') + 1);
    const pods = list('pods');
    const addresses = list('services/specs').flatMap(({ value }) => {
      const { clusterIP = '', ports = [] } =
        (parseObject(value) as Service | undefined)?.spec ?? {};
      return [clusterIP, ...ports.map(({ nodePort }) => String(nodePort)).toReversed()];
    });
    for (const address of addresses) this.#seen.add(address);
    for (const { key } of pods) this.#seen.add(nameOf(key));
    // Events are named after their object, and reveal pods that came and went between two inputs.
    for (const { key } of list('events')) this.#seen.add(nameOf(key).replace(/\.\w+$/, ''));
    const active = pods.filter(({ value }) => !value.includes('"deletionTimestamp"'));
    return [...active.map(({ key }) => nameOf(key)), ...addresses];
  }
}

function startOf(value: GuessableValue | undefined): number {
  return value?.positions[0]?.input ?? -1;
}

/** True if two values differ in at most one character (or octet), or by two swapped ones. */
function isSameOrTypo(one: string, other: string): boolean {
  const group = groupOf(one);
  if (group !== groupOf(other)) return false;
  const separator = group === 'ClusterIP' ? '.' : '';
  const [a, b] = [one.split(separator), other.split(separator)];
  const wrong = a.filter((part, at) => part !== b[at]).length;
  return wrong <= 1 || (wrong === 2 && a.sort().join() === b.sort().join());
}
