import type { Scene } from '../../observers/scene-shape.ts';
import { miss, power, type StateCheck } from '../kit/tasks/index.ts';

const oneOff = power('off', { role: 'balancer' });

/** A shutdown gives up the virtual IP before the host is off, so this looks further back. */
export const holderOff: StateCheck = {
  ...oneOff,
  breaks: /^lb-/,
  judge(view, since) {
    const verdict = oneOff.judge(view, since);
    if (verdict !== 'done') return verdict;
    const before = view.scenesBeforeInputs?.findLast(hasPair);
    // `lb-1` has the higher priority, so it holds the virtual IP at the start.
    const holder = before?.machines.find((host) => host.heldAddresses?.length)?.name ?? 'lb-1';
    const { name } = view.scene.machines.find(({ isOn, role }) => role === 'balancer' && !isOn)!;
    return name === holder
      ? verdict
      : miss(
          `\`${name}\` was the standby, so nothing failed over. ` +
            'Power it on, and the other one off.',
        );
  },
};

function hasPair({ machines }: Scene): boolean {
  const units = machines.flatMap((host) => (host.isOn ? host.units : []));
  return (
    units.filter(({ name, state }) => name === 'keepalived' && state === 'active').length === 2
  );
}
