/* Chooses the workloads that a drill can run, and reduces each one together with its claims. */
import {
  claimNamesOf,
  systemPriorityClasses,
  type KubeObject,
  type MetaSelector,
  type PodSpec,
  type PodTemplate,
  type StatefulSet,
} from '../../cluster/api/index.ts';
import { controllerOf } from '../../cluster/client/controller/ownership.ts';
import {
  AUTOSCALED,
  formatWorkload,
  UNDEFINED_PRIORITY,
  type RunningWorkload,
  type WorkloadName,
} from '../../designer/workloads.ts';
import { admit } from './admission.ts';
import { listScalers, warnAboutTargets } from './autoscalers.ts';
import { findClaim, reduceClaim, reduceClass } from './claims.ts';
import type { Control } from './controls.ts';
import { ManifestError, printable, USE_KUSTOMIZE } from './documents.ts';
import { explainDoubts, listDoubts } from './doubts.ts';
import { ALREADY_PLACED, findRoot, isOver, isStatic } from './dump.ts';
import {
  nameOf,
  NOT_SIMULATED,
  podsOf,
  WORKLOAD_KINDS,
  type Entry,
  type Inventory,
} from './inventory.ts';
import { findOmission } from './omissions.ts';
import { explainOtherPods } from './other-pods.ts';
import type { Pods } from './pod-rules.ts';
import { pick, reducePod, type Namespaces } from './pod.ts';

type Running = ReadonlyMap<string, RunningWorkload>;

export interface Workload extends Pods {
  readonly object: KubeObject;
  /** The StorageClasses that it needs, and the claims that its pods name. */
  readonly storage: readonly KubeObject[];
  /** Also true if it has only claim templates. */
  readonly hasClaims: boolean;
}

/** The fields of every kind of workload that has a pod template. */
type Spec = StatefulSet['spec'] & { strategy?: object };

const PODS_MAX = 300;
const TOO_MANY = `The simulation runs at most ${PODS_MAX} pods, and this would exceed that.`;
/** The design isn't known yet, so a DaemonSet counts as this many pods. */
const DAEMON_SET_PODS = 10;
/** What the simulated cluster runs in kube-system. Replacing one would break the cluster. */
const CLUSTER_OWN = /^(?:coredns|kube-proxy|lab-cni|lab-provisioner|(?:etcd|kube-[a-z-]+)-cp-\d+)$/;

export function reduceWorkloads(inventory: Inventory, running: Running): Workload[] {
  const namespaces = listNamespaces(inventory);
  const scalers = listScalers(inventory);
  warnAboutTargets(inventory);
  const omissions = new Map<Workload, string | undefined>();
  let podsLeft = PODS_MAX;
  for (const entry of inventory.list(...WORKLOAD_KINDS)) {
    if (leaveToOwner(entry, inventory, running)) continue;
    const name = nameOf(entry.object);
    const what = formatWorkload(name);
    const isPlaced = running.get(what)?.pods !== undefined;
    const written = templateOf(entry);
    const { doubt, pod } = admit({ ...written.spec }, name.namespace, inventory);
    // The actual placement says nothing about recovery, so a verdict also takes a new install.
    const isSimulated = !isPlaced || inventory.needsVerdict(name);
    // The design doesn't have the real node, and a link shouldn't name it.
    if (isPlaced) delete pod.nodeName;
    const template = { ...written, spec: pod };
    const scaler = scalers.get(what);
    const replicas = countReplicas(entry, scaler);
    const pods = name.kind === 'DaemonSet' ? DAEMON_SET_PODS : replicas;
    const obstacle = findObstacle(entry, pod, pods, podsLeft);
    if (obstacle !== undefined) {
      inventory.skip(name, isPlaced ? ALREADY_PLACED : obstacle);
      if (obstacle === TOO_MANY) inventory.absent.push(podsOf(name, template, pods));
      if (pods === 0) inventory.idle.push(podsOf(name, template, 0));
      continue;
    }
    const workload = reduceWorkload(entry.object, template, replicas, namespaces, inventory);
    if (!inventory.accepts(entry, workload.object)) continue;
    if (scaler && isPlaced) {
      inventory.warn('These have an autoscaler, which may remove pods that the dump shows', what);
    }
    if (scaler && isSimulated) {
      const { setting = 'minReplicas' } = scaler;
      annotate(workload, AUTOSCALED, setting);
      inventory.warn(`These ran with their autoscaler’s \`${setting}\``, what);
    }
    dropUndefinedPriority(workload, inventory);
    warnAboutHooks(name, pod, inventory);
    const omission =
      (isSimulated ? doubt : ALREADY_PLACED) ??
      findOmission(entry, pod, replicas, isPlaced, inventory) ??
      explainDoubts(name, listDoubts(entry, template, replicas, inventory), inventory);
    omissions.set(workload, omission);
    podsLeft -= pods;
  }
  const workloads = [...omissions.keys()];
  for (const [workload, omission] of omissions) {
    const why = omission ?? explainOtherPods(workload, workloads, inventory);
    // It still runs, because it takes up room that the others can't use.
    if (why !== undefined) inventory.skip(nameOf(workload.object), why);
  }
  return workloads;
}

/**
 * Returns true for the ReplicaSets and pods that a workload created, which a dump also lists. If
 * their owner is missing, it's listed as unjudged in their place, unless only they are allowed.
 */
function leaveToOwner(entry: Entry, inventory: Inventory, running: Running): boolean {
  const { object } = entry;
  if (!controllerOf(object) || isStatic(object)) return false;
  const root = findRoot(object, inventory);
  if (inventory.find(root.kind, root.namespace, root.name)) {
    // An operator's StatefulSet is a workload in its own right.
    return formatWorkload(root) !== formatWorkload(nameOf(object));
  }
  const isPlaced = running.has(formatWorkload(root));
  if (object.kind !== 'Pod') return isPlaced;
  if (isOver(entry)) return true;
  const why = NOT_SIMULATED.get(root.kind) ?? 'The lab doesn’t run the controller of its pods.';
  const listed = inventory.maySetAside(nameOf(object), root) ? nameOf(object) : root;
  if (!inventory.isSkipped(root)) inventory.skip(listed, isPlaced ? ALREADY_PLACED : why);
  if (isPlaced) inventory.absent.push(podsOf(root, object as PodTemplate, 1));
  return true;
}

function listNamespaces(inventory: Inventory): Namespaces {
  const names = inventory.list(...WORKLOAD_KINDS).map(({ object }) => nameOf(object).namespace);
  return new Map(
    names.map((name) => {
      const labels = inventory.find('Namespace', '', name)?.object.metadata.labels;
      return [name, { ...labels, 'kubernetes.io/metadata.name': name }];
    }),
  );
}

function templateOf({ object, place }: Entry): PodTemplate {
  const spec = object.spec as Partial<Spec> | undefined;
  const template = (object.kind === 'Pod' ? object : spec?.template) as Partial<PodTemplate>;
  const hasContainers = Boolean(template?.spec?.containers?.length);
  if (hasContainers && (object.kind === 'Pod' || spec?.selector)) return template as PodTemplate;
  const what = printable(formatWorkload(nameOf(object)));
  const missing = hasContainers ? 'selector' : 'containers';
  throw new ManifestError(
    place,
    `${what} has no \`${missing}\`. If it’s a patch, ${USE_KUSTOMIZE}`,
  );
}

/** An idle workload runs at its autoscaler's minimum. */
function countReplicas({ object, status }: Entry, scaler: Control | undefined): number {
  const { replicas = 1 } = object.spec as Spec;
  // If a live workload is still at zero, its autoscaler isn't working.
  const willStart = scaler?.scalesFromZero && !status?.['observedGeneration'];
  return replicas === 0 && !willStart ? 0 : (scaler?.minReplicas ?? replicas);
}

/** Returns the reason why a workload can't be simulated, if there is one. */
function findObstacle(
  entry: Entry,
  pod: PodSpec,
  pods: number,
  podsLeft: number,
): string | undefined {
  const { kind, metadata } = entry.object;
  if (isStatic(entry.object)) return 'It’s a static pod, which runs only on its own node.';
  if (metadata.namespace === 'kube-system' && CLUSTER_OWN.test(metadata.name ?? '')) {
    return 'The simulated cluster runs its own component of this name.';
  }
  if (kind === 'Pod' && (pod.restartPolicy || 'Always') !== 'Always') {
    return 'It runs to completion, so it has no availability to measure.';
  }
  if (kind === 'Pod' && isOver(entry)) return 'It has stopped, or is being deleted.';
  if (pods === 0) return 'It has no replicas.';
  return pods <= podsLeft ? undefined : TOO_MANY;
}

function annotate({ object: { metadata } }: Workload, key: string, value: string): void {
  metadata.annotations = { ...metadata.annotations, [key]: value };
}

/** Whether that matters depends on the design. See ../placement-doubts.ts. */
function dropUndefinedPriority(workload: Workload, inventory: Inventory): void {
  const { priorityClassName: name } = workload.pod;
  const isSystem = systemPriorityClasses.some(({ metadata }) => metadata.name === name);
  if (!name || isSystem || inventory.find('PriorityClass', '', name)) return;
  const message = 'These PriorityClasses aren’t defined, so their pods got the default priority';
  inventory.warn(message, name);
  annotate(workload, UNDEFINED_PRIORITY, name);
  delete workload.pod.priorityClassName;
}

function reduceWorkload(
  whole: KubeObject,
  template: PodTemplate,
  replicas: number,
  namespaces: Namespaces,
  inventory: Inventory,
): Workload {
  const { kind, name, namespace } = nameOf(whole);
  const pod = reducePod(template.spec, namespaces);
  const labels = template.metadata?.labels ?? {};
  const spec = whole.spec as Spec;
  const volumeClaimTemplates = (spec.volumeClaimTemplates ?? []).map((claim) => ({
    metadata: pick(claim.metadata ?? {}, 'name'),
    spec: reduceClaim(claim, inventory),
  }));
  // A claim template replaces the pod's volume of the same name.
  const volumes = (pod.volumes ?? []).filter(
    (volume) => !volumeClaimTemplates.some(({ metadata }) => metadata.name === volume.name),
  );
  const claims = claimNamesOf({ spec: { ...pod, volumes } }).map((claim) =>
    findClaim(namespace, claim, inventory),
  );
  const type = { apiVersion: whole.apiVersion, kind };
  const controller = {
    ...(kind !== 'DaemonSet' && { replicas }),
    ...pick(spec, 'selector', 'strategy', 'updateStrategy', 'minReadySeconds'),
    ...(kind === 'ReplicaSet' && { selector: withMatchLabels(spec.selector!, labels) }),
    ...pick(spec, 'serviceName', 'podManagementPolicy', 'ordinals'),
    ...pick({ volumeClaimTemplates }, 'volumeClaimTemplates'),
    template: { metadata: { labels }, spec: pod },
  };
  const object =
    kind === 'Pod'
      ? { ...type, metadata: { name, namespace, labels }, spec: pod }
      : { ...type, metadata: { name, namespace }, spec: controller };
  const all = [...claims, ...(spec.volumeClaimTemplates ?? [])];
  const storage = [
    ...all.flatMap((claim) => reduceClass(claim, inventory) ?? []),
    ...claims.map((claim) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: pick(claim.metadata ?? {}, 'name', 'namespace'),
      spec: reduceClaim(claim, inventory),
    })),
  ];
  const pods = podsOf(nameOf(whole), controller.template, replicas);
  return { ...pods, object, storage, hasClaims: all.length > 0 };
}

/** The lab's default spreading reads only `matchLabels`. A Deployment adds its hash there. */
function withMatchLabels(selector: MetaSelector, labels: Record<string, string>): MetaSelector {
  const keys = (selector.matchExpressions ?? []).map(({ key }) => key);
  return { ...selector, matchLabels: { ...pick(labels, ...keys), ...selector.matchLabels } };
}

/** A hook can change a time in the report, but no verdict. */
function warnAboutHooks(name: WorkloadName, pod: PodSpec, inventory: Inventory): void {
  if (!pod.containers.some(({ lifecycle }) => lifecycle?.preStop)) return;
  inventory.warn(
    'These ran without their `preStop` hooks, which lengthen drains and a StatefulSet’s downtime',
    formatWorkload(name),
  );
}
