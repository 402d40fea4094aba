/** A recorded value that falls outside the simulated range, with the reason. */
export interface Miss {
  readonly row: string;
  /** The name of a measure, or a kind of error such as `fails: EOF`. */
  readonly what: string;
  readonly why: string;
}

const TWO_CORES =
  'the recorded servers started together on 2 cores, where each extra one adds 0.6 s';
const RACE =
  'random: the dead server gets either a write or a get, and their sum matches the outage';

const IN_FLIGHT =
  'random: a request was in flight when the server died, as in one simulated run in thirty';

/**
 * Some misses are expected. One recorded value in ten falls outside p5 to p95 by chance, and each
 * scenario has only one to three recordings. The recordings were also made on a single two-core
 * machine, whereas the simulation has separate machines and doesn't model CPU time.
 */
export const misses: readonly Miss[] = [
  {
    row: 'stacked: etcd follower',
    what: 'apiservers ready again, s',
    why: "jitter in the client's back-off, which finds the member again 43 ± 3 s after its loss",
  },
  {
    row: 'stacked: etcd leader',
    what: 'apiservers ready again, s',
    why: "jitter in the client's back-off; 0.02 s beyond p95 and the clock's share",
  },
  { row: 'stacked: etcd leader', what: 'successful gets, %', why: RACE },
  {
    row: 'stacked: etcd quorum lost',
    what: 'disruption ends, s',
    why: 'the second recording ran for half a second longer than the drills',
  },
  { row: 'external: an apiserver and a member', what: 'successful writes, %', why: RACE },
  {
    row: 'external: etcd quorum lost',
    what: 'slowest failure, s',
    why: "the recorder's 15 s timeout fired late, with eighty of its threads waiting",
  },
  { row: 'external: 1 apiserver, redispatch', what: 'successful gets, %', why: IN_FLIGHT },
  { row: 'external: 1 apiserver, redispatch', what: 'disruption ends, s', why: IN_FLIGHT },
  { row: 'external: 1 apiserver, redispatch', what: 'fails: EOF', why: IN_FLIGHT },
  { row: 'both: 1 apiserver', what: 'successful writes, %', why: RACE },
  { row: 'both: 2 apiservers', what: 'apiservers ready again, s', why: TWO_CORES },
  { row: 'both: apiserver SIGTERM', what: 'successful gets, %', why: RACE },
  { row: 'both: apiserver SIGTERM', what: 'successful lists, %', why: RACE },
  { row: 'both: apiserver SIGTERM', what: 'successful writes, %', why: RACE },
  {
    row: 'both: apiserver SIGTERM',
    what: 'disruption ends, s',
    why: 'it depends on where the third failed check falls: 6 s after the loss at the latest',
  },
  {
    row: 'both: apiserver SIGTERM',
    what: 'apiservers ready again, s',
    why: 'it was never restarted in the stacked recording',
  },
  { row: 'both: all apiservers', what: 'apiservers ready again, s', why: TWO_CORES },
  {
    row: 'both: all apiservers',
    what: 'balancer serves again, s',
    why: 'follows from when they are ready: after two good checks, two seconds apart',
  },
  { row: 'both: 2 nodes', what: 'apiservers ready again, s', why: TWO_CORES },
];

export function reasonFor(row: string, what: string): string | undefined {
  return misses.find((miss) => miss.row === row && miss.what === what)?.why;
}
