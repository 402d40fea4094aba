/* The failing requests that the strips show. */
import type { AppHealth } from '../../health/health-shape.ts';
import type { Scene } from '../../scene-shape.ts';
import { quorumOf } from '../quorum.ts';
import { isFailing } from '../verdict.ts';
import { appWorkload, replicasOf } from '../workloads.ts';
import type { Problem } from './problem-shape.ts';

/** @param faults All other problems, ranked. */
export function* findOutages(scene: Scene, faults: readonly Problem[]): Generator<Problem> {
  const { api, app, otherApps = [] } = scene.health ?? {};
  const etcd = quorumOf(scene);
  if (api && (api.isElecting || isFailing(api))) yield { kind: 'api', impact: 'outage', api };
  else if (etcd.members > 0 && !etcd.hasQuorum) yield { kind: 'quorum', impact: 'outage' };

  if (app?.isServed && isFailing(app)) {
    const cause = findCause(scene, app, faults);
    const { place, victims } = cause ?? {};
    yield { kind: 'app', impact: 'outage', app, cause, place, victims };
  } else if (app && isFailing(app)) {
    // Nothing routes requests to it, so none fails.
    yield { kind: 'app', impact: 'minor', app };
  }

  for (const other of otherApps.filter(isFailing)) {
    yield { kind: 'other-app', impact: 'minor', app: other };
  }
}

function findCause(scene: Scene, app: AppHealth, faults: readonly Problem[]): Problem | undefined {
  const workload = appWorkload(scene);
  const replicas = workload ? replicasOf(scene, workload) : [];
  // A fault that spared a replica doesn't explain why every request fails.
  if (app.level === 'down' && replicas.some((pod) => pod.isReady && pod.isRunning)) {
    return undefined;
  }
  return faults.find(({ victims }) => victims?.includes(app.name));
}
