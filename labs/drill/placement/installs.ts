/* Installs the workloads many times, varying what a real install leaves to chance. */
import { Random } from '../../cluster/kernel/index.ts';
import { hostsOf } from '../../designer/design.ts';
import type { Model, Replica } from './model.ts';
import { Placement, type TieBreaker } from './placement.ts';

/** Cached images and add-ons' pods shift a real node's score by a few points. */
const TIE_MARGIN = 5;

export interface Install {
  readonly placement: Placement;
  /** For the replacements of lost pods. */
  readonly ties: TieBreaker;
  readonly random: Random;
}

/** The seed is fixed, so that the same manifests always get the same report. */
export function* generateInstalls(model: Model, count: number): Generator<Install> {
  for (let at = 0; at < count; at++) {
    const random = new Random(`install/${at}`);
    const ties = makeTieBreaker(model, at, random);
    const placement = new Placement(model);
    placement.schedule(orderArrivals(model, at, random), ties);
    yield { placement, ties, random };
  }
}

export function simulatedInstall(model: Model): Install {
  const random = new Random('simulated');
  const placement = new Placement(model);
  placement.bindAsSimulated(model.groups);
  return { placement, ties: makeTieBreaker(model, 0, random), random };
}

export function shuffle<T>(items: readonly T[], random: Random): T[] {
  return items
    .map((item) => ({ item, rank: random.uint32() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}

/** One workload after another, or all at once with their pods interleaved. */
function orderArrivals({ groups }: Model, at: number, random: Random): Replica[] {
  const movable = groups.filter(({ isFixed }) => !isFixed);
  const inTurn = shuffle(movable, random).flatMap(({ replicas }) => replicas);
  return at % 3 === 0 ? inTurn : shuffle(inTurn, random);
}

/** Random choices alone would rarely find a placement that takes several unlucky ties in a row. */
function makeTieBreaker({ design }: Model, at: number, random: Random): TieBreaker {
  const hosts = hostsOf(design);
  const zoneOf = new Map(hosts.map(({ name, zone }) => [name, zone]));
  const zones = shuffle([...new Set(zoneOf.values())], random);
  const closeness = (node: string, siblings: readonly string[]): number =>
    siblings.reduce(
      (sum, other) => sum + Number(other === node) + Number(zoneOf.get(other) === zoneOf.get(node)),
      0,
    );
  const rankings: (typeof closeness)[] = [
    closeness,
    () => 0,
    (node) => zones.indexOf(zoneOf.get(node)),
    closeness,
    (node, siblings) => -closeness(node, siblings),
  ];
  const rank = rankings[at % rankings.length]!;
  return {
    margin: at % 2 === 0 ? 0 : TIE_MARGIN,
    choose(tied, siblings) {
      const ranks = tied.map((node) => rank(node, siblings));
      const highest = Math.max(...ranks);
      return random.pick(tied.filter((_, index) => ranks[index] === highest));
    },
  };
}
