import type { NodeState, Scene, MachineSnapshot } from '../../../../labs/host/protocol/protocol.ts';
import {
  componentsOf,
  findHost,
  linksBetween,
} from '../../../../labs/observers/account/components.ts';
import { onHost } from '../actions/action.ts';
import {
  diskActions,
  nodeActions,
  powerAction,
  rebootAction,
  zoneActions,
} from '../actions/host-actions.ts';
import { partitionActions } from '../actions/network-actions.ts';
import { componentDetails } from './component.ts';
import {
  badValue,
  componentLink,
  eventFeed,
  fact,
  hostLink,
  type Details,
  type Fact,
  type FactValue,
} from './details.ts';
import { HOST_SUMMARIES } from './summary-table.ts';

const EMPTY_SUMMARY = 'This host isn’t part of a cluster. `kubeadm init` or `join` sets it up.';
const MEBIBYTE = 1_024 * 1_024;
/** The fsync latency at which the inspector points out a slow disk. A healthy one is far faster. */
const NOTABLE_SYNC_MS = 10;

export function hostDetails(scene: Scene, host: string): Details | undefined {
  const machine = findHost(scene, host);
  if (!machine) return undefined;
  const { isOn, role, zone } = machine;
  const node = scene.cluster?.nodes.find(({ name }) => name === host);
  const components = componentsOf(scene).filter((component) => component.host === host);
  // A load balancer or etcd host exists for one service, so it shows that service's details too.
  const name = role === 'etcd' ? 'etcd' : 'haproxy';
  const isNode = role === 'worker' || role === 'control-plane';
  const service = isNode ? undefined : componentDetails(scene, { host, name });
  return {
    status: service?.status ?? hostStatus(machine, node),
    summary: machine.isEmpty ? EMPTY_SUMMARY : HOST_SUMMARIES[role],
    facts: [
      fact('In the API', scene.cluster && isNode && apiMismatch(scene, machine, node)),
      ...faultFacts(scene, machine),
      ...(service?.facts.filter(({ label }) => label !== 'Host') ?? []),
      fact('Components', ...components.map((one) => componentLink(scene, one))),
      fact('Versions', ...components.map(({ name, version }) => version && `${name} ${version}`)),
      ...(node ? nodeFacts(scene, node) : []),
      fact(
        'IP address',
        machine.address,
        ...(machine.heldAddresses ?? []).map((text) => ({ text, note: 'virtual' })),
      ),
      fact('Zone', zone && { text: zone, target: { type: 'zone', name: zone } }),
    ],
    command: node ? `kubectl describe node ${host}` : (service?.command ?? onHost(host, 'ip addr')),
    logs: service?.logs ?? {
      source: { type: 'journal', host },
      command: onHost(host, 'journalctl -n 20'),
    },
    events: node && eventFeed('Node', host),
    actions: [
      ...(service?.actions ?? [powerAction(machine)]),
      ...(isOn ? [rebootAction(machine)] : []),
      ...(node ? nodeActions(node) : []),
      ...(isOn ? diskActions(machine) : []),
      ...partitionActions(scene, host),
    ],
  };
}

export function zoneDetails(scene: Scene, zone: string): Details | undefined {
  const machines = scene.machines.filter((machine) => machine.zone === zone);
  if (machines.length === 0) return undefined;
  const up = machines.filter(({ isOn }) => isOn).length;
  const members = componentsOf(scene).filter(({ name }) => name === 'etcd');
  const inside = members.filter(({ host }) => findHost(scene, host)?.zone === zone);
  return {
    status: { text: `${up} of ${machines.length} hosts up`, isBad: up < machines.length },
    summary: 'A zone is a group of hosts that share power and networking, and can fail together.',
    facts: [
      fact(
        'Hosts',
        ...machines.map(({ name, isOn }) => ({
          ...hostLink(name),
          ...(!isOn && { note: 'powered off', isBad: true }),
        })),
      ),
      fact('etcd', `${inside.length} of ${members.length} members in this zone`),
    ],
    command: `kubectl get nodes -l topology.kubernetes.io/zone=${zone}`,
    actions: zoneActions(zone, machines),
  };
}

function hostStatus({ isEmpty, isOn }: MachineSnapshot, node: NodeState | undefined): FactValue {
  if (!isOn) return badValue('powered off');
  if (isEmpty) return { text: 'empty' };
  if (!node) return { text: 'powered on' };
  const text = `${node.isReady ? 'Ready' : 'NotReady'}${node.isCordoned ? ', cordoned' : ''}`;
  return { text, isBad: !node.isReady };
}

function apiMismatch(
  scene: Scene,
  { name: host, isEmpty, isOn }: MachineSnapshot,
  node: NodeState | undefined,
): FactValue | undefined {
  if (isEmpty) return node && badValue('its Node object remains until you delete it');
  if (!node) return badValue('no Node object');
  if (!isOn) return badValue(node.isReady ? 'still Ready, although the host is off' : 'NotReady');
  const kubelet = componentsOf(scene).find((one) => one.host === host && one.name === 'kubelet');
  if (!node.isReady || !kubelet || kubelet.status === 'running') return undefined;
  return badValue(`still Ready, although the kubelet is ${kubelet.status}`);
}

function faultFacts(scene: Scene, machine: MachineSnapshot): Fact[] {
  const { disk, closedPorts = [], hasLostPodNetwork } = machine;
  const links = scene.machines.map(({ name }) => {
    const faults = linksBetween(scene, machine.name, name);
    if (faults.some(({ state }) => state === 'cut')) return badValue(`partitioned from ${name}`);
    return faults[0] && badValue(`${faults[0].state} link to ${name}`);
  });
  return [
    fact(
      'Disk',
      disk?.isFull && badValue('full'),
      disk && disk.syncMs >= NOTABLE_SYNC_MS && badValue(`fsync takes ${disk.syncMs} ms`),
    ),
    fact(
      'Network',
      ...links,
      ...closedPorts.map((port) => badValue(`port ${port} blocked`)),
      hasLostPodNetwork && badValue('no CNI configuration'),
    ),
  ];
}

function nodeFacts(
  scene: Scene,
  { name, conditions, taints, cpu, memory, podCIDR }: NodeState,
): Fact[] {
  const pods = scene.cluster?.pods.filter(({ node }) => node === name) ?? [];
  const mebibytes = (bytes: number): string => `${Math.round(bytes / MEBIBYTE)}Mi`;
  return [
    fact('Conditions', ...conditions.map(badValue)),
    fact('Pods', { text: `${pods.length} on this node`, target: { type: 'pods', node: name } }),
    fact(
      'Requested',
      `CPU ${cpu.requested}m of ${cpu.allocatable}m`,
      `memory ${mebibytes(memory.requested)} of ${mebibytes(memory.allocatable)}`,
    ),
    fact('Taints', ...taints),
    fact('Pod CIDR', podCIDR),
  ];
}
