import type { Host } from '../../cluster/kernel/index.ts';
import type { Action } from '../../topology/action.ts';
import { command, machinesToPowerOn, type RepairContext } from './repair-context.ts';

const RENEW_PLUGIN = 'systemctl restart kubelet; sleep 10';
const RESTART_ADD_ON = 'pkill lab-cni; sleep 15';

/**
 * Flushes iptables rules, removes netem delays and restores cut links. A missing CNI config is
 * recreated by restarting the kubelet or the network add-on.
 */
export function* findNetworkActions(context: RepairContext): Generator<Action> {
  const machines = machinesToPowerOn(context);
  for (const machine of machines) {
    if (!machine.netns.filter.isOpen) yield command(context, machine, flushRulesCommand(machine));
    if (machine.netem) yield command(context, machine, 'tc qdisc del dev eth0 root');
    const snapshot = context.view.scene.machines.find(({ name }) => name === machine.name);
    const renew = context.cluster.topology.isEmpty ? RESTART_ADD_ON : RENEW_PLUGIN;
    if (snapshot?.hasLostPodNetwork) yield command(context, machine, renew);
  }
  for (const { from, to } of context.cluster.kernel.network.changedLinks()) {
    const hasOwnRules = [from, to].some(({ netem, netns }) => !netns.filter.isOpen || netem);
    if (hasOwnRules || isToBeCut(context, from, to)) continue;
    yield { kind: 'mend', from: from.name, to: to.name };
  }
}

function flushRulesCommand({ netns }: Host): string {
  const closed = (['INPUT', 'OUTPUT'] as const).filter(
    (chain) => netns.filter.policies[chain] === 'DROP',
  );
  return [...closed.map((chain) => `iptables -P ${chain} ACCEPT`), 'iptables -F'].join('; ');
}

function isToBeCut({ starts }: RepairContext, from: Host, to: Host): boolean {
  return starts.some(
    (start) =>
      start.kind === 'cut' &&
      [start.from, start.to].includes(from.name) &&
      [start.from, start.to].includes(to.name),
  );
}
