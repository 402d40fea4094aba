/* What a cluster that's still being built lacks. */
import type { Scene } from '../../scene-shape.ts';
import { componentsOf, findLeader } from '../components.ts';
import { quorumOf } from '../quorum.ts';
import type { Problem } from './problem-shape.ts';

export function* findSetupGaps(scene: Scene): Generator<Problem> {
  const components = componentsOf(scene);
  const impact = 'harmful';

  const joining = scene.machines.find(({ isJoining }) => isJoining);
  if (joining) yield { kind: 'joining', impact, host: joining.name };

  const kubelet = components.find(({ problem }) => problem === 'no CNI yet');
  if (kubelet) yield { kind: 'no-pod-network', impact, host: kubelet.host };

  if (quorumOf(scene).members === 0 && components.some(({ status }) => status === 'absent')) {
    yield { kind: 'empty-hosts', impact };
  }

  const servers = components.filter(({ name }) => name === 'kube-apiserver');
  const hasNoServer = servers.length > 0 && servers.every(({ status }) => status === 'absent');
  if (hasNoServer && findLeader(scene, 'etcd')) yield { kind: 'no-control-plane', impact };
}
