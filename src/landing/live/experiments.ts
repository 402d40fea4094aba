/* The front page's experiments. Each picks its victim from the scene, so they can be repeated. */
import type {
  Fault,
  PodState,
  Scene,
  MachineSnapshot,
} from '../../../labs/host/protocol/protocol.ts';
import type { ViewName } from '../../../labs/lessons/kit/definition/steps.ts';

export type ExperimentId = 'pod' | 'worker' | 'control-plane' | 'restore';

export const DEPLOYMENT = 'shop';

/** The reader's past actions that can't be inferred from the cluster's current state. */
export interface History {
  /** `others` are the pods that existed at the time, so a pod that isn't among them is new. */
  readonly deletion?: {
    readonly pod: string;
    readonly others: readonly string[];
    readonly atUs: number;
  };
  readonly restore?: { readonly hosts: readonly string[]; readonly atUs: number };
}

export interface Plan {
  readonly view?: ViewName;
  readonly command?: string;
  readonly faults: readonly Fault[];
  readonly history: History;
}

/** Returns undefined if there is nothing left to break or restore. */
export function planExperiment(id: ExperimentId, scene: Scene, history: History): Plan | undefined {
  switch (id) {
    case 'pod':
      return planDeletion(scene, history);
    case 'worker': {
      const load = (host: string): number =>
        replicasOf(scene).filter((p) => p.node === host).length;
      const [busiest] = hostsUp(scene, 'worker').sort((a, b) => load(b) - load(a));
      return planPowerOff(busiest, 'workloads');
    }
    case 'control-plane': {
      // Prefer the etcd leader's host, so that the reader also sees an election.
      const up = hostsUp(scene, 'control-plane');
      return planPowerOff(up.find((host) => host === etcdLeaderOf(scene)) ?? up[0], 'architecture');
    }
    case 'restore': {
      const hosts = scene.machines.filter(({ isOn }) => !isOn).map(({ name }) => name);
      if (hosts.length === 0) return undefined;
      return {
        faults: hosts.map((machine) => ({ kind: 'power-on', machine })),
        history: { restore: { hosts, atUs: scene.atUs } },
      };
    }
  }
}

/** The Deployment's pods as the API lists them, including terminating ones. */
export function podsOf({ cluster }: Scene): PodState[] {
  return (cluster?.pods ?? []).filter(
    ({ owner, isOrphan }) => owner?.name === DEPLOYMENT && !isOrphan,
  );
}

export function replicasOf(scene: Scene): PodState[] {
  return podsOf(scene).filter(({ status }) => status !== 'Terminating');
}

export function etcdLeaderOf({ cluster }: Scene): string | undefined {
  return cluster?.components.find(({ name, role }) => name === 'etcd' && role === 'leader')?.host;
}

function hostsUp({ machines }: Scene, wanted: MachineSnapshot['role']): string[] {
  return machines.filter(({ role, isOn }) => role === wanted && isOn).map(({ name }) => name);
}

function planPowerOff(machine: string | undefined, view: ViewName): Plan | undefined {
  if (machine === undefined) return undefined;
  return { view, faults: [{ kind: 'power-off', machine }], history: {} };
}

function planDeletion(scene: Scene, history: History): Plan | undefined {
  // Rank the previously deleted pod last. It's still listed if its deletion hasn't reached the API.
  const rank = ({ name, isRunning }: PodState): number =>
    name === history.deletion?.pod ? 2 : Number(!isRunning);
  const [victim] = replicasOf(scene).sort((a, b) => rank(a) - rank(b) || a.createdUs - b.createdUs);
  if (!victim) return undefined;
  const others = podsOf(scene).map(({ name }) => name);
  return {
    view: 'workloads',
    // Without --wait=false, a pod on a dead node would block every later command.
    command: `kubectl delete pod ${victim.name} --wait=false`,
    faults: [],
    history: { ...history, deletion: { pod: victim.name, others, atUs: scene.atUs } },
  };
}
