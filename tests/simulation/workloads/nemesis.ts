import { MILLISECOND, SECOND, type Random } from '../../../labs/cluster/kernel/index.ts';
import type { StackedCluster } from '../kubernetes/cluster.ts';
import { beginFault, formatFault, type Fault } from '../kubernetes/fault.ts';
import type { FaultInjector } from '../simulation.ts';

const PAUSE_US = 10 * SECOND;
const LONGEST_US = 15 * SECOND;

const programs = [
  ...['kube-controller-manager', 'kube-controller-manager', 'kube-scheduler'],
  ...['kube-apiserver', 'etcd', 'kubelet'],
];

/**
 * Kills and freezes the controllers and their dependencies, and disrupts links, for a few seconds
 * at a time. `../kubernetes/nemesis.ts` covers longer outages.
 */
export function makeNemesis(cluster: StackedCluster): FaultInjector {
  const random = cluster.kernel.random.fork('enemy of the loops');
  let nextUs = cluster.nowUs;
  let ends: { readonly atUs: number; readonly end: () => void }[] = [];
  return {
    get nextAtUs() {
      return ends.reduce((least, { atUs }) => Math.min(least, atUs), nextUs);
    },
    act() {
      const { kernel, nowUs } = cluster;
      for (const { atUs, end } of ends) if (atUs <= nowUs) end();
      ends = ends.filter(({ atUs }) => atUs > nowUs);
      if (nextUs > nowUs) return;
      nextUs = nowUs + random.int(SECOND, PAUSE_US);
      const fault = draw(cluster, random);
      const what = formatFault(fault);
      kernel.trace.add({ atUs: nowUs, kind: 'note', from: 'enemy', what });
      const atUs = nowUs + random.int(100 * MILLISECOND, LONGEST_US);
      ends.push({ atUs, end: beginFault(cluster, fault) });
    },
  };
}

function draw({ controlPlanes, machines, nodes }: StackedCluster, random: Random): Fault {
  const program = random.pick(programs);
  const { name } = random.pick(program === 'kubelet' ? nodes : controlPlanes);
  const roll = random.int(0, 10);
  if (roll < 4) return { kind: 'kill', program, machines: [name] };
  if (roll < 7) return { kind: 'freeze', program, machines: [name] };
  const others = machines.map((machine) => machine.name).filter((other) => other !== name);
  const change = roll < 9 ? { isCut: true } : { loss: 0.2 };
  return { kind: 'link', from: [name], to: others, change };
}
