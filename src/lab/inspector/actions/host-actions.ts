import type { NodeState, MachineSnapshot } from '../../../../labs/host/protocol/protocol.ts';
import { onHost, type Action } from './action.ts';

/** etcd warns about an fsync that takes longer than a second. */
const SLOW_SYNC_MS = 1_200;
const REAL_HARDWARE = 'The command is for real hardware and isn’t available in the lab.';

export function powerAction({ name, isOn }: MachineSnapshot): Action {
  const state = isOn ? 'off' : 'on';
  return {
    label: `Power ${state}`,
    command: `ipmitool -H ${name}-bmc power ${state}`,
    fault: { kind: `power-${state}`, machine: name },
    note: REAL_HARDWARE,
    isMain: true,
    isRestore: !isOn,
  };
}

export function rebootAction({ name }: MachineSnapshot): Action {
  return {
    label: 'Reboot',
    command: onHost(name, 'reboot'),
    fault: { kind: 'reboot', machine: name },
    isMain: true,
  };
}

export function diskActions({ name: machine, disk }: MachineSnapshot): Action[] {
  const fill: Action = {
    label: 'Fill disk',
    command: onHost(machine, 'fallocate -l $(df --output=avail -B1 / | tail -1) ~/filler'),
    fault: { kind: 'fill-disk', machine },
  };
  const slowDown: Action = {
    label: 'Slow down disk',
    command: 'fio --name=neighbour --rw=randwrite --fsync=1 --time_based --runtime=1h',
    fault: { kind: 'slow-disk', machine, syncMs: SLOW_SYNC_MS },
    note: REAL_HARDWARE,
  };
  const repair: Action = {
    label: 'Repair disk',
    command: onHost(machine, 'rm -f ~/filler'),
    fault: { kind: 'repair-disk', machine },
    note: 'The button also restores the disk’s speed.',
    isRestore: true,
  };
  return [
    ...(disk?.isFull ? [] : [fill]),
    ...(disk && disk.syncMs >= SLOW_SYNC_MS ? [] : [slowDown]),
    ...(disk ? [repair] : []),
  ];
}

export function nodeActions({ name, isCordoned }: NodeState): Action[] {
  return [
    isCordoned
      ? { label: 'Uncordon', command: `kubectl uncordon ${name}`, isRestore: true }
      : { label: 'Cordon', command: `kubectl cordon ${name}`, isMain: true },
    {
      label: 'Drain',
      command: `kubectl drain ${name} --ignore-daemonsets --force --timeout=60s`,
      note: '`--force` also evicts pods without a controller. Those aren’t recreated.',
      isMain: true,
    },
  ];
}

export function zoneActions(zone: string, machines: readonly MachineSnapshot[]): Action[] {
  return (['off', 'on'] as const).flatMap((state): Action[] => {
    const isRestore = state === 'on';
    const hosts = machines.filter(({ isOn }) => isOn !== isRestore).map(({ name }) => name);
    if (hosts.length === 0) return [];
    const command = `for h in ${hosts.join(' ')}; do ipmitool -H $h-bmc power ${state}; done`;
    const fault = { kind: `zone-${state}`, zone } as const;
    return [
      {
        label: `Power ${state} ${zone}`,
        command,
        fault,
        note: REAL_HARDWARE,
        isMain: true,
        isRestore,
      },
    ];
  });
}
