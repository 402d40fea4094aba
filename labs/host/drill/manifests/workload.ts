/* Chooses the workloads that a drill can run, and reduces each one together with its claims. */
import {
  claimNamesOf,
  systemPriorityClasses,
  type ClaimSpec,
  type HorizontalPodAutoscaler,
  type KubeObject,
  type PodSpec,
  type PodTemplate,
  type StatefulSet,
} from '../../../cluster/api/index.ts';
import { AUTOSCALED, formatWorkload } from '../../../designer/workloads.ts';
import { ManifestError, printable, USE_KUSTOMIZE } from './documents.ts';
import { nameOf, WORKLOAD_KINDS, type Entry, type Inventory } from './inventory.ts';
import { findOmission } from './omissions.ts';
import { pick, reducePod, type Namespaces } from './pod.ts';

export interface Workload {
  readonly object: KubeObject;
  readonly pod: PodSpec;
  /** The labels of its pods. */
  readonly labels: Record<string, string>;
  /** The claims that its pods name. */
  readonly claims: readonly KubeObject[];
  /** Also true if it has only claim templates. */
  readonly hasClaims: boolean;
}

/** The fields of every kind of workload that has a pod template. */
type Spec = StatefulSet['spec'] & { strategy?: object };

const PODS_MAX = 300;
/** The design isn't known yet, so a DaemonSet counts as this many pods. */
const DAEMON_SET_PODS = 10;
/** What the simulated cluster runs in kube-system. Replacing one would break the cluster. */
const CLUSTER_OWN = /^(?:coredns|kube-proxy|lab-cni|lab-provisioner|(?:etcd|kube-[a-z-]+)-cp-\d+)$/;
/** The labels and annotations that ask Istio, Linkerd, Vault and the like for a sidecar. */
const INJECTION = /^istio-injection$|[/-]inject$/;

export function reduceWorkloads(inventory: Inventory): Workload[] {
  const namespaces = listNamespaces(inventory);
  const autoscalers = new Map(
    inventory.list('HorizontalPodAutoscaler').map(({ object }) => {
      const { spec } = object as HorizontalPodAutoscaler;
      return [formatWorkload({ ...nameOf(object), ...spec?.scaleTargetRef }), spec];
    }),
  );
  let podsLeft = PODS_MAX;
  return inventory.list(...WORKLOAD_KINDS).flatMap((entry) => {
    const name = nameOf(entry.object);
    const owner = entry.object.metadata.ownerReferences?.find(({ controller }) => controller);
    // `kubectl get all -o yaml` also lists the ReplicaSets and pods that a workload created.
    if (owner && inventory.find(owner.kind, name.namespace, owner.name)) return [];
    const template = templateOf(entry);
    const replicas = countReplicas(entry.object, autoscalers.get(formatWorkload(name)));
    const pods = name.kind === 'DaemonSet' ? DAEMON_SET_PODS : replicas;
    const obstacle =
      owner && name.kind === 'Pod'
        ? `It belongs to a ${printable(owner.kind)}, which the lab doesn’t run.`
        : findObstacle(entry.object, template.spec, pods, podsLeft);
    if (obstacle !== undefined) {
      inventory.skip(name, obstacle);
      return [];
    }
    const workload = reduceWorkload(entry.object, template, replicas, namespaces, inventory);
    if (!inventory.accepts(entry, workload.object)) return [];
    if (autoscalers.has(formatWorkload(name))) {
      workload.object.metadata.annotations = { [AUTOSCALED]: 'true' };
      inventory.warn('These ran with their autoscaler’s `minReplicas`', formatWorkload(name));
    }
    warnAboutOmissions(entry.object, template, inventory);
    // It still runs, because it takes up room that the others can't use.
    const omission = findOmission(entry.object, template.spec, inventory);
    if (omission !== undefined) inventory.skip(name, omission);
    podsLeft -= pods;
    return [workload];
  });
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

/** An idle workload is scaled down to its autoscaler's minimum, unless it's at zero already. */
function countReplicas({ spec }: KubeObject, autoscaler?: HorizontalPodAutoscaler['spec']): number {
  const { replicas = 1 } = spec as Spec;
  return autoscaler === undefined || replicas === 0 ? replicas : autoscaler.minReplicas || 1;
}

/** Returns the reason why a workload can't be simulated, if there is one. */
function findObstacle(
  { kind, metadata }: KubeObject,
  pod: PodSpec & { resources?: object; resourceClaims?: object[] },
  pods: number,
  podsLeft: number,
): string | undefined {
  if (metadata.namespace === 'kube-system' && CLUSTER_OWN.test(metadata.name ?? '')) {
    return 'The simulated cluster runs its own component of this name.';
  }
  if (kind === 'Pod' && (pod.restartPolicy || 'Always') !== 'Always') {
    return 'It runs to completion, so it has no availability to measure.';
  }
  if ((pod.schedulerName || 'default-scheduler') !== 'default-scheduler') {
    return `It uses another scheduler, \`${printable(pod.schedulerName!)}\`.`;
  }
  const [field] = Object.keys(pick(pod, 'resources', 'resourceClaims', 'schedulingGates'));
  if (field !== undefined) return `The lab can’t place a pod whose spec sets \`${field}\`.`;
  if (pods === 0) return 'It has no replicas.';
  if (pods <= podsLeft) return undefined;
  return `The simulation runs at most ${PODS_MAX} pods, and this workload would exceed that.`;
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
  const { priorityClassName = '' } = pod;
  const isDefined =
    systemPriorityClasses.some(({ metadata }) => metadata.name === priorityClassName) ||
    inventory.find('PriorityClass', '', priorityClassName) !== undefined;
  if (priorityClassName !== '' && !isDefined) {
    const message = 'These PriorityClasses aren’t defined, so their pods got the default priority';
    inventory.warn(message, priorityClassName);
    delete pod.priorityClassName;
  }
  const labels = template.metadata?.labels ?? {};
  const spec = whole.spec as Spec;
  const volumeClaimTemplates = (spec.volumeClaimTemplates ?? []).map((claim) => ({
    metadata: pick(claim.metadata ?? {}, 'name'),
    spec: reduceClaim(claim.spec),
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
    ...pick(spec, 'serviceName', 'podManagementPolicy', 'ordinals'),
    ...pick({ volumeClaimTemplates }, 'volumeClaimTemplates'),
    template: { metadata: { labels }, spec: pod },
  };
  const object =
    kind === 'Pod'
      ? { ...type, metadata: { name, namespace, labels }, spec: pod }
      : { ...type, metadata: { name, namespace }, spec: controller };
  return {
    object,
    pod,
    labels,
    claims,
    hasClaims: claims.length + volumeClaimTemplates.length > 0,
  };
}

function findClaim(namespace: string, name: string, inventory: Inventory): KubeObject {
  const kind = 'PersistentVolumeClaim';
  const defined = inventory.find(kind, namespace, name);
  if (defined === undefined) {
    const message = 'These claims aren’t defined, so they were assumed to be ReadWriteOnce';
    inventory.warn(message, `${namespace}/${name}`);
  }
  const spec = reduceClaim(defined?.object.spec);
  return { apiVersion: 'v1', kind, metadata: { name, namespace }, spec };
}

/** Uses the StorageClasses of labs/topology/with-storage.ts. */
function reduceClaim({ accessModes = [], resources }: ClaimSpec = {}): ClaimSpec {
  const isShared = accessModes.some((mode) => mode.endsWith('Many'));
  return {
    accessModes: accessModes.length > 0 ? accessModes : ['ReadWriteOnce'],
    storageClassName: isShared ? 'nfs' : 'local',
    resources: { requests: { storage: resources?.requests?.['storage'] ?? '1Gi' } },
  };
}

function warnAboutOmissions(whole: KubeObject, template: PodTemplate, inventory: Inventory): void {
  const name = nameOf(whole);
  const warn = (message: string): void => inventory.warn(message, formatWorkload(name));
  const namespace = inventory.find('Namespace', '', name.namespace)?.object.metadata;
  const marks = [namespace, template.metadata].flatMap((metadata) =>
    Object.entries({ ...metadata?.labels, ...metadata?.annotations }),
  );
  if (marks.some(([key, value]) => INJECTION.test(key) && !/^(?:false|disabled)$/.test(value))) {
    warn('These may get an injected sidecar, whose requests weren’t counted');
  }
  if (template.spec.containers.some(({ lifecycle }) => lifecycle?.preStop)) {
    warn(
      'These ran without their `preStop` hooks, which lengthen drains and a StatefulSet’s downtime',
    );
  }
  if (template.spec.readinessGates?.length) {
    warn('These ran without their readiness gates, so they may take longer to become ready');
  }
}
