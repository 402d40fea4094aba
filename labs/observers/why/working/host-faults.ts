/* Faults of the network and disks, whether or not a request has run into them. */
import type { ProblemOf } from '../../account/problems/problem-shape.ts';
import { takeScene } from '../../scene.ts';
import { proxyRulesOn } from '../../state/services.ts';
import type { Finding } from '../finding.ts';
import { whyFull, whySlowDisk } from '../rules/disks.ts';
import { whySplitBrain } from '../rules/load-balancers.ts';
import { whyBlocked } from '../rules/network.ts';
import type { World } from '../world.ts';

interface HostFault {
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

export function explainHostFault(
  world: World,
  problem: ProblemOf<'split-virtual-ip' | 'network' | 'full-disk' | 'slow-disk' | 'closed-port'>,
): HostFault[] {
  const harmful = (finding: Finding | undefined): HostFault[] =>
    finding ? [{ finding, isTolerated: false }] : [];
  if (problem.kind === 'split-virtual-ip') return harmful(whySplitBrain(world));
  if (problem.kind === 'network') return [...listLinkFaults(world)];

  const host = world.host(problem.host)!;
  if (!host.machine.isOn) return [];
  switch (problem.kind) {
    case 'full-disk':
      return harmful(whyFull(world, host));
    case 'slow-disk': {
      const finding = {
        text: `The disk on ${host.name} is slow.`,
        detail: `each fsync takes ${problem.syncMs} ms`,
        place: host.name,
        causes: whySlowDisk(world, host)?.causes,
      };
      return [{ finding, isTolerated: true }];
    }
    case 'closed-port': {
      const { port } = problem;
      const isUsed =
        host.machine.netns.listeners.has(port) ||
        proxyRulesOn(host.machine)?.some(({ nodePort }) => nodePort === port);
      const isTolerated = !isUsed || CONTROL_PLANE_PORTS.includes(port);
      const findings = whyBlocked(world, world.workstation, host, port);
      return findings.map((finding) => ({ finding, isTolerated }));
    }
  }
}
