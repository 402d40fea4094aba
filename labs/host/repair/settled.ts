import type { Node } from '../../cluster/api/index.ts';
import { readObject } from '../../lessons/kit/checks/api-objects.ts';
import type {
  MachineSnapshot,
  StaticPodSnapshot,
  UnitSnapshot,
} from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { enabledUnits } from './services.ts';
import { isLeftAlone, managedMachines, type RepairContext } from './repair-context.ts';
import { viewKubelet } from './static-pods.ts';

/**
 * True once the cluster has converged:
 * - if a majority of etcd members are running, each knows the leader
 * - every API server that can reach etcd is ready, and the load balancer uses exactly those
 * - the controller manager and the scheduler each have one leader
 * - the kubelet beside each ready API server has listed its pods, so it acts on manifest changes
 */
export function isSettled(context: RepairContext): boolean {
  const machines = context.view.scene.machines.map((one) =>
    withoutBrokenPods(context, withInstalledPods(context, one)),
  );
  const isUp = managedMachines(context).every(
    (machine) =>
      !machine.isOn ||
      (machine.systemd.isBooted &&
        enabledUnits(context, machine).every(
          (unit) => machine.systemd.find(`${unit}.service`)?.state === 'active',
        )),
  );
  const pods = machines.flatMap((machine) => machine.pods);
  const areOthersGone = pods.every((pod) => pod.hasManifest || pod.state === 'absent');
  const areKubeletsSynced = machines.every(
    (one) =>
      !one.pods.some(({ apiserver }) => apiserver?.isReady) ||
      !viewKubelet(context.cluster.machine(one.name))?.awaitsApi,
  );
  const isSteady = isUp && areOthersGone && areKubeletsSynced;
  return isSteady && areMembersServing(machines) && areServersReady(machines);
}

/** False while the API still lists a node as lost, although its kubelet is running again. */
export function areNodesReporting(context: RepairContext): boolean {
  return managedMachines(context).every(({ isOn, name, systemd }) => {
    if (!isOn || systemd.find('kubelet.service')?.state !== 'active') return true;
    const node = readObject<Node>(context.view, `/registry/minions/${name}`);
    return node?.status?.conditions?.find(({ type }) => type === 'Ready')?.status !== 'Unknown';
  });
}

/** Ignores static pods that kubeadm hasn't set up, and unready ones on a `left-alone` host. */
function withInstalledPods(context: RepairContext, machine: MachineSnapshot): MachineSnapshot {
  const files = context.baseline.filesOf(context.cluster.machine(machine.name));
  const pods = machine.pods.filter(({ apiserver, etcd, manager, name, scheduler, state }) =>
    isLeftAlone(context, machine.name)
      ? (apiserver?.isReady ?? manager?.isLeader ?? scheduler?.isLeader ?? etcd?.leaderId)
      : manifestPath(name) in files || state === 'running',
  );
  return { ...machine, pods };
}

/**
 * Treats a pod as removed if the step deliberately breaks its manifest, since it will never serve.
 */
function withoutBrokenPods(
  { cluster, starts }: RepairContext,
  machine: MachineSnapshot,
): MachineSnapshot {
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

type Program = StaticPodSnapshot | UnitSnapshot;

function programsOf({ isOn, pods, units }: MachineSnapshot): Program[] {
  return isOn ? [...pods, ...units].filter(({ isFrozen }) => !isFrozen) : [];
}

function areMembersServing(machines: readonly MachineSnapshot[]): boolean {
  const members = machines.filter(({ pods, units }) =>
    [...pods, ...units].some(({ name }) => name === 'etcd'),
  );
  const wanted = members.filter((machine) => isWanted(machine, 'etcd'));
  if (wanted.length <= members.length / 2) return true;
  return wanted.every((machine) =>
    programsOf(machine).some(({ etcd }) => etcd?.leaderId !== undefined),
  );
}

function areServersReady(machines: readonly MachineSnapshot[]): boolean {
  const programs = machines.flatMap(programsOf);
  // Nothing can renew a Lease until the alarm is cleared, so waiting wouldn't help.
  if (programs.some(({ etcd }) => etcd?.hasNoSpace)) return true;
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
    // Each instance uses its local API server, so it can't work unless that one is ready.
    const wanted = ready.filter((machine) => isWanted(machine, name));
    if (working.length < wanted.length) return false;
    // A partitioned or frozen instance believes for a while that it's still the leader.
    const leaders = working.filter(({ isLeader }) => isLeader);
    if (wanted.length > 0 && leaders.length !== 1) return false;
  }
  const names = ready.map(({ name }) => name);
  const servers = programs.flatMap(({ balancer }) => balancer?.servers ?? []);
  return servers.every(({ name, isUp }) => isUp === names.includes(name));
}

/** True if the host should be running a program, as a systemd service or a static pod. */
function isWanted({ isOn, pods, units }: MachineSnapshot, program: string): boolean {
  const pod = pods.find(({ name }) => name === program);
  const unit = units.find(({ name }) => name === program);
  const isMeant = pod?.hasManifest === true || (unit !== undefined && unit.state !== 'inactive');
  return isOn && isMeant && pod?.isFrozen !== true && unit?.isFrozen !== true;
}

/** False if the host's API server depends on a local etcd member that is down or has no leader. */
function hasStore(machine: MachineSnapshot): boolean {
  const own = machine.pods.find(({ name }) => name === 'etcd');
  return own === undefined || programsOf(machine).some(({ etcd }) => etcd?.leaderId !== undefined);
}
