import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { sampled } from '../../sampling.ts';
import { compare, compareKinds } from './comparison.ts';
import { drill } from './drill.ts';
import { measures, summarize, type SummariesByProbe } from './measures.ts';
import { reasonFor } from './misses.ts';
import { recordingsOf, type Recording } from './recorded.ts';
import { findRows, type Row } from './rows.ts';

/** What must hold for any seed in one failure scenario (a `Row`). Times are in seconds. */
export interface DrillFacts {
  /**
   * Errors of requests through the load balancer: `may` are allowed, `must` occur in every drill.
   */
  readonly fails: { readonly may: readonly string[]; readonly must: readonly string[] };
  /** How long the slowest failed request takes, to within `LATENESS_S`. */
  readonly slowestFailureS?: number;
  /** Whether reads and writes work before the repair. */
  readonly worksAfterwards: boolean;
  /**
   * How long after the repair a request may still fail. One drill in 100 may exceed this: an API
   * server has several etcd clients with separate backoffs, and the one used for health checks may
   * reconnect long before the one that serves requests.
   */
  readonly servesAgainWithinS: number;
}

/** A few seeds check the invariants. Comparing distributions takes this many. */
const DISTRIBUTION_SEEDS = 200;
const comparedRows = sampled(findRows(undefined), { deep: 1 });
/** A cluster counts as working if no request fails in this period before the repair. */
const QUIET_S = 5;
/** The most that the probes' own delay adds to a failed request's duration. */
const LATENESS_S = 0.03;

export function testDrillRow(name: string, facts: DrillFacts): void {
  const row = findRows(name)[0]!;
  const recordings = recordingsOf(row);
  const isCompared = comparedRows.includes(row);
  const seeds = isCompared ? DISTRIBUTION_SEEDS : 2;
  test(`the drill "${row.name}" behaves as recorded, over ${seeds} seeds`, () => {
    const drills = drillAll(row, recordings[0]!.windowUs, seeds);
    for (const summaries of drills) checkFacts(summaries, facts, recordings);
    const late = drills.filter((one) => servesAgainAfterS(one) > facts.servesAgainWithinS);
    expect(late.length).toBeLessThanOrEqual(Math.floor(seeds / 100));
    if (isCompared) expect(unexplained(row, recordings, drills)).toEqual([]);
  });
}

function drillAll(row: Row, windowUs: number, seeds: number): SummariesByProbe[] {
  return Array.from({ length: seeds }, (_, at) => summarize(drill(row, windowUs, `${at + 1}`)));
}

function checkFacts(
  summaries: SummariesByProbe,
  facts: DrillFacts,
  recordings: readonly Recording[],
): void {
  const measure = (name: string, of = summaries) => measureOf(name, of);
  const { windowUs, summaries: recorded } = recordings[0]!;
  const kinds = [...summaries].filter(([name]) => name.startsWith('lb.'));
  const failures = new Set(kinds.flatMap(([, probe]) => [...probe.kinds]));
  expect([...facts.fails.may, ...facts.fails.must]).toEqual(expect.arrayContaining([...failures]));
  expect([...failures]).toEqual(expect.arrayContaining([...facts.fails.must]));
  const slowest = measure('slowest failure');
  if (facts.slowestFailureS !== undefined) {
    expect(slowest).toBeGreaterThanOrEqual(facts.slowestFailureS);
    expect(slowest).toBeLessThan(facts.slowestFailureS + LATENESS_S);
  }
  expect(measure('apiservers ready')).toBe(measure('apiservers ready', recorded));
  const isQuiet = (measure('disruption ends') ?? 0) < windowUs / SECOND - QUIET_S;
  expect(isQuiet).toBe(facts.worksAfterwards);
}

function servesAgainAfterS(summaries: SummariesByProbe): number {
  return measureOf('balancer serves again', summaries) ?? 0;
}

function measureOf(name: string, summaries: SummariesByProbe): number | undefined {
  return measures.find((known) => known.name.startsWith(name))!.of(summaries);
}

/** Lists the measures where simulation and recording disagree with no explanation in misses.ts. */
function unexplained(
  row: Row,
  recordings: readonly Recording[],
  drills: readonly SummariesByProbe[],
): string[] {
  const missed = compare(recordings, drills)
    .filter(({ recorded }) => !recorded.every(({ isHit }) => isHit))
    .map(({ measure }) => measure);
  const wrong = compareKinds(recordings, drills)
    .filter(({ isHit }) => !isHit)
    .map(({ what }) => what);
  return [...missed, ...wrong].filter((what) => reasonFor(row.name, what) === undefined);
}
