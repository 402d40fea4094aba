/* Faults of the network and disks, whether or not a request has run into them. */
import { takeScene } from '../../scene.ts';
import { proxyRulesOn } from '../../state/services.ts';
import type { Finding } from '../finding.ts';
import { whyFull, whySlowDisk } from '../rules/disks.ts';
import { whySplitBrain } from '../rules/load-balancers.ts';
import { whyBlocked } from '../rules/network.ts';
import type { World } from '../world.ts';

export interface HostFault {
  readonly finding: Finding;
  /** Whether it can hurt nothing but the API or etcd, so it's survived while they work. */
  readonly isTolerated: boolean;
}

const CONTROL_PLANE_PORTS = [2379, 2380, 6443];
const LINK_STATES = { cut: 'partitioned', slow: 'slow', lossy: 'lossy' };

export const whyLinksFail = (world: World): Finding[] =>
  [...listLinkFaults(world)].map(({ finding }) => finding);

function* listLinkFaults(world: World): Generator<HostFault> {
  for (const { from, state, to } of takeScene(world.cluster).links) {
    const [client, server] = [world.host(from)!, world.host(to)!];
    const found = whyBlocked(world, client, server, 0);
    const text = `The network from ${from} to ${to} is ${LINK_STATES[state]}.`;
    if (found.length === 0)
      yield { finding: { text, place: from, topic: 'network' }, isTolerated: true };
    const isTolerated = client.role !== 'worker' && server.role !== 'worker';
    for (const finding of found) yield { finding, isTolerated };
  }
}

export function* listHostFaults(world: World): Generator<HostFault> {
  const split = whySplitBrain(world);
  if (split) yield { finding: split, isTolerated: false };
  yield* listLinkFaults(world);
  for (const { closedPorts = [], disk, isOn, name } of takeScene(world.cluster).machines) {
    if (!isOn) continue;
    const host = world.host(name)!;
    const full = whyFull(world, host);
    if (full) yield { finding: full, isTolerated: false };
    else if (disk) {
      yield {
        finding: {
          text: `The disk on ${name} is slow.`,
          detail: `each fsync takes ${disk.syncMs} ms`,
          place: name,
          causes: whySlowDisk(world, host)?.causes,
        },
        isTolerated: true,
      };
    }
    for (const port of closedPorts) {
      const isUsed =
        host.machine.netns.listeners.has(port) ||
        proxyRulesOn(host.machine)?.some(({ nodePort }) => nodePort === port);
      for (const finding of whyBlocked(world, world.workstation, host, port))
        yield { finding, isTolerated: !isUsed || CONTROL_PLANE_PORTS.includes(port) };
    }
  }
}
