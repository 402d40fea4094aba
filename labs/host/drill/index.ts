/**
 * Simulates one failure of a design, for `/designer/` and `quorate drill`.
 *
 * Each failure gets a new cluster, which is the one that the design's Markdown lab starts with. The
 * reader's workloads are created, a client starts to read and write, and the failure is caused with
 * the commands that would cause it in that lab. The cluster then runs until it has recovered, or
 * clearly won't. No verdict is calculated from the design: all come from what was observed.
 *
 * Left out: repairs, failures of one process or disk, and more than two failures at once.
 */
import type { HostTask } from '../../cluster/kernel/index.ts';
import { levelOf } from '../../designer/findings.ts';
import type { FailureResult, WorkloadImpact } from '../../designer/results.ts';
import { formatWorkload } from '../../designer/workloads.ts';
import type { Profile } from '../../topology/profiles/profiles.ts';
import { ApiClient } from '../probe/api-client.ts';
import type { FailureRequest } from '../protocol/drill.ts';
import { watchApi } from './api-impact.ts';
import { causeFailure } from './cause-failure.ts';
import { DrillCluster } from './drill-cluster.ts';
import { API_UNINVOLVED, explainApi } from './explain-api.ts';
import { explainWorst } from './explain-workload.ts';
import { WorkloadWatch } from './workload-watch.ts';

/** @param profile the one for the design's number of load balancers */
export function* runFailure(request: FailureRequest, profile: Profile): HostTask<FailureResult> {
  const { design, failure, workloads } = request;
  const lab = yield* DrillCluster.start(design, workloads, profile);
  const watch = yield* WorkloadWatch.start(lab, workloads);
  const client = yield* ApiClient.prepare(lab.cluster);
  const { blockedDrains, lost, commands, before, startUs } = yield* causeFailure(
    lab,
    failure,
    watch,
    client,
  );
  const { reads, writes } = yield* watchApi(lab, client, startUs);
  const apiWhy = explainApi({ design, failure, lost, before, after: lab.readState(), writes });
  // Nothing is replaced without the API, so there's no point in waiting for it.
  const isApiDown = writes.verdict === 'down';
  if (!isApiDown) yield* watch.awaitRecovery();
  const { baseline } = watch;
  // An outage shows a real risk, but the replicas that a lucky placement kept prove nothing.
  const isLuck = ({ effect, hasNoRoom, workload }: WorkloadImpact): boolean =>
    levelOf(failure) === 'zone' &&
    effect === 'degraded' &&
    !hasNoRoom &&
    baseline.unjudged.some(({ only, what }) => only && what === formatWorkload(workload));
  const impacts = watch.impacts(isApiDown).filter((impact) => !isLuck(impact));
  const worst = explainWorst(impacts, blockedDrains);
  // A few lost replicas are worth a sentence only if there's nothing to say about the API.
  const isSerious = impacts.some(({ effect }) => effect !== 'degraded');
  const why =
    apiWhy === API_UNINVOLVED ? (worst ?? apiWhy) : isSerious ? `${apiWhy} ${worst}` : apiWhy;
  return {
    failure,
    lost,
    reads,
    writes,
    why,
    workloads: impacts,
    blockedDrains,
    commands,
    baseline,
  };
}
