/* A team's manifests, reduced to what decides where pods run. See labs/drill/manifests/. */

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
}

/** Where a workload's pods were when its cluster was dumped with `kubectl get`. */
export interface RunningWorkload {
  /** For an operator's pods, this is their owner, which isn't in `Workloads.names`. */
  readonly workload: WorkloadName;
  readonly desired: number;
  /** Its ready pods. Absent if the dump leaves its pods out. */
  readonly pods?: readonly { readonly node: string; readonly zone?: string }[];
  /** True if the dump has the Node of each ready pod. */
  readonly hasNodes: boolean;
  /** True if it has claims whose volumes may keep a pod on its node or in its zone. */
  readonly hasVolumes: boolean;
}

export interface Demand {
  readonly what: string;
  readonly replicas: number;
  /** For each replica. */
  readonly requests: Readonly<Record<string, string>>;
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
  /** The room that a real cluster would need for long-running pods that the drill doesn't run. */
  readonly absent?: readonly Demand[];
  /** Only for a dump of a running cluster. It names real nodes, so it must stay out of links. */
  readonly running?: readonly RunningWorkload[];
}

/** Names the autoscaler's setting that gave a workload its replicas. `true` means `minReplicas`. */
export const AUTOSCALED = 'lab.example.com/autoscaled';

/** The annotation that holds a workload's `priorityClassName` if the manifests don't define it. */
export const UNDEFINED_PRIORITY = 'lab.example.com/undefined-priority';

export function formatWorkload({ kind, namespace, name }: WorkloadName): string {
  return `${kind} ${namespace}/${name}`;
}
