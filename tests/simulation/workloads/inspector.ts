import {
  deploymentKind,
  isBudgetOf,
  podDisruptionBudgetKind,
} from '../../../labs/cluster/api/index.ts';
import { runConcurrently } from '../../../labs/cluster/client/pod-control/index.ts';
import { RestError } from '../../../labs/cluster/client/rest/rest.ts';
import {
  MILLISECOND,
  SECOND,
  sleep,
  type Process,
  type Program,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import type { Finding } from '../kubernetes/checkers/checker.ts';
import { makeBudget, makeDeployment, ServerClient } from './workloads.ts';
import { findFault, readSnapshot, type ClusterSnapshot } from './convergence.ts';

export interface Report {
  /** The problem found by the latest check. */
  fault: Finding | undefined;
  isDone: boolean;
}

const PAUSE_US = SECOND;
const REPLICAS = 4;
/**
 * Evictions within this time count as simultaneous. It's too short for a replacement pod to become
 * ready and allow another eviction.
 */
const AT_ONCE_US = 500 * MILLISECOND;

/**
 * Runs after the faults have ended. Waits for the cluster to converge, then tries to evict all pods
 * of each PodDisruptionBudget at once, across all API servers, and counts the successes.
 */
export function inspectorProgram(servers: readonly string[], report: Report): Program {
  return function* (process) {
    yield* createBudgetedDeployment(process);
    const snapshot = yield* awaitConvergence(process, report);
    report.fault = yield* evictAll(process, servers, snapshot);
    report.isDone = true;
    return 0;
  };
}

/** Creates a Deployment with a PodDisruptionBudget, so that every run has at least one. */
function* createBudgetedDeployment(process: Process): Task<void> {
  const server = new ServerClient(process, 'lb', 'inspector');
  yield* server.of(deploymentKind).create(makeDeployment('last', REPLICAS));
  yield* server.of(podDisruptionBudgetKind).create(makeBudget('last', 2));
  server.client.close();
}

function* awaitConvergence(process: Process, report: Report): Task<ClusterSnapshot> {
  for (;;) {
    const server = new ServerClient(process, 'lb', 'inspector');
    const snapshot = yield* readSnapshot(server);
    server.client.close();
    if (typeof snapshot === 'string')
      report.fault = { rule: 'the cluster serves requests again', what: snapshot };
    else {
      report.fault = findFault(snapshot);
      if (report.fault === undefined) return snapshot;
    }
    yield* sleep(PAUSE_US);
  }
}

function* evictAll(
  process: Process,
  servers: readonly string[],
  { budgets, pods }: ClusterSnapshot,
): Task<Finding | undefined> {
  for (const budget of budgets) {
    const guarded = pods.filter((pod) => isBudgetOf(budget, pod));
    const askedUs = process.nowUs;
    const asking = guarded.map(function* ({ metadata }, at): Task<number | undefined> {
      const server = new ServerClient(process, servers[at % servers.length]!, 'inspector');
      const path = `/api/v1/namespaces/default/pods/${metadata.name}/eviction`;
      const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: metadata.name } };
      const answer = yield* server.client.request('POST', path, { body });
      server.client.close();
      const isGranted = !(answer instanceof RestError) && answer.status < 300;
      return isGranted ? process.nowUs - askedUs : undefined;
    });
    const granted = (yield* runConcurrently(process, asking)).filter((us) => us !== undefined);
    const atOnce = granted.filter((us) => us <= AT_ONCE_US).length;
    const { disruptionsAllowed = 0 } = budget.status ?? {};
    // A slow API server may allow another eviction, because the first pod was replaced by then.
    if (atOnce <= disruptionsAllowed && granted.length >= disruptionsAllowed) continue;
    const went = `${atOnce} went at once, ${granted.length} in all`;
    const what = `${budget.metadata.name} allowed ${disruptionsAllowed}, and ${went}`;
    return { rule: 'disruption budgets are respected', what };
  }
  return undefined;
}
