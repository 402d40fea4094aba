/* Finds the workloads whose placement on a design says little about a real cluster. */
import {
  asSelector,
  matchesLabels,
  type Affinity,
  type Deployment,
  type KubeObject,
  type MetaSelector,
  type Pod,
  type PodAffinityTerm,
  type PodSpec,
} from '../../cluster/api/index.ts';
import { hostsOf, type Design, type Host } from '../../designer/design.ts';
import { formatWorkload, type Unjudged, type Workloads } from '../../designer/workloads.ts';
import { printable } from './manifests/documents.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const PLATFORM = /^(?:beta\.)?kubernetes\.io\/(?:os|arch)$/;
const CONTROL_PLANE_LABELS = [
  'node-role.kubernetes.io/control-plane',
  'node.kubernetes.io/exclude-from-external-load-balancers',
];
const BY_CHANCE =
  'Its topology spread constraints replace the scheduler’s default zone spreading, so its ' +
  'replicas may share a zone, and its result for a zone failure is down to chance. Add a ' +
  `\`ScheduleAnyway\` constraint on \`${ZONE}\` that selects its pods.`;

interface Subject {
  readonly what: string;
  readonly namespace: string;
  readonly replicas: number;
  readonly labels: Record<string, string>;
  readonly pod: PodSpec;
}

/** Adds to `workloads.unjudged`, which has the reasons that don't depend on the design. */
export function findDoubts(design: Design, workloads: Workloads): Unjudged[] {
  const nodes = [...hostsOf(design, 'control-plane'), ...hostsOf(design, 'worker')];
  const usable = workloads.mayUseControlPlane ? nodes : hostsOf(design, 'worker');
  const subjects = listSubjects(workloads);
  const doubts = new Map(workloads.unjudged.map((one) => [one.what, one]));
  for (const subject of subjects.filter(({ what }) => !doubts.has(what))) {
    const { what } = subject;
    // With one node, there is nothing to spread over.
    const pod = usable.length > 1 ? subject.pod : { ...subject.pod, topologySpreadConstraints: [] };
    const label = findMissingLabel(pod, nodes);
    if (label !== undefined) {
      const why =
        `Its placement depends on the node label \`${printable(label)}\`, which no node in ` +
        'this design has.';
      doubts.set(what, { what, why });
    } else if (losesZoneSpreading(subject) && hasChoiceOfZones(usable)) {
      doubts.set(what, { what, why: BY_CHANCE, only: 'zone' });
    }
  }
  // Iterating over a Map also visits the entries that the loop adds, so chains are followed.
  for (const { only, what: other } of doubts.values()) {
    const target = subjects.find(({ what }) => what === other);
    for (const { what } of subjects.filter((one) => target && follows(one, target))) {
      const known = doubts.get(what);
      if (known && (only || !known.only)) continue;
      const gap = only ? 'whose zones are down to chance' : 'which wasn’t judged';
      doubts.delete(what);
      doubts.set(what, {
        what,
        why: `It has pod affinity to ${other}, ${gap}.`,
        ...(only && { only }),
      });
    }
  }
  return [...doubts.values()].filter((one) => !workloads.unjudged.includes(one));
}

function listSubjects({ names, objects }: Workloads): Subject[] {
  const wanted = new Set(names.map(formatWorkload));
  return objects.flatMap((line) => {
    const object = JSON.parse(line) as KubeObject;
    const { name = '', namespace = '' } = object.metadata;
    const what = formatWorkload({ kind: object.kind, namespace, name });
    if (!wanted.has(what)) return [];
    const { replicas = 1, template = object as Pod } = object.spec as Partial<Deployment['spec']>;
    const labels = template.metadata?.labels ?? {};
    return { what, namespace, replicas, labels, pod: template.spec };
  });
}

/** Returns the first label that a rule names and the nodes lack, as `key` or `key=value`. */
function findMissingLabel(pod: PodSpec, nodes: readonly Host[]): string | undefined {
  const { affinity = {}, nodeSelector = {}, topologySpreadConstraints = [] } = pod;
  const terms = [
    ...(affinity.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ??
      []),
    ...(affinity.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(
      ({ preference }) => preference ?? [],
    ),
  ];
  const rules: { key: string; operator?: string; values?: readonly string[] }[] = [
    ...Object.entries(nodeSelector).map(([key, one]) => ({ key, operator: 'In', values: [one] })),
    ...terms.flatMap(({ matchExpressions = [], matchFields = [] }) => [
      ...matchExpressions,
      // The only field is the node's name.
      ...matchFields.map((rule) => ({ ...rule, key: HOSTNAME })),
    ]),
    ...[
      ...topologySpreadConstraints,
      ...termsOf(affinity.podAffinity),
      ...termsOf(affinity.podAntiAffinity),
    ].map(({ topologyKey }) => ({ key: topologyKey })),
  ];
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

function termsOf(rules: Affinity['podAffinity']): PodAffinityTerm[] {
  return [
    ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(
      ({ podAffinityTerm }) => podAffinityTerm ?? [],
    ),
  ];
}

/** Source: podtopologyspread/scoring.go, where any constraint replaces the defaults. */
function losesZoneSpreading({ labels, pod, replicas }: Subject): boolean {
  const { affinity, topologySpreadConstraints: constraints = [] } = pod;
  if (replicas < 2 || constraints.length === 0) return false;
  const effective = constraints.filter(
    ({ maxSkew, whenUnsatisfiable }) =>
      whenUnsatisfiable === 'ScheduleAnyway' || maxSkew < replicas,
  );
  return ![...effective, ...termsOf(affinity?.podAntiAffinity)].some(
    ({ labelSelector, topologyKey }) => topologyKey === ZONE && selects(labelSelector, labels),
  );
}

/** False if all the nodes are in one zone, or if spreading over nodes also spreads over zones. */
function hasChoiceOfZones(nodes: readonly Host[]): boolean {
  const zones = nodes.map(({ zone }) => zone);
  const isShared = zones.some((zone, at) => zone !== undefined && zones.indexOf(zone) < at);
  return isShared && new Set(zones).size > 1;
}

function follows({ namespace, pod }: Subject, target: Subject): boolean {
  return termsOf(pod.affinity?.podAffinity).some(
    ({ labelSelector, namespaces = [] }) =>
      (namespaces.length > 0 ? namespaces : [namespace]).includes(target.namespace) &&
      selects(labelSelector, target.labels),
  );
}

function selects(selector: MetaSelector | undefined, labels: Record<string, string>): boolean {
  return selector !== undefined && matchesLabels(asSelector(selector), labels);
}
