import type { ObservedHost } from '../../state/hosts.ts';
import { listActions, listFaults } from '../blame/actions.ts';
import { causeOf, latestOf, type Cause, type Finding } from '../finding.ts';
import { aboutHost, type Statement } from '../statement.ts';
import type { World } from '../world.ts';

export function isRebooting(world: World, host: ObservedHost): boolean {
  const last = listActions(world, host, 'power').at(-1);
  return !host.machine.isOn && last?.what === 'reboot' && blamePower(world, host)?.origin === last;
}

export function whyOff(world: World, host: ObservedHost): Finding | undefined {
  const { machine, name } = host;
  if (machine.isOn) return undefined;
  const find = (): Finding => {
    const cause = blamePower(world, host);
    const isBrief = isRebooting(world, host);
    return {
      ...aboutPower(name, isBrief ? 'rebooting' : 'powered off'),
      place: name,
      topic: 'power',
      evidence: isBrief ? undefined : [`ping -c 1 -W 1 ${name}`, ' 0 received'],
      causes: [cause],
      next: isBrief ? `${name} will be back in a few seconds.` : undefined,
    };
  };
  return world.once<Finding | undefined>(`power ${name}`, find, undefined);
}

/** Powering off a host that's already off changes nothing, so later faults don't count. */
function blamePower(world: World, host: ObservedHost): Cause | undefined {
  const { machine, name } = host;
  const isThen = ({ atUs }: { atUs: number }): boolean => atUs === machine.lostPowerUs;
  const { zone } = world.cluster.topology.machines.find((spec) => spec.name === name)!;
  const cut = listFaults(world, 'power-off').find(
    (one) => isThen(one) && one.what.machine === name,
  );
  const lost = listFaults(world, 'zone-off').find((one) => isThen(one) && one.what.zone === zone);
  return (
    causeOf(cut, `powered off ${name}`) ??
    causeOf(lost, `powered off the zone ${zone}, which includes ${name}`) ??
    blameShutdown(world, host)
  );
}

function blameShutdown(world: World, host: ObservedHost): Cause | undefined {
  const last = listActions(world, host, 'power').at(-1);
  return causeOf(last, `${last?.what === 'reboot' ? 'rebooted' : 'shut down'} ${host.name}`);
}

/** What last made a host that's on now start afresh. */
export function blameBoot(world: World, host: ObservedHost): Cause | undefined {
  if (host.machine.bootCount < 2) return undefined;
  return latestOf([blamePower(world, host), blameShutdown(world, host)]);
}

/** A host stops its services one by one before it loses power. */
export function whyShuttingDown(world: World, host: ObservedHost): Finding | undefined {
  if (!host.machine.isOn || host.machine.systemd.shutdownKind === undefined) return undefined;
  const causes = [blameShutdown(world, host)];
  return { ...aboutPower(host.name, 'shutting down'), place: host.name, topic: 'power', causes };
}

function aboutPower(host: string, state: string): Statement {
  return aboutHost(host, (hosts, areMany) => `${hosts} ${areMany ? 'are' : 'is'} ${state}.`);
}
