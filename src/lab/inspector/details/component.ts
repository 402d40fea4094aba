import type {
  ComponentState,
  ConnectionEnd,
  Scene,
} from '../../../../labs/host/protocol/protocol.ts';
import { findComponent, findHost } from '../../../../labs/observers/account/components.ts';
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import { findProcess } from '../../../diagram/scene/scene-queries.ts';
import { kubectl, onHost } from '../actions/action.ts';
import { componentActions, runModeOf } from '../actions/component-actions.ts';
import { powerAction } from '../actions/host-actions.ts';
import { componentLogs } from './component-logs.ts';
import { connectionFacts } from './connection.ts';
import { badValue, componentStatus, fact, hostLink, type Details, type Fact } from './details.ts';
import { kubectlDetails } from './kubectl.ts';
import { COMPONENT_SUMMARIES } from './summary-table.ts';

export function componentDetails(scene: Scene, end: ConnectionEnd): Details | undefined {
  const machine = findHost(scene, end.host);
  if (!machine) return undefined;
  if (end.name === 'kubectl') return kubectlDetails(scene, machine);
  const component = findComponent(scene, end);
  if (!component) return undefined;
  // Load balancers and external etcd members may have no host card, so offer the power action here.
  const offersPower = !machine.isOn || machine.role === 'balancer' || machine.role === 'etcd';
  return {
    status: componentStatus(scene, component),
    summary: COMPONENT_SUMMARIES[end.name],
    facts: [
      fact('Version', component.version),
      ...stateFacts(scene, component),
      ...connectionFacts(scene, end),
      fact('Host', { ...hostLink(end.host), note: runModeOf(scene, component) }),
    ],
    command: statusCommand(scene, component),
    logs: component.status === 'absent' ? undefined : componentLogs(scene, component),
    actions: [
      ...(offersPower ? [powerAction(machine)] : []),
      ...componentActions(scene, component),
    ],
  };
}

function stateFacts(scene: Scene, component: ComponentState): Fact[] {
  const process = findProcess(scene, component);
  if (component.status === 'absent') return [fact('Set up by', setUpBy(component))];
  if (!process || component.status === 'off') return [];
  const { etcd, apiserver, balancer, router, supervisor, isWanted } = process;
  const election = process.manager ?? process.scheduler;
  const quorum = component.name === 'etcd' ? quorumOf(scene) : undefined;
  const always = [
    fact(
      'Manifest',
      supervisor === 'kubelet' && !isWanted && badValue('missing from /etc/kubernetes/manifests'),
      supervisor === 'kubelet' &&
        isWanted &&
        component.status === 'stopped' &&
        badValue('present, but the kubelet isn’t running it: check the kubelet’s log'),
    ),
    fact(
      'Quorum',
      quorum && {
        text: `${quorum.available} of ${quorum.members} members available`,
        note: `${quorum.needed} needed`,
        isBad: !quorum.hasQuorum,
      },
    ),
  ];
  // Skip the component's internal state unless it's running, since a frozen process's is stale.
  if (component.status !== 'running') return always;
  const backends = (balancer?.servers ?? []).map(({ name, isUp }) => ({
    text: `${name} ${isUp ? 'UP' : 'DOWN'}`,
    isBad: !isUp,
  }));
  return [
    ...always,
    fact(
      'Raft',
      etcd &&
        `${component.role === 'learner' ? 'learner' : etcd.role}, ` +
          `term ${etcd.term}, commit index ${etcd.commitIndex}`,
    ),
    fact('Revision', etcd && String(etcd.revision)),
    fact('Alarm', etcd?.hasNoSpace && badValue('NOSPACE')),
    fact('Watches', apiserver && String(apiserver.watches)),
    fact(
      'Lease',
      election && (election.isLeader ? 'held by this instance' : 'waiting to acquire it'),
    ),
    fact('Backends', ...backends),
    fact('VRRP', router && `${router.state}, priority ${router.priority}`),
  ];
}

function setUpBy({ name }: ComponentState): string {
  return name === 'kube-proxy' ? 'its DaemonSet, once the node has joined' : 'kubeadm init or join';
}

function statusCommand(scene: Scene, component: ComponentState): string {
  const { host, name, status } = component;
  if (status === 'running') {
    // External etcd members set up by kubeadm's guide don't listen on 127.0.0.1.
    const { address, pods, role } = findHost(scene, host)!;
    const endpoint =
      role === 'etcd' && pods.length > 0 ? ` --endpoints=https://${address}:2379` : '';
    if (name === 'etcd') return onHost(host, `etcdctl endpoint status -w table${endpoint}`);
    if (name === 'kube-apiserver') return `curl -k 'https://${host}:6443/readyz?verbose'`;
    if (name === 'haproxy') return `curl -sS 'http://${host}:8404/stats;csv' | cut -d, -f1,2,18`;
    if (name === 'kube-scheduler' || name === 'kube-controller-manager')
      return kubectl(`get lease ${name}`, 'kube-system');
  }
  const isService = runModeOf(scene, component) === 'systemd service';
  return onHost(host, isService ? `systemctl status ${name}` : `crictl ps -a --name ${name}`);
}
