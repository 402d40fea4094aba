import type { SeenMachine, SeenPod, SeenUnit } from '../../topology/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { enabledUnits } from './services.ts';
import { isLeftAlone, managedMachines, type Situation } from './situation.ts';

/**
 * True where all that runs has come to rest: what can serve does serve, and others have noticed.
 *
 * Members that are a majority know a leader; an API server with such a member is ready, and the
 * balancer sends requests to it and to no other; of the controller managers one works.
 */
export function isSettled(situation: Situation): boolean {
  const machines = situation.view.scene.machines.map((one) =>
    withoutBrokenPods(situation, withInstalledPods(situation, one)),
  );
  const isUp = managedMachines(situation).every(
    (machine) =>
      !machine.isOn ||
      (machine.systemd.isBooted &&
        enabledUnits(situation, machine).every(
          (unit) => machine.systemd.find(`${unit}.service`)?.state === 'active',
        )),
  );
  const pods = machines.flatMap((machine) => machine.pods);
  const areOthersGone = pods.every((pod) => pod.hasManifest || pod.state === 'absent');
  return isUp && areOthersGone && areMembersServing(machines) && areServersReady(machines);
}

/** Nothing waits for a static pod that kubeadm hasn't set up, or on a host that is left alone. */
function withInstalledPods(situation: Situation, machine: SeenMachine): SeenMachine {
  const files = situation.baseline.filesOf(situation.cluster.machine(machine.name));
  const pods = machine.pods.filter(({ apiserver, etcd, manager, name, scheduler, state }) =>
    isLeftAlone(situation, machine.name)
      ? (apiserver?.isReady ?? manager?.isLeader ?? scheduler?.isLeader ?? etcd?.leaderId)
      : manifestPath(name) in files || state === 'running',
  );
  return { ...machine, pods };
}

/** A pod whose manifest the step wants broken is as good as removed: it will never serve. */
function withoutBrokenPods({ cluster, starts }: Situation, machine: SeenMachine): SeenMachine {
  const isBroken = (pod: string): boolean =>
    starts.some(
      (start) =>
        start.kind === 'file' &&
        start.machine === machine.name &&
        start.brokenPod === pod &&
        cluster.machine(machine.name).files.read(start.path)?.includes(start.text),
    );
  const pods = machine.pods.map((pod) =>
    isBroken(pod.name) ? { ...pod, hasManifest: false } : pod,
  );
  return { ...machine, pods };
}

type Program = SeenPod | SeenUnit;

function programsOf({ isOn, pods, units }: SeenMachine): Program[] {
  return isOn ? [...pods, ...units].filter(({ isFrozen }) => !isFrozen) : [];
}

function areMembersServing(machines: readonly SeenMachine[]): boolean {
  const members = machines.filter(({ pods, units }) =>
    [...pods, ...units].some(({ name }) => name === 'etcd'),
  );
  const wanted = members.filter((machine) => isWanted(machine, 'etcd'));
  if (wanted.length <= members.length / 2) return true;
  return wanted.every((machine) =>
    programsOf(machine).some(({ etcd }) => etcd?.leaderId !== undefined),
  );
}

function areServersReady(machines: readonly SeenMachine[]): boolean {
  const programs = machines.flatMap(programsOf);
  const hasLeader = programs.some(({ etcd }) => etcd?.role === 'leader');
  const ready = machines.filter((machine) =>
    programsOf(machine).some(({ apiserver }) => apiserver?.isReady === true),
  );
  const unready = machines.filter((machine) => !ready.includes(machine));
  if (hasLeader && unready.some((one) => isWanted(one, 'kube-apiserver') && hasStore(one)))
    return false;
  const elected = [
    ['kube-controller-manager', programs.flatMap(({ manager }) => manager ?? [])],
    ['kube-scheduler', programs.flatMap(({ scheduler }) => scheduler ?? [])],
  ] as const;
  for (const [name, working] of elected) {
    // Each asks the API server beside it, and gives up without.
    const wanted = ready.filter((machine) => isWanted(machine, name));
    if (working.length < wanted.length) return false;
    // One that was cut off or frozen takes itself for the leader until it notices.
    const leaders = working.filter(({ isLeader }) => isLeader);
    if (wanted.length > 0 && leaders.length !== 1) return false;
  }
  const names = ready.map(({ name }) => name);
  const servers = programs.flatMap(({ balancer }) => balancer?.servers ?? []);
  return servers.every(({ name, isUp }) => isUp === names.includes(name));
}

/** True where a machine is to run a program: its service, or a static pod with its manifest. */
function isWanted({ isOn, pods, units }: SeenMachine, program: string): boolean {
  const pod = pods.find(({ name }) => name === program);
  const unit = units.find(({ name }) => name === program);
  const isMeant = pod?.hasManifest === true || (unit !== undefined && unit.state !== 'inactive');
  return isOn && isMeant && pod?.isFrozen !== true && unit?.isFrozen !== true;
}

/** False for a machine whose API server asks a member of its own that is out. */
function hasStore(machine: SeenMachine): boolean {
  const own = machine.pods.find(({ name }) => name === 'etcd');
  return own === undefined || programsOf(machine).some(({ etcd }) => etcd?.leaderId !== undefined);
}
