// The kinds of case that `npm run test:deep` samples. They divide a fixed time between them, so a
// new kind shrinks the others' samples and the run gets no longer.

/** Processor time for all samples. On two cores, a run must end within 45 minutes. */
const DEEP_TOTAL_SECONDS = 2_400;

interface Kind {
  /** The processor time of an average case. If it's too low, the run takes longer. */
  readonly secondsEach: number;
  /** Its part of the total, relative to the other kinds. */
  readonly share: number;
  /** For a test that needs this many cases to conclude anything. */
  readonly minimum?: number;
}

export const deepKinds = {
  'incident causes': { secondsEach: 11, share: 20 },
  'saved labs': { secondsEach: 15, share: 14 },
  'saved labs without their flag': { secondsEach: 2, share: 2 },
  'lessons in any state': { secondsEach: 32, share: 14 },
  'lessons with a fast or slow reader': { secondsEach: 20, share: 8 },
  'lessons with another latency': { secondsEach: 6, share: 2 },
  'lessons’ setup modules': { secondsEach: 2, share: 0.5 },
  'answers derived from tasks': { secondsEach: 12, share: 6 },
  'cases for tasks': { secondsEach: 3, share: 6 },
  rehearsals: { secondsEach: 5, share: 3 },
  diagnoses: { secondsEach: 5, share: 4 },
  'causes among decoys': { secondsEach: 2, share: 3 },
  'incident commands': { secondsEach: 2, share: 0.5 },
  'designer verdicts': { secondsEach: 1, share: 3 },
  'real placements': { secondsEach: 2, share: 2 },
  'failover distributions': { secondsEach: 20, share: 2 },
  'strips and real requests': { secondsEach: 2, share: 5, minimum: 50 },
  'etcd elections': { secondsEach: 0.025, share: 1 },
  'etcd simulations': { secondsEach: 0.22, share: 3 },
  'control plane simulations': { secondsEach: 3.4, share: 7, minimum: 50 },
  'workload simulations': { secondsEach: 2, share: 3 },
  'long outages': { secondsEach: 11, share: 1 },
  'API floods': { secondsEach: 4, share: 0.5 },
  'malformed API requests': { secondsEach: 0.006, share: 1 },
  'corrupted manifests': { secondsEach: 0.006, share: 0.5 },
  'YAML documents': { secondsEach: 0.0003, share: 0.5 },
  'YAML mutations': { secondsEach: 0.002, share: 0.5 },
  'rounds of the shell fuzzers': { secondsEach: 2, share: 1 },
  'record formats': { secondsEach: 0.005, share: 0.5 },
  'regular expressions': { secondsEach: 0.004, share: 0.5 },
  'Markdown files': { secondsEach: 0.012, share: 1 },
  'impatient readers': { secondsEach: 0.2, share: 3 },
  'Undo with etcd': { secondsEach: 6, share: 1.5 },
  'Undo with Kubernetes': { secondsEach: 20, share: 2 },
  'pages in a browser': { secondsEach: 5, share: 4 },
  'replays in a browser': { secondsEach: 12, share: 2 },
} as const satisfies Record<string, Kind>;

export type DeepKind = keyof typeof deepKinds;

/** How many cases of a kind fit into its share. */
export function casesThatFit(kind: Kind, all: readonly Kind[] = Object.values(deepKinds)): number {
  const shares = all.reduce((sum, { share }) => sum + share, 0);
  const seconds = (DEEP_TOTAL_SECONDS * kind.share) / shares;
  return Math.max(kind.minimum ?? 1, Math.floor(seconds / kind.secondsEach));
}
