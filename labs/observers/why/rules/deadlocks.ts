/* Why a rollout can't move: a new pod needs an old one's place, and no old one may stop first. */
import { isSame, type Deployment, type Node, type Pod } from '../../../cluster/api/index.ts';
import {
  argumentsOf,
  changesOf,
  describeObject,
  describeWrite,
  keyOfObject,
  sourceOf,
} from '../blame/objects.ts';
import { formatCount, formatList, type Finding } from '../finding.ts';
import type { World } from '../world.ts';
import { podsOf } from './controllers.ts';
import { findNode } from './nodes.ts';
import { selectPods } from './services.ts';

/** Whether a pod's required anti-affinity keeps it off a node because of an earlier revision. */
export function isHeldByOldPod(world: World, pod: Pod, node: Node): boolean {
  const { podAntiAffinity } = pod.spec.affinity ?? {};
  const terms = podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  if (terms.length === 0) return false;
  const { replicaSet } = world.podState(pod);
  const old = podsOf(world, sourceOf(world, pod)).filter(
    (one) => !one.metadata.deletionTimestamp && world.podState(one).replicaSet !== replicaSet,
  );
  return terms.some(({ labelSelector, topologyKey }) => {
    const domain = node.metadata.labels?.[topologyKey];
    const isInDomain = ({ spec }: Pod): boolean =>
      findNode(world, spec.nodeName)?.metadata.labels?.[topologyKey] === domain;
    if (!labelSelector || domain === undefined) return false;
    return selectPods(world, pod, labelSelector).some(
      (one) => old.includes(one) && isInDomain(one),
    );
  });
}

/** @param nodes Those that only an old pod keeps this one from. */
export function whyDeadlocked(world: World, pod: Pod, nodes: readonly Node[]): Finding | undefined {
  const deployment = sourceOf(world, pod) as Deployment;
  if (nodes.length === 0 || deployment.kind !== 'Deployment') return undefined;
  const { replicas = 0, strategy } = deployment.spec;
  const share = strategy?.rollingUpdate?.maxUnavailable;
  const isPercent = typeof share === 'string';
  const isZero = isPercent ? Number.parseInt(share, 10) * replicas < 100 : share === 0;
  if (!isZero) return undefined;

  const rollout = changesOf(world, keyOfObject(deployment)).findLast(
    ({ what: { after, before } }) =>
      before &&
      after &&
      !isSame((before as Deployment).spec.template, (after as Deployment).spec.template),
  );
  const names = formatList(nodes.map(({ metadata }) => metadata.name!));
  const budget = isPercent
    ? `\`maxUnavailable: ${share}\` of ${formatCount(replicas, 'replica')} rounds down to 0`
    : '`maxUnavailable` is 0';
  return {
    text: `Its pod anti-affinity rules out ${names} until the old pods are gone.`,
    refersBack: true,
    place: nodes[0]!.metadata.name,
    topic: 'placement',
    because: [
      {
        text: 'The rollout stops no old pod until a new one is available.',
        reason: budget,
        mechanism: `The rollout of ${describeObject(deployment)} is deadlocked: anti-affinity keeps the new pod away from the old ones, and none of those may stop first.`,
        evidence: [`kubectl describe ${argumentsOf(deployment)}`, 'max unavailable'],
        causes: [describeWrite(rollout)],
        next: 'With `maxUnavailable: 1`, an old pod would stop first and make room.',
        otherwise: 'Read the Deployment’s `strategy`.',
      },
    ],
  };
}
