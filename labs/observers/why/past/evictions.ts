/* Why the cluster removed a pod. These rules must run at the moment of its deletion. */
import { tolerates, type Node, type Pod } from '../../../cluster/api/index.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import { blameMissing } from '../blame/files.ts';
import { blameField, blamePodField } from '../blame/objects.ts';
import type { Finding } from '../finding.ts';
import { findNode, whyNodeNotReady } from '../rules/nodes.ts';
import type { World } from '../world.ts';

const NOT_READY = /^node\.kubernetes\.io\/(unreachable|not-ready)$/;

export function whyTaintEvicted(world: World, { metadata: { name }, spec }: Pod): Finding {
  const { nodeName, tolerations = [] } = spec;
  const node = findNode(world, nodeName);
  const [first] = (node?.spec?.taints ?? [])
    .filter(({ effect }) => effect === 'NoExecute')
    .map((taint) => {
      const toleration = tolerations.find((one) => tolerates(one, taint));
      return { ...taint, seconds: toleration ? (toleration.tolerationSeconds ?? Infinity) : 0 };
    })
    .sort((a, b) => a.seconds - b.seconds);
  const mechanism = `${name} was evicted from ${nodeName} because of a NoExecute taint.`;
  if (!node || !first) return { text: mechanism, otherwise: 'The taint was removed just then.' };
  const { key, seconds } = first;
  const field = {
    name: 'that taint',
    read: (one: Node) =>
      one.spec?.taints?.some((taint) => taint.key === key && taint.effect === 'NoExecute') ?? false,
    did: () => `tainted ${nodeName} with \`${key}\``,
  };
  return {
    text:
      `${name} was evicted, because ${nodeName} had the NoExecute taint \`${key}\`, which the ` +
      `pod ${seconds > 0 ? `tolerated for only ${seconds} seconds` : 'didn’t tolerate'}.`,
    mechanism,
    place: nodeName,
    topic: 'power',
    because: [NOT_READY.test(key) ? whyNodeNotReady(world, node) : undefined],
    causes: [blameField(world, node, field)],
  };
}

export function whyPreempted(world: World, { metadata: { name }, spec }: Pod): Finding {
  const [preemptor, other] = world.sources.stored
    .pods()
    .filter((one) => !one.spec.nodeName && (one.spec.priority ?? 0) > (spec.priority ?? 0));
  const field = {
    name: `the priority class \`${preemptor?.spec.priorityClassName}\``,
    read: (one: Pick<Pod, 'spec'>) => one.spec.priorityClassName,
  };
  const isKnown = preemptor?.spec.priorityClassName !== undefined && !other;
  return {
    text:
      `The scheduler preempted ${name}, to make room on ${spec.nodeName} for a pod with a ` +
      'higher priority.',
    place: spec.nodeName,
    causes: [isKnown ? blamePodField(world, preemptor, field) : undefined],
    otherwise: 'Its Preempted event has the UID of that pod.',
  };
}

export function whyMirrorRemoved(world: World, { metadata: { name = '' }, spec }: Pod): Finding {
  const host = world.host(spec.nodeName);
  const path = manifestPath(name.slice(0, -`-${spec.nodeName}`.length));
  return {
    text: `The kubelet deleted the mirror pod ${name}, because it no longer ran that static pod.`,
    place: spec.nodeName,
    topic: 'manifests',
    causes: [
      host && !host.machine.files.isFile(path) ? blameMissing(world, host, path) : undefined,
    ],
    otherwise: `Look at the static pod manifests on ${spec.nodeName}.`,
  };
}
