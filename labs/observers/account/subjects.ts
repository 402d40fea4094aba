/*
 * The things that a fact can be about. Where a component's belief can differ from the truth, a
 * subject has a field for each.
 */
import type { MachineSnapshot, Scene } from '../scene-shape.ts';
import type { ComponentState, PodState } from '../state/state-shape.ts';

export interface Subjects {
  readonly host: Pick<MachineSnapshot, 'isOn' | 'name' | 'role'>;
  readonly component: ComponentState & {
    /** It's running, and has no problem. */
    readonly isWorking: boolean;
  };
  readonly node: {
    readonly name: string;
    readonly role: MachineSnapshot['role'] | undefined;
    readonly isOn: boolean;
    /** As the API lists it. */
    readonly isReady: boolean;
    readonly isOutOfService: boolean;
  };
  /** An API server behind a load balancer. */
  readonly backend: {
    readonly host: string;
    readonly isOn: boolean;
    /** As the load balancer lists it. */
    readonly isUp: boolean;
  };
  readonly pod: Pick<
    PodState,
    'isReady' | 'isRunning' | 'name' | 'namespace' | 'node' | 'status'
  > & {
    /** Its workload's name, or else its own. */
    readonly app: string;
    readonly isScheduled: boolean;
    readonly isOnDeadNode: boolean;
    readonly isTerminating: boolean;
    /** It's really running, and the API lists it as ready and wanted. */
    readonly isServing: boolean;
  };
  /** One pod IP in the Service rules of a worker that has power. */
  readonly rule: {
    readonly service: string;
    readonly node: string;
    /** The node of the pod that has this IP, if the API knows of one. */
    readonly podNode: string | undefined;
    /** A running pod has this IP. */
    readonly isLive: boolean;
  };
}

export type SubjectKind = keyof Subjects;

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

const LISTS: { readonly [Kind in SubjectKind]: (scene: Scene) => readonly Subjects[Kind][] } = {
  host: ({ machines }) => machines,
  component: listComponents,
  node: listNodes,
  backend: listBackends,
  pod: listPods,
  rule: listRules,
};

export function listSubjects<Kind extends SubjectKind>(
  scene: Scene,
  kind: Kind,
): readonly Subjects[Kind][] {
  return LISTS[kind](scene);
}

function findHost({ machines }: Scene, host: string | undefined): MachineSnapshot | undefined {
  return machines.find(({ name }) => name === host);
}

function listComponents({ cluster }: Scene): Subjects['component'][] {
  return (cluster?.components ?? []).map((component) => ({
    ...component,
    isWorking: component.status === 'running' && component.problem === undefined,
  }));
}

function listNodes(scene: Scene): Subjects['node'][] {
  return (scene.cluster?.nodes ?? []).map(({ isReady, name, taints }) => {
    const { isOn = false, role } = findHost(scene, name) ?? {};
    const isOutOfService = taints.some((taint) => taint.startsWith(OUT_OF_SERVICE));
    return { name, role, isOn, isReady, isOutOfService };
  });
}

function listBackends(scene: Scene): Subjects['backend'][] {
  const units = scene.machines.flatMap(({ units }) => units);
  const servers = units.find(({ balancer }) => balancer)?.balancer?.servers ?? [];
  return servers.map(({ isUp, name }) => ({
    host: name,
    isOn: findHost(scene, name)?.isOn === true,
    isUp,
  }));
}

function listPods(scene: Scene): Subjects['pod'][] {
  return (scene.cluster?.pods ?? []).map((pod) => {
    const isTerminating = pod.status === 'Terminating';
    return {
      ...pod,
      app: pod.owner?.name ?? pod.name,
      isScheduled: pod.node !== undefined,
      isOnDeadNode: findHost(scene, pod.node)?.isOn === false,
      isTerminating,
      isServing: pod.isRunning && pod.isReady && !isTerminating,
    };
  });
}

function listRules({ cluster, machines }: Scene): Subjects['rule'][] {
  const { pods = [], services = [] } = cluster ?? {};
  const workers = machines.filter(({ isOn, role }) => isOn && role === 'worker');
  return services.flatMap(({ name: service, rules }) =>
    workers.flatMap(({ name: node }) =>
      (rules[node] ?? []).map((target) => {
        const holders = pods.filter(({ ip }) => ip === target);
        const isLive = holders.some(({ isRunning }) => isRunning);
        return { service, node, podNode: holders[0]?.node, isLive };
      }),
    ),
  );
}
