import type { ClusterState, Scene } from '../../../labs/host/protocol/protocol.ts';
import { componentsOf, quorumOf, raftStateOf } from '../../diagram/scene/scene-queries.ts';
import { nameKey, qualifiedName, type Change } from './change.ts';
import { componentKey, describeDisk, describeExpiry, describeLink } from './host-changes.ts';
import { formatBarePods } from './bare-pods.ts';
import { formatList } from '../../ui/format-list.ts';

type CurrentFault = Pick<Change, 'subject' | 'text'>;

const fault = (subject: string, text: string): CurrentFault => ({ subject, text });

const FAILING_POD = /BackOff|Err|OOMKilled/;

/**
 * Describes the most serious current fault. Used when a lab opens, before any change is narrated.
 */
export function currentFault(scene: Scene): CurrentFault | undefined {
  const [first] = faults(scene);
  return first;
}

/** Outages come first, then their possible causes, then effects. */
function* faults(scene: Scene): Generator<CurrentFault> {
  const { available, hasQuorum, members } = quorumOf(scene);
  if (members > 0 && !hasQuorum)
    yield fault(
      'quorum',
      `etcd has no quorum: ${available} of ${members} members available, so writes fail.`,
    );
  if (scene.machines.some(({ name }) => raftStateOf(scene, name)?.hasNoSpace))
    yield fault('alarm', 'etcd has a NOSPACE alarm and rejects new data.');
  const expiry = describeExpiry(scene);
  if (expiry !== undefined) yield fault('certificates', expiry);
  const off = scene.machines.filter(({ isOn }) => !isOn).map(({ name }) => name);
  const list = formatList(off);
  if (off.length > 0)
    yield fault(
      `power/${list}`,
      `${list} ${off.length > 1 ? 'are' : 'is'} powered off.${formatBarePods(scene, off)}`,
    );
  const components = componentsOf(scene);
  for (const one of components)
    if (one.status === 'stopped' || one.status === 'frozen')
      yield fault(componentKey(one), `${componentKey(one)} is ${one.status}.`);
  for (const { from, to } of scene.links)
    yield fault(`link/${from}/${to}`, describeLink(scene, from, to));
  for (const { name, disk, closedPorts = [] } of scene.machines) {
    if (disk) yield fault(`disk/${name}`, `The disk on ${name} is ${describeDisk(disk)}.`);
    for (const port of closedPorts)
      yield fault(`port/${name}/${port}`, `A firewall rule on ${name} blocks port ${port}.`);
  }
  for (const one of components)
    if (one.status === 'crashing')
      yield fault(componentKey(one), `${componentKey(one)} keeps crashing.`);
  if (components.some(({ problem }) => problem === 'no CNI yet'))
    yield fault('', 'Nodes stay NotReady until a CNI plugin is installed.');
  if (scene.cluster) yield* objectFaults(scene.cluster);
  if (components.some(({ status }) => status === 'absent') && members === 0)
    yield fault('', 'The hosts are empty. The diagram fills in as components start.');
}

function* objectFaults({ nodes, pods }: ClusterState): Generator<CurrentFault> {
  for (const { name, isReady } of nodes)
    if (!isReady) yield fault(`node/${name}`, `Node ${name} is NotReady.`);
  for (const pod of pods) {
    if (FAILING_POD.test(pod.status))
      yield fault(`pod/${nameKey(pod)}`, `Pod ${qualifiedName(pod)} is failing: ${pod.status}.`);
    if (pod.rejections)
      yield fault(
        `pod/${nameKey(pod)}`,
        `Pod ${qualifiedName(pod)} is Pending: no node can take it.`,
      );
  }
}
