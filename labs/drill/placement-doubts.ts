/* Finds the workloads whose placement on a design says little about a real cluster. */
import {
  claimNamesOf,
  type ClaimSpec,
  type KubeObject,
  type Pod,
  type PodSpec,
  type StatefulSet,
  type StorageClass,
} from '../cluster/api/index.ts';
import { valueOf } from '../cluster/api/quota/index.ts';
import { hostsOf, type Design, type Host } from '../designer/design.ts';
import {
  formatWorkload,
  UNDEFINED_PRIORITY,
  type Demand,
  type Unjudged,
  type Workloads,
} from '../designer/workloads.ts';
import { sumRequests } from './manifests/admission.ts';
import { printable } from './manifests/documents.ts';
import { NOT_RUN } from './manifests/other-pods.ts';
import { appliesTo, explainDependence, rulesOf, type Pods } from './manifests/pod-rules.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const OLD_ZONE = 'failure-domain.beta.kubernetes.io/zone';
/** Charts avoid these kinds of nodes, and a design never stands for one. */
const SERVERLESS = /^(?:fargate|virtual-kubelet)$/;
const PLATFORM = /^(?:beta\.)?kubernetes\.io\/(?:os|arch)$/;
const CONTROL_PLANE_LABELS = [
  'node-role.kubernetes.io/control-plane',
  'node.kubernetes.io/exclude-from-external-load-balancers',
];

/** The share of a node that is left after its reservations and the cluster's own pods. */
const USABLE = 0.8;

interface LabelRule {
  readonly key: string;
  readonly operator?: string;
  readonly values?: readonly string[];
}

interface Subject extends Pods {
  /** From the `allowedTopologies` of its StorageClasses. */
  readonly volumeRules: readonly LabelRule[];
  readonly undefinedPriority: string | undefined;
}

/** Adds to `workloads.unjudged`, which has the reasons that don't depend on the design. */
export function findDoubts(design: Design, workloads: Workloads): Unjudged[] {
  const nodes = [...hostsOf(design, 'control-plane'), ...hostsOf(design, 'worker')];
  const usable = workloads.mayUseControlPlane ? nodes : hostsOf(design, 'worker');
  const objects = workloads.objects.map((line) => JSON.parse(line) as KubeObject);
  const subjects = listSubjects(workloads, objects);
  const { absent = [] } = workloads;
  // A LimitRange adds requests that aren't in the pods' specs.
  const isTight =
    objects.some(({ kind }) => kind === 'LimitRange') || mayCompete(design, subjects, absent);
  const competition =
    isTight && absent[0]
      ? `It may compete for room with ${absent[0].what}, ${NOT_RUN}`
      : explainPriority(subjects, objects, isTight);
  const doubts = new Map(workloads.unjudged.map((one) => [one.what, one]));
  for (const subject of subjects.filter(({ what }) => !doubts.has(what))) {
    const { volumeRules, what } = subject;
    // With one node, there is nothing to spread over.
    const pod = usable.length > 1 ? subject.pod : { ...subject.pod, topologySpreadConstraints: [] };
    const rules = [...nodeRulesOf(pod), ...topologyRulesOf({ ...subject, pod })];
    const why =
      explainLabels('Its placement depends on', rules, nodes) ??
      explainLabels('Its StorageClass’s `allowedTopologies` has', volumeRules, nodes) ??
      competition;
    if (why !== undefined) doubts.set(what, { what, why });
  }
  // Iterating over a Map also visits the entries that the loop adds, so chains are followed.
  for (const other of doubts.keys()) {
    const target = subjects.find(({ what }) => what === other);
    for (const subject of subjects.filter(({ what }) => !doubts.has(what))) {
      const { what } = subject;
      const link = target && explainDependence(subject, target);
      if (link) doubts.set(what, { what, why: `${link}, which wasn’t judged.` });
    }
  }
  return [...doubts.values()].filter((one) => !workloads.unjudged.includes(one));
}

function listSubjects({ names }: Workloads, objects: readonly KubeObject[]): Subject[] {
  const wanted = new Set(names.map(formatWorkload));
  const classes = objects.filter(({ kind }) => kind === 'StorageClass') as StorageClass[];
  const claims = objects.filter(({ kind }) => kind === 'PersistentVolumeClaim');
  return objects.flatMap((object) => {
    const { annotations, name = '', namespace = '' } = object.metadata;
    const what = formatWorkload({ kind: object.kind, namespace, name });
    if (!wanted.has(what)) return [];
    const spec = object.spec as Partial<StatefulSet['spec']>;
    const { replicas = 1, template = object as Pod, volumeClaimTemplates = [] } = spec;
    const mounted = claims.filter(
      ({ metadata }) =>
        metadata.namespace === namespace && claimNamesOf(template).includes(metadata.name!),
    );
    const used = [...mounted, ...volumeClaimTemplates].map(
      (claim) => (claim.spec as ClaimSpec).storageClassName,
    );
    const volumeRules = classes
      .filter(({ metadata }) => used.includes(metadata.name))
      .flatMap(({ allowedTopologies = [] }) => allowedTopologies)
      .flatMap(({ matchLabelExpressions = [] }) => matchLabelExpressions);
    const labels = template.metadata?.labels ?? {};
    const undefinedPriority = annotations?.[UNDEFINED_PRIORITY];
    return {
      what,
      namespace,
      replicas,
      labels,
      pod: template.spec,
      volumeRules,
      undefinedPriority,
    };
  });
}

/** An unknown priority matters if a quota selects by it, or if one pod may preempt another. */
function explainPriority(
  subjects: readonly Subject[],
  objects: readonly KubeObject[],
  isTight: boolean,
): string | undefined {
  const name = subjects.find((one) => one.undefinedPriority)?.undefinedPriority;
  if (name === undefined) return undefined;
  const quotas = JSON.stringify(objects.filter(({ kind }) => kind === 'ResourceQuota'));
  const isMixed = subjects.some(
    ({ pod, undefinedPriority }) =>
      undefinedPriority !== name && !pod.priorityClassName?.startsWith('system-'),
  );
  if (!(isMixed && isTight) && !quotas.includes('"PriorityClass"')) return undefined;
  return (
    `PriorityClass \`${printable(name)}\` isn’t in the manifests, and may decide which pods get ` +
    'to run. Add the output of `kubectl get priorityclass -o yaml`.'
  );
}

/** False if every pod finds room after the worst failure, however the others are placed. */
function mayCompete(
  design: Design,
  subjects: readonly Subject[],
  absent: readonly Demand[],
): boolean {
  const zones = hostsOf(design, 'worker').flatMap(({ zone }) => zone ?? []);
  const lost = Math.max(2, ...zones.map((zone) => zones.filter((one) => one === zone).length));
  const isConfined = subjects.some(
    ({ pod, volumeRules }) =>
      [...nodeRulesOf(pod), ...volumeRules].some(({ key }) => !PLATFORM.test(key)) ||
      rulesOf(pod).some(({ isRequired }) => isRequired),
  );
  const left = isConfined ? 1 : Math.max(1, design.workers - lost);
  const demands = [
    ...subjects.map((one) => ({ ...one, requests: sumRequests(one.pod) })),
    ...absent,
  ];
  const sizes = { cpu: `${design.workerCpus}`, memory: `${design.workerMemory}Gi` };
  return Object.entries(sizes).some(([resource, size]) => {
    const each = demands.map(({ requests }) => Number(valueOf(requests[resource])));
    const total = demands.reduce(
      (sum, { replicas, what }, at) =>
        sum + each[at]! * (what.startsWith('DaemonSet') ? left : replicas),
      0,
    );
    return total + (left - 1) * Math.max(...each) > left * USABLE * Number(valueOf(size));
  });
}

function explainLabels(
  start: string,
  rules: readonly LabelRule[],
  nodes: readonly Host[],
): string | undefined {
  const label = findMissingLabel(rules, nodes);
  if (label === undefined) return undefined;
  const advice = label.startsWith(ZONE)
    ? 'Give the design the same zones as your cluster.'
    : 'Leave out that rule, and test it on a design with only the nodes that it can use.';
  const missing = `the node label \`${printable(label)}\`, which no node in this design has`;
  return `${start} ${missing}. ${advice}`;
}

/** Older charts prefer to spread over a label that nodes may lack. Ignoring it errs safely. */
function topologyRulesOf(subject: Pods): LabelRule[] {
  return rulesOf(subject.pod).flatMap((rule) => {
    const key = rule.term.topologyKey;
    const isPreference = rule.name === 'pod anti-affinity' && !rule.isRequired;
    return key === OLD_ZONE && isPreference && appliesTo(rule, subject, subject) ? [] : { key };
  });
}

function nodeRulesOf({ affinity = {}, nodeSelector = {} }: PodSpec): LabelRule[] {
  const terms = [
    ...(affinity.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ??
      []),
    ...(affinity.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(
      ({ preference }) => preference ?? [],
    ),
  ];
  return [
    ...Object.entries(nodeSelector).map(([key, one]) => ({ key, operator: 'In', values: [one] })),
    ...terms.flatMap(({ matchExpressions = [], matchFields = [] }) => [
      ...matchExpressions.filter(
        ({ operator, values = [] }) =>
          operator !== 'NotIn' || !values.every((one) => SERVERLESS.test(one)),
      ),
      // The only field is the node's name.
      ...matchFields.map((rule) => ({ ...rule, key: HOSTNAME })),
    ]),
  ];
}

/** Returns the first label that a rule names and the nodes lack, as `key` or `key=value`. */
function findMissingLabel(rules: readonly LabelRule[], nodes: readonly Host[]): string | undefined {
  for (const { key, operator, values = [] } of rules) {
    const known = valuesOf(key, nodes);
    if (known.length === 0) return key;
    const missing = values.filter((value) => !known.includes(value));
    // Charts list every platform that they support or avoid, whichever the cluster has.
    const isHarmless = PLATFORM.test(key) && (operator !== 'In' || missing.length < values.length);
    if (missing.length > 0 && !isHarmless) return `${key}=${missing[0]}`;
  }
  return undefined;
}

function valuesOf(key: string, nodes: readonly Host[]): string[] {
  if (key === HOSTNAME) return nodes.map(({ name }) => name);
  if (key === ZONE) return nodes.flatMap(({ zone }) => zone ?? []);
  if (PLATFORM.test(key)) return [key.endsWith('os') ? 'linux' : 'amd64'];
  return CONTROL_PLANE_LABELS.includes(key) ? [''] : [];
}
