/* Groups the noted changes into the smallest parts that a replay can leave out. */
import { MILLISECOND } from '../../../cluster/kernel/index.ts';
import { describeCause } from '../answer.ts';
import { formatList } from '../finding.ts';
import type { WhyCause } from '../why-shape.ts';
import type { World } from '../world.ts';
import { isShellRun, listChanges, type NotedChange } from './changes.ts';
import type { Suspect } from './experiment-shape.ts';

/** An API write is noted a little after etcd has stored it. */
const LEAD_US = 100 * MILLISECOND;
const CHANGES_NAMED_MAX = 3;

/** What only the host knows about how the lab got here. */
export interface Inputs {
  readonly timeOf: (input: number) => number;
  /** Whether the reader typed into a program that the input started, such as an editor. */
  readonly isInteractive: (input: number) => boolean;
  /** When an incident's injection began. */
  readonly injectedUs: number | undefined;
}

export interface Focus {
  readonly endUs: number;
  /** Hosts, and objects as `KIND/NAME`, in lowercase. */
  readonly places: ReadonlySet<string>;
  /** The subject's etcd key. Without its creation, there would be nothing to ask about. */
  readonly key: string | undefined;
}

interface Part {
  readonly changes: readonly NotedChange[];
  readonly program?: Suspect['program'];
}

/** Oldest first. */
export function listSuspects(world: World, inputs: Inputs, focus: Focus): Suspect[] {
  const { injectedUs = Infinity } = inputs;
  const changes = listChanges(world).filter(
    ({ origin: { atUs, by } }) =>
      atUs <= focus.endUs && (by === 'reader' || (by === 'setup' && atUs >= injectedUs)),
  );
  return [...groupBy(changes, ({ origin }) => origin.input)]
    .flatMap(([input, own]) =>
      input === undefined || inputs.isInteractive(input) ? { changes: own } : splitLine(own),
    )
    .filter(
      (part) => !focus.key || part.changes.every(({ createdKey }) => createdKey !== focus.key),
    )
    .sort((a, b) => a.changes[0]!.origin.number - b.changes[0]!.origin.number)
    .map((part) => toSuspect(world, part, inputs, focus));
}

/** Whether this is the change that a cause names. */
export function isNamedBy({ input, timesUs }: Suspect, cause: WhyCause): boolean {
  return input === cause.input && timesUs.includes(cause.atUs);
}

/** Each program of a line is a suspect. What the shell itself did goes only with the whole line. */
function splitLine(changes: readonly NotedChange[]): Part[] {
  const actorOf = ({ origin }: NotedChange) => origin.kubeadm ?? origin.argv;
  const isByShell = (change: NotedChange): boolean => isShellRun(actorOf(change) ?? ['sh']);
  // A redirection empties a file, and the program then writes it.
  const redirected = new Set(changes.filter(isByShell).map(({ target }) => target));
  const groups = groupBy(changes, (change) =>
    isByShell(change) || (change.target && redirected.has(change.target))
      ? undefined
      : JSON.stringify([change.origin.host, actorOf(change)]),
  );
  return [...groups].map(([actor, own]) => {
    if (actor === undefined) return { changes };
    const runs = new Set(own.map(actorOf)).size;
    return { changes: own, program: { host: own[0]!.origin.host!, argv: actorOf(own[0]!)!, runs } };
  });
}

function toSuspect(world: World, part: Part, inputs: Inputs, { places }: Focus): Suspect {
  const { changes, program } = part;
  const major = changes.filter(({ isMinor }) => !isMinor);
  const named = major.length > 0 ? major : changes;
  const { atUs, input } = changes[0]!.origin;
  const kinds = new Set(named.map(({ kind }) => kind));
  const scopes = [...new Set(named.flatMap((change) => change.scopes))];
  const targets = named.map(({ target = '' }) => target.toLowerCase());
  return {
    ...(input !== undefined && { input }),
    ...(program && { program }),
    beforeUs: input === undefined ? 0 : Math.max(inputs.timeOf(input), atUs - LEAD_US),
    timesUs: [...new Set(changes.map(({ origin }) => origin.atUs))],
    cause: describeCause(world, { origin: named[0]!.origin, did: describeChanges(named) }),
    kind: kinds.has('other') ? 'other' : kinds.has('edit') ? 'edit' : 'restart',
    scopes,
    isRelated: [...scopes, ...targets].some((place) => places.has(place)),
    isMinor: major.length === 0,
  };
}

function describeChanges(changes: readonly NotedChange[]): string {
  // A move is also noted as the creation of its destination.
  const deeds = [...groupBy(changes, ({ origin }) => origin.argv).values()].map(
    (own) => (own.find(({ kind }) => kind === 'other') ?? own[0]!).did,
  );
  const distinct = [...new Set(deeds)];
  const rest = distinct.length > CHANGES_NAMED_MAX ? ['made other changes'] : [];
  return formatList([...distinct.slice(0, CHANGES_NAMED_MAX), ...rest]);
}

function groupBy<T, Key>(items: readonly T[], keyOf: (item: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(item);
  }
  return groups;
}
