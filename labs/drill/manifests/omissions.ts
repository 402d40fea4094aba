/* Finds what decides a workload's placement in the manifests, but is lost when they're reduced. */
import type { PodSpec } from '../../cluster/api/index.ts';
import { valueOf } from '../../cluster/api/quota/index.ts';
import { formatWorkload, type WorkloadName } from '../../designer/workloads.ts';
import { sumRequests } from './admission.ts';
import { printable } from './documents.ts';
import { explainFields } from './fields.ts';
import { nameOf, WORKLOAD_KINDS, type Entry, type Inventory } from './inventory.ts';
import { explainMixedNamespaces } from './mixed-namespaces.ts';
import { rulesOf } from './pod-rules.ts';
import { explainStorage } from './storage-omissions.ts';

const HAS_NODES =
  'The manifests include Nodes, whose labels, taints and sizes the drill ignores. To test a new ' +
  'placement, leave out the Nodes, Pods and bound volumes.';
const SET_ASIDE = 'It may change other workloads, which were simulated without its changes.';
/** Admission plugins that are off by default read these, so their effect is unknown. */
const NAMESPACE_RULE = /\/(?:node-selector|defaultTolerations|tolerationsWhitelist)$/;
/** A design has no disk size. Above this, the lab's 20 GB disks would decide the result. */
const EPHEMERAL_STORAGE_MAX = '4Gi';

/**
 * Returns the reason why the simulation's results wouldn't hold for a workload, if any.
 * @param isPlaced true if a dump shows where the real nodes and volumes have put its pods
 */
export function findOmission(
  entry: Entry,
  pod: PodSpec,
  replicas: number,
  isPlaced: boolean,
  inventory: Inventory,
): string | undefined {
  const name = nameOf(entry.object);
  return (
    (inventory.list('Node').length > 0 && !isPlaced ? HAS_NODES : undefined) ??
    explainFields(entry) ??
    explainPod(pod) ??
    explainNamespaces(name.namespace, pod, inventory) ??
    explainControls(name, inventory) ??
    explainMixedNamespaces(entry.object, inventory) ??
    explainStorage(entry.object, pod, replicas, isPlaced, inventory)
  );
}

function explainControls(name: WorkloadName, inventory: Inventory): string | undefined {
  const what = formatWorkload(name);
  for (const { doubt, namespace = name.namespace, source, target = name } of inventory.controls) {
    if (!doubt || namespace !== name.namespace || formatWorkload(target) !== what) continue;
    if (!source || !inventory.maySetAside(source, name)) return doubt;
    inventory.skip(source, SET_ASIDE);
  }
  return undefined;
}

function explainPod(pod: PodSpec & { os?: { name?: string } }): string | undefined {
  if ((pod.schedulerName || 'default-scheduler') !== 'default-scheduler') {
    return (
      `It uses another scheduler, \`${printable(pod.schedulerName!)}\`. Leave out ` +
      '`schedulerName` to test it with the default one.'
    );
  }
  const advice = 'Leave that out, and test it on a design with only the nodes that it can use.';
  if ((pod.os?.name ?? 'linux') !== 'linux') return `Its \`os\` isn’t Linux. ${advice}`;
  const { cpu: _cpu, memory: _memory, 'ephemeral-storage': disk, ...others } = sumRequests(pod);
  const [other] = Object.keys(others);
  if (other) return `It requests \`${printable(other)}\`, which a design’s nodes lack. ${advice}`;
  if (valueOf(disk) <= valueOf(EPHEMERAL_STORAGE_MAX)) return undefined;
  return (
    `It requests over ${EPHEMERAL_STORAGE_MAX} of \`ephemeral-storage\`, and a design has no ` +
    'disk size. If your nodes have plenty, leave it out.'
  );
}

function explainNamespaces(
  namespace: string,
  pod: PodSpec,
  inventory: Inventory,
): string | undefined {
  const { annotations = {} } = inventory.find('Namespace', '', namespace)?.object.metadata ?? {};
  const rule = Object.keys(annotations).find((key) => NAMESPACE_RULE.test(key) && annotations[key]);
  if (rule !== undefined) {
    return (
      `Its namespace sets \`${printable(rule)}\`, which depends on an optional admission plugin. ` +
      'Put the same rule in the pod’s spec, and leave out the annotation.'
    );
  }
  const needsLabels = rulesOf(pod)
    .flatMap(
      ({ term: { namespaceSelector: { matchExpressions = [], matchLabels = {} } = {} } }) => [
        ...Object.keys(matchLabels),
        ...matchExpressions.map(({ key }) => key),
      ],
    )
    .some((key) => key !== 'kubernetes.io/metadata.name');
  const missing = (needsLabels ? inventory.list(...WORKLOAD_KINDS) : [])
    .map(({ object }) => nameOf(object).namespace)
    .find((name) => !inventory.find('Namespace', '', name));
  if (missing === undefined) return undefined;
  return (
    `Its \`namespaceSelector\` depends on the labels of Namespace \`${printable(missing)}\`. ` +
    'Add that to the manifests.'
  );
}
