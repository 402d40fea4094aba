/** Checks the maintenance task, using each HAProxy's live state rather than its config file. */
import type { MachineSnapshot } from '../../observers/scene-shape.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export function checkOutOfRotation(view: LabView): string | undefined {
  const { scene } = view;
  const balancers = scene.machines.filter(({ role }) => role === 'balancer');
  const off = balancers.find(({ isOn }) => !isOn);
  if (off) return `\`${off.name}\` is off, so the other host is a single point of failure.`;
  if (countServing(scene, 'kube-apiserver') < 3) {
    return 'All three API servers have to stay running and ready.';
  }
  if (scene.links.some(({ state }) => state === 'cut')) {
    return 'A partition leaves open connections hanging. Restore the network.';
  }
  for (const host of balancers) {
    const down = ['haproxy', 'keepalived'].find((unit) => !isActive(host, unit));
    if (down) return `\`${down}\` isn’t running on \`${host.name}\`.`;
    const missing = ['cp-1', 'cp-2'].find((backend) => !isInRotation(host, backend));
    if (missing) return `\`${missing}\` has to be in rotation on \`${host.name}\`.`;
  }
  const using = balancers.filter((host) => isInRotation(host, 'cp-3'));
  if (using.length === 0) return undefined;
  if (using.every(({ name }) => isEdited(view, name))) {
    const hosts = using.map(({ name }) => `\`${name}\``).join(' and ');
    return `HAProxy on ${hosts} hasn’t read your edit, so it still uses \`cp-3\`. Reload it.`;
  }
  return using.some(({ heldAddresses }) => heldAddresses?.length)
    ? 'The HAProxy that holds the virtual IP still sends connections to `cp-3`.'
    : '`cp-3` is out of rotation for now, but a failover would bring it back.';
}

/** Whether the host's config file leaves `cp-3` out, whatever the running HAProxy does. */
function isEdited({ file }: LabView, host: string): boolean {
  const config = file?.(host, '/etc/haproxy/haproxy.cfg');
  const inRotation = /^\s*server\s+cp-3\b(?![^#\n]*\b(disabled|weight\s+0)\b)/m;
  return config !== undefined && !inRotation.test(config);
}

function isActive({ units }: MachineSnapshot, unit: string): boolean {
  return units.some(
    ({ name, state, isFrozen }) => name === unit && state === 'active' && !isFrozen,
  );
}

function isInRotation({ units }: MachineSnapshot, backend: string): boolean {
  const servers = units.flatMap(({ balancer }) => balancer?.servers ?? []);
  return servers.some(({ name, isUp, isDrained }) => name === backend && isUp && !isDrained);
}
