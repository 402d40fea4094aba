/* What the reader asked of the API. It outranks its own side effects. */
import type { ActionState, PodState } from '../../../../labs/host/protocol/protocol.ts';
import { qualifiedName } from '../../../../labs/observers/account/event-wording.ts';
import { podName } from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { formatList } from '../../../ui/format-list.ts';
import { plural } from '../../../ui/plural.ts';
import type { About } from './about.ts';
import { findService, formatEndpoints } from './phrases.ts';
import { news, voiceOf, type Moment, type Sentence } from './sentence.ts';
import { topicOfObject } from './topics.ts';

type Words = readonly [lead: string, rest?: string | undefined] | undefined;

/** Kinds that have no history events, because the diagram doesn't draw them. */
const UNDRAWN = /^(ConfigMap|Secret)$/;
/** Kubernetes normally removes these within a second, which no action would show. */
const BUILT_IN_FINALIZER = /^(orphan|foregroundDeletion)$|(kubernetes|k8s)\.io\//;
const REFUSALS: Readonly<Record<string, readonly [reason: string, rest: string]>> = {
  authentication: ['the client isn’t authenticated', 'Permissions weren’t checked.'],
  authorization: ['the request is forbidden', 'That user has no permission for it.'],
  validation: ['the object is invalid', 'That request changed nothing.'],
};

/** Those of this step, oldest first. */
export function actionsOf({ scene, sinceUs = 0 }: Moment): ActionState[] {
  return scene.cluster?.actions?.filter(({ atUs }) => atUs > sinceUs) ?? [];
}

export function isAccepted({ status }: Pick<ActionState, 'status'>): boolean {
  return status !== undefined && status < 400;
}

export function aboutAction(action: ActionState): About {
  return { kind: 'action', request: action.request, isAccepted: isAccepted(action) };
}

/** Whether it changed an object that already existed. */
export function isUpdate(action: ActionState): boolean {
  return isAccepted(action) && !action.subresource && /^(patch|update) /.test(action.request);
}

export function describeAction(moment: Moment, action: ActionState): Sentence | undefined {
  const words = formatAction(moment, action);
  if (!words) return undefined;
  const topic = action.kind === 'Service' && isUpdate(action) && topicOfObject('Service', action);
  return { ...news(aboutAction(action), ...words), ...(topic && { topic }) };
}

function formatAction(moment: Moment, action: ActionState): Words {
  const { drain, finalizers, grant, kind, request, subresource } = action;
  if (drain) return formatDrain(moment, drain);
  if (!isAccepted(action)) return formatRefusal(moment, action);
  if (subresource === 'portforward') return formatForward(moment, action);
  const later = actionsOf(moment).filter((one) => one.atUs > action.atUs && isAccepted(one));
  if (later.some((one) => one.kind === kind && one.name === action.name)) return undefined;
  const object = `${kind} ${qualifiedName(action)}`;
  const isDeletion = request.startsWith('delete ');
  const finalizer = finalizers?.find((one) => !BUILT_IN_FINALIZER.test(one));
  if (finalizer)
    return [
      `${object} was only marked for deletion`,
      `The API keeps it until its finalizer ${finalizer} is removed.`,
    ];
  if (grant && !isDeletion)
    return [`A ${kind} gave ${grant.subject} the role ${grant.role}`, formatRetry(moment, action)];
  if (kind.startsWith('PersistentVolume')) return formatClaim(moment, action);
  if (kind === 'ReplicaSet' && subresource === 'scale') return formatOverride(moment, action);
  if (kind === 'Service' && isUpdate(action)) {
    const service = findService(moment.scene, action);
    return service && [`${object} was updated`, formatEndpoints(service)];
  }
  if (!UNDRAWN.test(kind) || !action.name) return undefined;
  if (finalizers?.length === 0)
    return [`${object} lost its last finalizer`, 'The API server then deleted it.'];
  const { available, members } = moment.scene.cluster!.etcd;
  const isShared = members > 1 && available === members;
  const rest = isShared ? `etcd replicated the deletion to all ${members} members.` : '';
  return isDeletion ? [`${object} was deleted`, rest] : undefined;
}

/** `create pod Hello`. A subresource or a whole collection keeps the API's own form. */
function formatRequest({ kind, request }: ActionState): string {
  // A refused creation has its name only in the request.
  const [, verb, name] = /^(\w+) [^/]+\/([^/]+)$/.exec(request) ?? [];
  return kind && name ? `${verb} ${kind === 'Pod' ? 'pod' : kind} ${name}` : request;
}

function formatRetry(moment: Moment, { atUs }: ActionState): string {
  const latest = moment.scene.cluster!.apiRequest;
  const forbidden = actionsOf(moment).find(
    (one) => one.atUs < atUs && one.status === 403 && one.request === latest?.request,
  );
  return forbidden && isAccepted(latest!)
    ? `The request to ${formatRequest(forbidden)} was forbidden before, and allowed this time.`
    : '';
}

/** Only while it's the latest request, which is the one that the API server's view shows. */
function formatRefusal({ scene }: Moment, action: ActionState): Words {
  const { error = '', request, stages = [], status } = scene.cluster!.apiRequest ?? {};
  const { stage } = stages.find(({ outcome }) => outcome === 'refused') ?? {};
  if (!stage || request !== action.request || status !== action.status) return undefined;
  const asked = formatRequest(action);
  const [reason, rest] = REFUSALS[stage] ?? [];
  if (reason) return [`The API server refused to ${asked}: ${reason}`, rest];
  if (stage.includes('admission')) {
    const [, webhook] = /admission webhook "(.+?)" denied/.exec(error) ?? [];
    return [
      `${webhook ? `Webhook ${webhook}` : 'Admission control'} refused to ${asked}`,
      'The user had permission, but nothing was stored.',
    ];
  }
  return error.endsWith('already exists')
    ? [`The request to ${asked} passed validation`, 'It failed at etcd: that name is taken.']
    : undefined;
}

function formatDrain(
  { scene }: Moment,
  { delayed, evicted, held }: NonNullable<ActionState['drain']>,
): Words {
  if (!scene.cluster!.nodes.some(({ isCordoned }) => isCordoned)) return undefined;
  if (held > 0)
    return [
      `The drain couldn’t evict ${plural(held, 'pod')}`,
      'A PodDisruptionBudget allowed no more disruptions.',
    ];
  return [
    `The drain evicted ${plural(evicted, 'pod')}`,
    delayed > 0
      ? 'It had to wait until the PodDisruptionBudget allowed another disruption.'
      : 'The node stays cordoned.',
  ];
}

function findPod({ scene }: Moment, { name, namespace }: ActionState): PodState | undefined {
  return scene.cluster!.pods.find((one) => one.name === name && one.namespace === namespace);
}

function formatForward(moment: Moment, action: ActionState): Words {
  const [pod, { connections }] = [findPod(moment, action), action];
  if (!connections) return undefined;
  if (!pod)
    return ['The port forward broke: its pod is gone', 'kubectl doesn’t switch to another pod.'];
  return connections > 1
    ? [
        `The port forward sent all ${connections} connections to ${podName(pod)}`,
        'kubectl picks one pod when it starts.',
      ]
    : [
        `The port forward sent a connection to ${podName(pod)}`,
        `Its tunnel runs through the API server and the kubelet on ${pod.node}.`,
      ];
}

function formatOverride(moment: Moment, action: ActionState): Words {
  const owner = moment.scene.cluster!.workloads.find(
    ({ desired, namespace, replicaSets: [set] }) =>
      namespace === action.namespace && set?.name === action.name && set.desired === desired,
  );
  return (
    owner && [
      `${voiceOf(moment).You} scaled a ReplicaSet directly`,
      `Deployment ${qualifiedName(owner)} owns it, and keeps it at ${owner.desired}.`,
    ]
  );
}

function formatClaim({ scene }: Moment, action: ActionState): Words {
  const { storage = [] } = scene.cluster!;
  const name = qualifiedName(action);
  const claim = storage.find((one) => one.claim && qualifiedName(one.claim) === name)?.claim;
  if (claim?.status === 'Pending' && claim.pods.length === 0)
    return [`Claim ${name} is Pending`, 'No pod uses it yet, and it has no volume.'];
  if (claim || !action.request.startsWith('delete persistentvolumeclaims/')) return undefined;
  const kept = storage.filter(
    ({ volume }) => volume?.status === 'Released' && volume.reclaimPolicy === 'Retain',
  );
  return [
    `Claim ${name} was deleted`,
    kept[0] && `The Retain policy keeps ${plural(kept.length, 'volume')} as Released.`,
  ];
}

/** What a webhook's configuration was told to skip in this step, if that includes `namespace`. */
export function formatExcluded(moment: Moment, namespace: string): string | undefined {
  const { excluded } = actionsOf(moment).findLast((one) => one.excluded && isAccepted(one)) ?? {};
  if (!excluded?.includes(namespace)) return undefined;
  return `namespace${excluded[1] ? 's' : ''} ${formatList(excluded)}`;
}

/** Readers often fetch a log to check on something else, so it's news only if nothing else is. */
export function describeLogRequest(moment: Moment): Sentence | undefined {
  const action = actionsOf(moment).at(-1);
  if (!action || !isAccepted(action)) return undefined;
  const pod = action.subresource === 'log' && findPod(moment, action);
  if (pod && pod.namespace !== 'kube-system')
    return news(
      aboutAction(action),
      `The kubelet on ${pod.node} read the log of ${podName(pod)} for ${voiceOf(moment).them}`,
      'It’s a file on that node.',
    );
  return undefined;
}
