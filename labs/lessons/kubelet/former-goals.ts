/* What passed each step before it had tasks. Teams' pages may still have those commands. */
import type { MachineSnapshot, Scene } from '../../observers/scene-shape.ts';
import { EARLIEST_EVICTION_US, viewAt } from '../kit/checks/checks.ts';
import {
  CREATE_DEPLOYMENT,
  GET_NODES,
  GET_PODS,
  HTTP_CLIENT,
  matches,
  ran,
  requested,
  visitedWorkers,
} from '../kit/checks/programs.ts';
import type { History, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { NOT_READY_US } from './node-failure.ts';

const DELETE_MIRROR = /^DELETE .*\/pods\/kube-apiserver-/;

export function listedReplicas({ programs, scene }: LabView): boolean {
  const isLook = (program: ProgramRun): boolean =>
    ran(program, GET_PODS) || ran(program, /kubectl (get|describe|rollout status) deploy/);
  const made = programs.findIndex(
    (one) => ran(one, CREATE_DEPLOYMENT) || workersWithReplicas(one.scene) > 0,
  );
  const scenes = [scene, ...programs.map((one) => one.scene)];
  return (
    scenes.some((one) => workersWithReplicas(one) > 1) &&
    made !== -1 &&
    programs.slice(made).some(isLook)
  );
}

export function sawContainers({ programs }: LabView): boolean {
  const deleted = programs.findIndex((program) => requested(program, DELETE_MIRROR));
  return deleted !== -1 && programs.slice(deleted).some((one) => ran(one, /crictl .*\bps\b/));
}

export function reachedSilentNode({ programs }: LabView): boolean {
  return (
    programs.some(hasVisitedSilent) &&
    programs.some(
      (one, at) => matches(one, GET_NODES) && silenceOf(viewAt(programs, at)) >= NOT_READY_US,
    )
  );
}

export function reachedEvictedPod({ programs }: LabView): boolean {
  return programs.some(
    (one, at) =>
      (hasVisitedPod(one) || hasVisitedSilent(one)) &&
      silenceOf(viewAt(programs, at)) >= EARLIEST_EVICTION_US,
  );
}

/** Whether the program got a response from a worker whose kubelet is down. */
function hasVisitedSilent(program: ProgramRun): boolean {
  return program.code === 0 && visitedWorkers(program).some(isSilent);
}

/** Whether a `curl` to a non-node address succeeded while a worker with pods had no kubelet. */
function hasVisitedPod(program: ProgramRun): boolean {
  return (
    matches(program, HTTP_CLIENT) &&
    requested(program, /^(GET|HEAD) /) &&
    visitedWorkers(program).length === 0 &&
    program.scene.machines.some((machine) => isSilent(machine) && machine.userPods !== undefined)
  );
}

/** How many workers run replicas of the most widely spread workload. */
function workersWithReplicas({ machines }: Scene): number {
  const names = machines.map(({ userPods = [] }) => userPods.map(({ name }) => name));
  const counts = names.flat().map((name) => names.filter((some) => some.includes(name)).length);
  return Math.max(0, ...counts);
}

/** Whether this is a powered-on worker whose kubelet is stopped or frozen. */
function isSilent({ role, isOn, units }: MachineSnapshot): boolean {
  return (
    role === 'worker' &&
    isOn &&
    units.some((unit) => unit.name === 'kubelet' && (unit.state !== 'active' || unit.isFrozen))
  );
}

function hasSilent({ machines }: Scene): boolean {
  return machines.some(isSilent);
}

/** How many microseconds a kubelet has been down, or 0 if all are running. */
function silenceOf({ scene, programs }: History): number {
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
