import type { ComponentState, Scene } from '../../../../labs/host/protocol/protocol.ts';
import { findProcess } from '../../../diagram/scene/scene-queries.ts';
import { onHost, type Action } from './action.ts';
import { kubeletPortActions } from './network-actions.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
/** Linux truncates process names to this length, and `pkill -x` matches the truncated name. */
const PROCESS_NAME_MAX = 15;
const SIGNAL_VERBS = { KILL: 'Kill', STOP: 'Freeze', CONT: 'Unfreeze' } as const;

export type RunMode = 'systemd service' | 'static pod' | 'DaemonSet pod';

export function runModeOf(scene: Scene, component: ComponentState): RunMode {
  if (component.name === 'kube-proxy') return 'DaemonSet pod';
  const isPod =
    component.name.startsWith('kube-') || findProcess(scene, component)?.supervisor === 'kubelet';
  return isPod ? 'static pod' : 'systemd service';
}

export function componentActions(scene: Scene, component: ComponentState): Action[] {
  const { host, name, status } = component;
  if (status === 'off' || status === 'absent') return [];
  const process = findProcess(scene, component);
  const mode = runModeOf(scene, component);
  const send = (signal: keyof typeof SIGNAL_VERBS): Action => signalAction(component, mode, signal);
  const actions: Action[] = [];
  if (status === 'frozen') {
    actions.push(send('CONT'), send('KILL'));
  } else {
    const isWanted = process?.isWanted ?? status !== 'stopped';
    if (mode !== 'DaemonSet pod')
      actions.push(startOrStop(component, mode, isWanted ? 'stop' : 'start'));
    if (process ? process.pid !== undefined : status === 'running')
      actions.push(send('KILL'), send('STOP'));
  }
  if (name === 'kubelet') actions.push(...kubeletPortActions(scene, host));
  if (process?.etcd) actions.push(removeMember(host, process.etcd.memberId));
  return actions;
}

function startOrStop(
  { host, name }: ComponentState,
  mode: RunMode,
  kind: 'start' | 'stop',
): Action {
  const isRestore = kind === 'start';
  const [from, to] = isRestore ? ['/root', MANIFESTS] : [MANIFESTS, '/root'];
  const command =
    mode === 'static pod' ? `mv ${from}/${name}.yaml ${to}/` : `systemctl ${kind} ${name}`;
  return {
    label: `${isRestore ? 'Start' : 'Stop'} ${name}`,
    command: onHost(host, command),
    fault: { kind, machine: host, unit: name },
    isMain: true,
    isRestore,
  };
}

function signalAction(
  { host, name }: ComponentState,
  mode: RunMode,
  signal: keyof typeof SIGNAL_VERBS,
): Action {
  const command =
    mode === 'systemd service'
      ? `systemctl kill -s SIG${signal} ${name}`
      : `pkill -${signal} -x ${name.slice(0, PROCESS_NAME_MAX)}`;
  return {
    label: `${SIGNAL_VERBS[signal]} ${name}`,
    command: onHost(host, command),
    fault: { kind: 'kill', machine: host, unit: name, signal: `SIG${signal}` },
    isMain: true,
    isRestore: signal === 'CONT',
  };
}

function removeMember(machine: string, memberId: string): Action {
  return {
    label: 'Remove member',
    command: `etcdctl member remove ${memberId}`,
    fault: { kind: 'remove-member', machine },
    note: 'Run it against another member. Undo: `etcdctl member add` and an empty data directory.',
  };
}
