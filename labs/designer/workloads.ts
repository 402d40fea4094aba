/* A team's manifests, reduced to what decides where pods run. See labs/host/drill/manifests/. */

export interface WorkloadName {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** Something that may run pods, but has no verdict. */
export interface Unjudged {
  /** Such as `Prometheus monitoring/k8s`. */
  readonly what: string;
  /** A sentence, with `code` in backticks. */
  readonly why: string;
  /** Set if it has a verdict for everything but the loss or partition of a zone. */
  readonly only?: 'zone';
}

export interface Workloads {
  /**
   * The objects to create, in order, each as one line of JSON. They hold no Secret, ConfigMap,
   * environment variable or argument, so a link can carry them.
   */
  readonly objects: readonly string[];
  /** The Deployments, StatefulSets, DaemonSets, ReplicaSets and bare pods among them. */
  readonly names: readonly WorkloadName[];
  /** True if one has claims, so that the cluster needs the StorageClasses `local` and `nfs`. */
  readonly needsStorage: boolean;
  /** True if one, other than a DaemonSet, tolerates the control plane's taint or names its node. */
  readonly mayUseControlPlane: boolean;
  /** A workload that is also in `names` runs, but only to take up room. */
  readonly unjudged: readonly Unjudged[];
  /** What the reader should know about the files, such as an object that two of them define. */
  readonly warnings: readonly string[];
}

/** The annotation on a workload whose replicas come from an autoscaler's `minReplicas`. */
export const AUTOSCALED = 'lab.example.com/autoscaled';

export function formatWorkload({ kind, namespace, name }: WorkloadName): string {
  return `${kind} ${namespace}/${name}`;
}
