/* States that only a changed rule leads to. Each is read from the scene, like any other fault. */
import type { Scene } from '../../scene-shape.ts';
import { componentsOf } from '../components.ts';
import { isEdited } from '../edited-rules.ts';
import { appsOf, hasReplicas, replicasOf } from '../workloads.ts';
import type { Problem } from './problem-shape.ts';

const ELECTIONS = [
  ['etcd', 'quorum'],
  ['kube-controller-manager', 'lease'],
  ['kube-scheduler', 'lease'],
] as const;

export function* findRuleDamage(scene: Scene): Generator<Problem> {
  const { pods = [], workloads = [] } = scene.cluster ?? {};
  const impact = 'harmful';

  for (const [name, rule] of ELECTIONS) {
    const hosts = isEdited(scene, rule) ? listLeaders(scene, name) : [];
    if (hosts.length > 1) yield { kind: 'rival-leaders', impact, name, hosts };
  }

  const rejected = pods.filter(({ status }) => status.startsWith('OutOf'));
  if (rejected.length > 0 && isEdited(scene, 'fit')) {
    yield { kind: 'rejected-pods', impact, pods: rejected, victims: appsOf(rejected) };
  }

  for (const workload of isEdited(scene, 'replicas') ? workloads.filter(hasReplicas) : []) {
    const { desired = 0, replicaSets } = workload;
    const replicas = replicasOf(scene, workload);
    // A rollout has a few extra pods on purpose, but no ReplicaSet has more than it asks for.
    const asked = replicaSets.reduce((sum, set) => sum + set.desired, 0);
    if (replicaSets.length > 0 && replicas.length > Math.max(asked, desired)) {
      yield { kind: 'surplus-pods', impact, workload, pods: replicas };
    }
  }
}

/** A member that's a cluster of its own leads that one. */
function listLeaders(scene: Scene, name: string): string[] {
  return componentsOf(scene)
    .filter((component) => component.name === name && component.role === 'leader')
    .filter(({ problem }) => problem !== 'other cluster')
    .map(({ host }) => host);
}
