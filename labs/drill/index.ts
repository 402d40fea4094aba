/**
 * Simulates one failure of a design, for `/designer/` and `quorate drill`.
 *
 * Each failure gets a new cluster, which is the one that the design's Markdown lab starts with. The
 * reader's workloads are created, a client starts to read and write, and the failure is caused with
 * the commands that would cause it in that lab. The cluster then runs until it has recovered, or
 * clearly won't. placement/ then asks what the scheduler's other choices would have lost.
 *
 * manifests/ reduces a team's manifests to those workloads, and command/ is `quorate drill`. The
 * designs and their reports are in ../designer/. A drill needs no session, but it uses the host's
 * loaders and API client, and the page runs it in ../host/worker/drill-worker.ts.
 *
 * Left out: repairs, failures of one process or disk, and more than two failures at once.
 */
import type { HostTask } from '../cluster/kernel/index.ts';
import { failuresOf } from '../designer/failures.ts';
import type { FailureResult } from '../designer/results.ts';
import type { Profile } from '../topology/profiles/profiles.ts';
import { ApiClient } from '../host/probe/api-client.ts';
import type { FailureRequest } from '../host/protocol/drill.ts';
import { watchApi } from './api-impact.ts';
import { causeFailure } from './cause-failure.ts';
import { readDamage } from './damage.ts';
import { DrillCluster } from './drill-cluster.ts';
import { API_UNINVOLVED, explainApi } from './explain-api.ts';
import { explainWorst } from './explain-workload.ts';
import { explorePlacements, readModel } from './placement/index.ts';
import { WorkloadWatch } from './workload-watch.ts';

/** @param profile the one for the design's number of load balancers */
export function* runFailure(request: FailureRequest, profile: Profile): HostTask<FailureResult> {
  const { design, failure, workloads } = request;
  const lab = yield* DrillCluster.start(design, workloads, profile);
  const watch = yield* WorkloadWatch.start(lab, workloads);
  const { baseline } = watch;
  const isFirst = failure.id === failuresOf(design, workloads)[0]!.id;
  const model = isFirst && baseline.judged.length > 0 && readModel(lab, workloads!, baseline);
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
  const damage = readDamage(lab);
  const impacts = watch.impacts(isApiDown);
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
    damage,
    workloads: impacts,
    blockedDrains,
    commands,
    baseline,
    ...(model && { exploration: explorePlacements(model, workloads!) }),
  };
}
