import { isSame, isStatus, nodeKind, type Node, type Pod, type Status } from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import { nodeOf } from '../authorization/node-authorizer.ts';
import { deny, type Admission, type Plugin } from './plugin.ts';
import { MIRROR_KEY } from './service-account.ts';

/**
 * Lets a kubelet modify only its own Node, pods and Lease. Upstream's rules for other kinds aren't
 * modelled.
 *
 * Source: plugin/pkg/admission/noderestriction
 */
export const nodeRestriction: Plugin = {
  name: 'NodeRestriction',
  kinds: ['Node', 'Lease', 'Pod'],
  *admit(admission) {
    const node = nodeOf(admission.user);
    if (node === undefined) return undefined;
    if (admission.kind.kind === 'Pod') return yield* checkPod(admission, node);
    return admission.kind.kind === 'Node'
      ? checkNode(admission, node)
      : checkLease(admission, node);
  },
};

function checkLease(admission: Admission, node: string): Status | undefined {
  if (admission.namespace !== 'kube-node-lease') {
    const why = 'can only access leases in the "kube-node-lease" system namespace';
    return deny(admission, why);
  }
  if (admission.name === node) return undefined;
  const why = 'can only access node lease with the same name as the requesting node';
  return deny(admission, why);
}

function checkNode(admission: Admission, node: string): Status | undefined {
  const { name, object, old, operation } = admission;
  const who = `node "${node}" is not allowed to`;
  if (name !== node) return deny(admission, `${who} modify node "${name}"`);
  if (operation === 'delete') return undefined;
  const labels = findForbiddenLabels(object.metadata.labels, old?.metadata.labels).join(', ');
  if (operation === 'create') {
    return (labels && deny(admission, `${who} set the following labels: ${labels}`)) || undefined;
  }
  const [draft, before] = [object as Node, old as Node];
  if (!isSame(draft.spec?.taints ?? [], before.spec?.taints ?? [])) {
    return deny(admission, `${who} modify taints`);
  }
  if (!isSame(draft.metadata.ownerReferences, before.metadata.ownerReferences)) {
    return deny(admission, `${who} modify ownerReferences`);
  }
  if (labels === '') return undefined;
  return deny(admission, `is not allowed to modify labels: ${labels}`);
}

type Labels = Readonly<Record<string, string>>;

/**
 * Reserved labels that a kubelet may set on its Node. Source: kubelet/pkg/apis/well_known_labels.go
 */
const kubeletLabels = new Set([
  ...['kubernetes.io/hostname', 'kubernetes.io/os', 'kubernetes.io/arch'],
  ...['beta.kubernetes.io/os', 'beta.kubernetes.io/arch', 'beta.kubernetes.io/instance-type'],
  ...['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'],
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
]);
const KUBELET_DOMAIN = /^([^/]+\.)?(kubelet|node)\.kubernetes\.io\//;
const RESERVED_DOMAIN = /^([^/]+\.)?(kubernetes|k8s)\.io\//;

/**
 * Returns the changed labels that a kubelet may not set, because it could use them to attract pods
 * meant for other nodes.
 */
function findForbiddenLabels(labels: Labels = {}, before: Labels = {}): string[] {
  return [...new Set([...Object.keys(labels), ...Object.keys(before)])]
    .filter((key) => labels[key] !== before[key])
    .filter((key) => RESERVED_DOMAIN.test(key))
    .filter((key) => !kubeletLabels.has(key) && !KUBELET_DOMAIN.test(key))
    .sort();
}

function* checkPod(admission: Admission, node: string): Task<Status | undefined> {
  const { object, old, operation, subresource } = admission;
  const only = (what: string): Status => deny(admission, `node "${node}" can only ${what}`);
  if (subresource === 'status') {
    const pod = old as Pod;
    if (pod.spec.nodeName !== node) {
      return only('update pod status for pods with spec.nodeName set to itself');
    }
    if (isSame(pod.metadata.labels, object.metadata.labels)) return undefined;
    return deny(admission, `node "${node}" cannot update labels through pod status`);
  }
  const { spec } = object as Pod;
  if (operation === 'create') return yield* checkMirror(admission, node);
  if (operation === 'delete') {
    if (spec.nodeName === node) return undefined;
    return only('delete pods with spec.nodeName set to itself');
  }
  const why = `node "${node}" can only create and delete mirror pods`;
  return deny(admission, `unexpected operation "UPDATE", ${why}`);
}

/** A kubelet may create only mirror pods, bound to and owned by its own node. */
function* checkMirror(admission: Admission, node: string): Task<Status | undefined> {
  const { deadlineUs, object, admissionContext } = admission;
  const { metadata, spec } = object as Pod;
  const only = (what: string): Status => {
    return deny(admission, `node "${node}" can only create pods with ${what}`);
  };
  if (metadata.annotations?.[MIRROR_KEY] === undefined) {
    const why = `pod does not have "${MIRROR_KEY}" annotation`;
    return deny(admission, `${why}, node "${node}" can only create mirror pods`);
  }
  if (spec.nodeName !== node) return only('spec.nodeName set to itself');
  const [owner, ...others] = metadata.ownerReferences ?? [];
  if (others.length > 0) return only('a single owner reference set to itself');
  if (!owner || owner.apiVersion !== 'v1' || owner.kind !== 'Node' || owner.name !== node) {
    return only('an owner reference set to itself');
  }
  if (!owner.controller) return only('a controller owner reference set to itself');
  const found = yield* admissionContext.find(nodeKind, '', node, deadlineUs);
  if (isStatus(found)) return found;
  const uid = found?.metadata.uid ?? '';
  if (uid === owner.uid) return undefined;
  return deny(admission, `node ${node} UID mismatch: expected ${owner.uid} got ${uid}`);
}
