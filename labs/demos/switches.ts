import type { Move, Switch } from './demo.ts';

export function powerSwitches(...hosts: readonly string[]): Switch[] {
  return hosts.map((machine) => ({
    id: machine,
    label: `Power of ${machine}`,
    off: [{ kind: 'power-off', machine }],
    on: [{ kind: 'power-on', machine }],
  }));
}

/** Stops and starts a systemd unit or a static pod. */
export function componentSwitch(id: string, label: string, machine: string, unit: string): Switch {
  return {
    id,
    label,
    off: [{ kind: 'stop', machine, unit }],
    on: [{ kind: 'start', machine, unit }],
  };
}

export function zoneSwitches(...zones: readonly string[]): Switch[] {
  return zones.map((zone) => ({
    id: zone,
    label: `Power of ${zone}`,
    off: [{ kind: 'zone-off', zone }],
    on: [{ kind: 'zone-on', zone }],
  }));
}

export function move(control: string, label: string): Move {
  return { uses: [control], label };
}

/** Switches off each host or zone in turn, and then all of them back on. */
export function offThenOn(...names: readonly string[]): Move[] {
  const label = names.length === 1 ? `Switch on ${names[0]}` : 'Restore the power';
  return [...names.map((name) => move(name, `Switch off ${name}`)), { uses: names, label }];
}

export function stopThenStart(control: string, name: string): [Move, Move] {
  return [move(control, `Stop ${name}`), move(control, `Start ${name}`)];
}
