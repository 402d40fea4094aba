/* A change to a workload's spec, and what its controller made of it. */
import type { WorkloadState } from '../../../../labs/host/protocol/protocol.ts';
import type { FactOf } from '../../../../labs/observers/account/event-shape.ts';
import { formatEvent, qualifiedName } from '../../../../labs/observers/account/event-wording.ts';
import { formatReplicas } from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { replicasOf } from '../../../../labs/observers/account/workloads.ts';
import { plural } from '../../../ui/plural.ts';
import { actionsOf, formatExcluded, isAccepted, isUpdate } from './actions.ts';
import { LAG_US, news, voiceOf, type Moment, type Sentence } from './sentence.ts';

type Words = readonly [lead: string, rest: string];

export function describeWorkload(
  moment: Moment,
  workload: WorkloadState,
  fact: FactOf<'workload'>,
  atUs: number,
): Sentence {
  const { desired = 0, kind, name, namespace, ready, replicaSets } = workload;
  const object = `${kind} ${qualifiedName(workload)}`;
  const isSettled = ready === desired && !replicaSets[1];
  const hasRolled = isSettled && (fact.change === 'rolling-out' || fact.change === 'rolling-back');
  // A change that has no event of its own, such as a label, is newer than the creation.
  const update = actionsOf(moment).findLast(
    (one) => one.kind === kind && one.name === name && one.namespace === namespace && isUpdate(one),
  );
  const isUpdated = fact.change === 'created' && update !== undefined && update.atUs > atUs;
  let lead = formatEvent(fact);
  if (hasRolled) lead = `${object} finished its rollout`;
  if (isUpdated) lead = `${object} was updated`;
  const words =
    formatWaitingPod(moment, workload, lead) ??
    formatExtension(moment, workload) ??
    formatOwned(moment, workload, lead) ??
    (isSettled && !isUpdated ? formatSettled(moment, workload, fact, lead) : undefined) ??
    ([lead, `It has ${formatReplicas(moment.scene, workload)}.`] as const);
  return news(hasRolled ? { kind: 'rollout' } : { kind: 'event', fact }, ...words);
}

function formatWaitingPod(
  { scene }: Moment,
  workload: WorkloadState,
  lead: string,
): Words | undefined {
  const [pod] = replicasOf(scene, workload);
  const claim = scene.cluster!.storage?.find(
    (one) => one.claim?.status === 'Pending' && one.claim.pods.includes(pod?.name ?? ''),
  )?.claim;
  return claim && [lead, `Its pod is waiting, because claim ${claim.name} has no volume yet.`];
}

function formatSettled(
  moment: Moment,
  workload: WorkloadState,
  { change }: FactOf<'workload'>,
  lead: string,
): Words | undefined {
  const { scene } = moment;
  const { desired = 0, kind, name, namespace } = workload;
  const [pods, replicas] = [replicasOf(scene, workload), formatReplicas(scene, workload)];
  const object = `${kind} ${qualifiedName(workload)}`;
  const actions = actionsOf(moment).filter((one) => isAccepted(one) && one.namespace === namespace);
  if (change === 'rolling-back')
    return [`${object} rolled back`, `Its earlier ReplicaSet was scaled up again: ${replicas}.`];
  if (change === 'rolling-out' && desired > 0) {
    const config = actions.findLast(
      (one) =>
        one.kind === 'ConfigMap' &&
        isUpdate(one) &&
        pods.every(({ createdUs }) => createdUs > one.atUs - LAG_US),
    );
    return [
      lead,
      config
        ? `Its new pods started after ConfigMap ${config.name} was changed.`
        : `One ReplicaSet was scaled up to ${desired}, and the previous one down to 0.`,
    ];
  }
  const created = actions.findLast(({ request }) => request === `create deployments/${name}`);
  if (!created || !pods[0] || change !== 'created') return undefined;
  const count = plural(pods.length, 'pod');
  return pods.every(({ createdUs }) => createdUs < created.atUs - LAG_US)
    ? [`${object} adopted an existing ReplicaSet`, `Its ${count} kept running.`]
    : [lead, `Its desired state is ${count}, and it now has ${replicas}.`];
}

/** For a workload that serves an aggregated API or a webhook. */
function formatExtension(moment: Moment, workload: WorkloadState): Words | undefined {
  const { apiServers = [] } = moment.scene.cluster!;
  const { name, namespace, ready } = workload;
  const isTarget = ({ target }: { target: string }): boolean => target === `${namespace}/${name}`;
  const served = apiServers
    .flatMap(({ apiServices = [] }) => apiServices)
    .find((one) => one.state === 'available' && isTarget(one));
  if (served)
    return [
      `The API server proxies ${served.name} to ${name}`,
      'That aggregated API is now available.',
    ];
  const excluded = formatExcluded(moment, namespace);
  if (excluded && ready > 0 && apiServers.some(({ webhooks }) => webhooks?.some(isTarget)))
    return [`The webhook now excludes ${excluded}`, 'Its own pods start without its check.'];
  return undefined;
}

/** For a workload that an operator manages. */
function formatOwned(moment: Moment, workload: WorkloadState, lead: string): Words | undefined {
  const { scene } = moment;
  const { kind, name, namespace, ready } = workload;
  const { programs, workloads } = scene.cluster!;
  const owner = workloads.find(({ custom }) =>
    custom?.owned.some(
      (one) => one.kind === kind && one.name === name && one.namespace === namespace,
    ),
  );
  if (!owner) {
    const source = workloads.find((one) => one.custom && one.name === name);
    const operator = programs?.find(({ status, writes }) => status === 'running' && writes > 0);
    if (!source || !operator) return undefined;
    const did = operator.lastWrite?.includes(`/${kind.toLowerCase()}s`)
      ? 'wrote it, to match'
      : 'is running, and reconciles';
    return [lead, `${voiceOf(moment).Your} ${operator.name} ${did} ${source.kind} ${name}.`];
  }
  const object = `${owner.kind} ${qualifiedName(owner)}`;
  const reported = owner.custom!.status.find((line) => line.startsWith('readyReplicas: '));
  const replicas = formatReplicas(scene, workload);
  return reported && reported !== `readyReplicas: ${ready}`
    ? [`The status of ${object} still says ${reported}`, `Its ${kind} has ${replicas}.`]
    : [lead, `${object} owns it, and it has ${replicas}.`];
}
