// Drills with made-up results, for testing what is derived from them without a simulation.
import { DEFAULT_DESIGN, spread, type Design } from '../../labs/designer/design.ts';
import { failuresOf } from '../../labs/designer/failures.ts';
import type {
  ApiImpact,
  Drill,
  FailureResult,
  WorkloadImpact,
} from '../../labs/designer/results.ts';
import type { Workloads } from '../../labs/designer/workloads.ts';

export const ok: ApiImpact = { verdict: 'ok', seconds: 0 };
export const interrupted: ApiImpact = { verdict: 'interrupted', seconds: 12 };
export const down: ApiImpact = { verdict: 'down', seconds: 0 };
const web = { kind: 'Deployment', namespace: 'shop', name: 'web' };
export const zoned = spread({ ...DEFAULT_DESIGN, loadBalancers: 2, workers: 3 }, 3);
export const manifests: Workloads = {
  objects: [],
  names: [web],
  needsStorage: false,
  mayUseControlPlane: false,
  unjudged: [],
  warnings: [],
};
export const block = {
  node: 'worker-1',
  budget: 'shop/web',
  why: 'It allows no eviction.',
  advice: 'Relax it.',
};

export function hit(effect: WorkloadImpact['effect'], seconds?: number): WorkloadImpact {
  return { workload: web, effect, why: 'A replica was lost.', ...(seconds && { seconds }) };
}

export const NO_DAMAGE: FailureResult['damage'] = {
  components: [],
  etcd: { members: 3, available: 3, needed: 2 },
  rotations: [],
};

/** A finished drill in which nothing happened, apart from `changes`, by failure id. */
export function makeDrill(
  design: Design,
  workloads?: Workloads,
  changes: Record<string, Partial<FailureResult>> = {},
): Drill {
  const judged = workloads ? [{ workload: web, desired: 2, nodes: ['worker-1', 'worker-2'] }] : [];
  const results = failuresOf(design, workloads).map((failure): FailureResult => ({
    failure,
    lost: 'host' in failure ? [failure.host!] : [],
    reads: ok,
    writes: ok,
    why: 'etcd kept its quorum.',
    damage: NO_DAMAGE,
    workloads: [],
    blockedDrains: [],
    commands: [],
    baseline: { judged, unjudged: [] },
    ...changes[failure.id],
  }));
  return { design, results, ...(workloads && { workloads }) };
}
