/* A common view of a host's processes: systemd units and the kubelet's static pods. */
import type {
  ComponentDetails,
  MachineSnapshot,
  StaticPodSnapshot,
  UnitSnapshot,
} from '../../../labs/host/protocol/protocol.ts';

export type ProcessState = 'running' | 'starting' | 'stopping' | 'stopped' | 'failed' | 'frozen';

export interface ProcessView extends ComponentDetails {
  readonly name: string;
  readonly supervisor: 'systemd' | 'kubelet';
  readonly state: ProcessState;
  /** Missing if no process is running. */
  readonly pid?: number;
  /**
   * Whether it should be running: a static pod has a manifest, or a unit isn't stopped or failed.
   */
  readonly isWanted: boolean;
}

/** Units that run on every host and aren't the subject of any lab. */
const BACKGROUND = new Set(['ssh', 'sshd']);

export function processesOf(machine: MachineSnapshot): readonly ProcessView[] {
  const units = machine.units.filter((unit) => !BACKGROUND.has(unit.name)).map(ofUnit);
  const hasKubelet = units.some(({ name, state }) => name === 'kubelet' && state === 'running');
  return [...units, ...machine.pods.map((pod) => ofPod(pod, hasKubelet))];
}

function ofUnit(unit: UnitSnapshot): ProcessView {
  const state = unitState(unit);
  const isWanted = state !== 'stopped' && state !== 'failed';
  return { ...unit, supervisor: 'systemd', state, isWanted };
}

function ofPod(pod: StaticPodSnapshot, hasKubelet: boolean): ProcessView {
  return {
    ...pod,
    supervisor: 'kubelet',
    state: podState(pod, hasKubelet),
    isWanted: pod.hasManifest,
  };
}

function unitState(unit: UnitSnapshot): ProcessState {
  if (unit.isFrozen) return 'frozen';
  switch (unit.state) {
    case 'active':
      return 'running';
    case 'activating':
      return 'starting';
    case 'deactivating':
      return 'stopping';
    case 'inactive':
      return 'stopped';
    case 'failed':
      return 'failed';
  }
}

/** A static pod can only be starting or stopping while the kubelet is running (`hasKubelet`). */
function podState(pod: StaticPodSnapshot, hasKubelet: boolean): ProcessState {
  if (pod.isFrozen) return 'frozen';
  if (pod.state === 'running') return pod.hasManifest || !hasKubelet ? 'running' : 'stopping';
  return pod.hasManifest && hasKubelet ? 'starting' : 'stopped';
}
