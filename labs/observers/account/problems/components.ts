/* Components that aren't doing their job. Replicas in the same condition are one problem. */
import type { Scene } from '../../scene-shape.ts';
import type { ComponentName, ComponentState } from '../../state/state-shape.ts';
import { componentsOf, conditionOf, isCutOff } from '../components.ts';
import type { Problem } from './problem-shape.ts';

/** No other replica does their node's share of the work. A kubelet's loss is its node's problem. */
const WITHOUT_STANDBY: readonly ComponentName[] = ['kube-proxy', 'containerd'];

export function* findComponentProblems(scene: Scene): Generator<Problem> {
  const removed = componentsOf(scene)
    .filter(({ problem, status }) => problem === 'removed' && status !== 'off')
    .map(({ host }) => host);
  if (removed[0]) {
    const place = { host: removed[0], name: 'etcd' } as const;
    yield { kind: 'removed-member', impact: 'survived', hosts: removed, place };
  }

  // The rest of a removed member's node fails because of that.
  const components = componentsOf(scene).filter(({ host }) => !removed.includes(host));
  const broken = components.filter(isBroken);
  for (const component of broken) {
    const { host, name, status } = component;
    const condition = conditionOf(scene, component);
    const hosts = broken
      .filter((other) => other.name === name && conditionOf(scene, other) === condition)
      .map((other) => other.host);
    if (hosts[0] !== host) continue;

    const problem = { kind: 'component', name, hosts, status, condition } as const;
    const impact = WITHOUT_STANDBY.includes(name) ? 'harmful' : 'survived';
    if (status === 'starting') yield { ...problem, impact: 'survived' };
    else yield { ...problem, impact, place: { host, name } };
  }

  for (const component of components) {
    const { host, name, status } = component;
    if (name !== 'kube-proxy' || status !== 'running') continue;
    if (!isCutOff(scene.cluster, component)) continue;
    const problem = { kind: 'component', name, status, condition: 'no API' } as const;
    yield { ...problem, impact: 'survived', hosts: [host], place: { host, name } };
  }
}

/** One on a host without power is no problem of its own. */
function isBroken({ problem, status }: ComponentState): boolean {
  if (status === 'off') return false;
  return problem !== undefined || (status !== 'running' && status !== 'absent');
}
