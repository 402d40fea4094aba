/* What runs on the workers, and how long a worker's kubelet has been down. */
import type { Scene, MachineSnapshot } from '../../observers/scene-shape.ts';
import type { History, ProgramRun } from '../kit/definition/lesson.ts';

/** Advice on how to get replicas running on both workers. */
export function adviseSpread(scene: Scene): string {
  if (hasSilent(scene)) {
    return 'Both workers need replicas first, but one is not reporting. Start its kubelet.';
  }
  const copies = scene.machines.flatMap(({ userPods = [] }) => userPods.map(({ count }) => count));
  if (copies.length === 0) return 'No replicas are running. Create a Deployment with three.';
  // While fewer than three are running, the others may still be about to start on the other worker.
  if (Math.max(...copies) < 3) return 'Fewer than three replicas are running. Scale to three.';
  return 'All replicas are on one worker. Delete the pods so that they spread over both.';
}

/** Whether a worker's kubelet has come back and stopped some of the pods it was running. */
export function hasEnded(before: Scene, after: Scene): boolean {
  return before.machines.some((then, at) => {
    const now = after.machines[at]!;
    return isSilent(then) && !isSilent(now) && countServers(now) < countServers(then);
  });
}

/** Counts a worker's web servers: the replicas plus the node's own `web` pod. */
function countServers({ userPods = [], application }: MachineSnapshot): number {
  return userPods.reduce((sum, { count }) => sum + count, application?.isAnswering ? 1 : 0);
}

/** How many workers run replicas of the most widely spread workload. */
export function workersWithReplicas({ machines }: Scene): number {
  const names = machines.map(({ userPods = [] }) => userPods.map(({ name }) => name));
  const counts = names.flat().map((name) => names.filter((some) => some.includes(name)).length);
  return Math.max(0, ...counts);
}

/** Whether this is a powered-on worker whose kubelet is stopped or frozen. */
export function isSilent({ role, isOn, units }: MachineSnapshot): boolean {
  return (
    role === 'worker' &&
    isOn &&
    units.some((unit) => unit.name === 'kubelet' && (unit.state !== 'active' || unit.isFrozen))
  );
}

export function hasSilent({ machines }: Scene): boolean {
  return machines.some(isSilent);
}

/** How many microseconds a kubelet has been down, or 0 if all are running. */
export function silenceOf({ scene, programs }: History): number {
  const stops = scene.machines.filter(isSilent).map((machine) => {
    const { stoppedUs } = machine.units.find(({ name }) => name === 'kubelet')!;
    return stoppedUs ?? silentSinceUs(scene, programs);
  });
  return stops.length === 0 ? 0 : scene.atUs - Math.min(...stops);
}

/** A frozen kubelet has no stop time, so use the first program that ended while it was frozen. */
function silentSinceUs(scene: Scene, programs: readonly ProgramRun[]): number {
  const lastHeard = programs.findLastIndex((program) => !hasSilent(program.scene));
  return programs[lastHeard + 1]?.scene.atUs ?? scene.atUs;
}
