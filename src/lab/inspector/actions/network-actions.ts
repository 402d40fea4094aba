import type { Scene, LinkSnapshot } from '../../../../labs/host/protocol/protocol.ts';
import { findHost, linksBetween } from '../../../../labs/observers/account/components.ts';
import { onHost, WORKSTATION, type Action } from './action.ts';

const DELAY_MS = 100;
const LOSS_PERCENT = 30;
const ADDS_NO_RULES = 'The button adds no iptables rules. To undo it, choose “Restore network”.';
const KUBELET_PORT = 10250;

/** Everything that can be done to the network between two hosts. */
export function linkActions(scene: Scene, a: string, b: string): Action[] {
  if (a === b) return [];
  const links = linksBetween(scene, a, b);
  const has = (state: LinkSnapshot['state']): boolean => links.some((link) => link.state === state);
  const directions = [
    [a, b],
    [b, a],
  ] as const;
  const open = directions.filter(
    ([from]) => !links.some((link) => link.from === from && link.state === 'cut'),
  );
  return [
    ...(links.length > 0 ? [restore(scene, a, b, 'Restore network')] : []),
    ...(open.length > 0
      ? [{ ...partition(scene, a, b, 'Partition'), note: ADDS_NO_RULES, isMain: true }]
      : []),
    ...(has('slow') ? [] : [delay(a, b)]),
    ...(has('lossy') ? [] : [packetLossAction(a, b)]),
    ...open.map(([from, to]) => blockOneWay(scene, from, to)),
  ];
}

/** One action for each other host: partition from it, or restore the network to it. */
export function partitionActions(scene: Scene, host: string): Action[] {
  return scene.machines
    .filter(({ name }) => name !== host)
    .map(({ name }) =>
      linksBetween(scene, host, name).length > 0
        ? restore(scene, host, name, `Reconnect to ${name}`)
        : partition(scene, name, host, `Partition from ${name}`),
    );
}

export function kubeletPortActions(scene: Scene, host: string): Action[] {
  const machine = findHost(scene, host);
  if (!machine?.isOn) return [];
  const isRestore = machine.closedPorts?.includes(KUBELET_PORT) === true;
  const rule = `INPUT -p tcp --dport ${KUBELET_PORT} -j DROP`;
  const command = onHost(host, `iptables ${isRestore ? '-D' : '-A'} ${rule}`);
  return [{ label: `${isRestore ? 'Unblock' : 'Block'} port ${KUBELET_PORT}`, command, isRestore }];
}

function addressOf(scene: Scene, host: string): string {
  return findHost(scene, host)?.address ?? host;
}

function partition(scene: Scene, from: string, to: string, label: string): Action {
  // If one end is the workstation, add the rules there. Adding them over ssh would cut off the ssh
  // session halfway through.
  const [local, remote] = from === WORKSTATION ? [from, to] : [to, from];
  const address = addressOf(scene, remote);
  const rules = `iptables -A INPUT -s ${address} -j DROP; iptables -A OUTPUT -d ${address} -j DROP`;
  return { label, command: onHost(local, rules), fault: { kind: 'cut', from, to } };
}

function blockOneWay(scene: Scene, from: string, to: string): Action {
  return {
    label: `Block ${from} → ${to} only`,
    command: onHost(to, `iptables -A INPUT -s ${addressOf(scene, from)} -j DROP`),
    fault: { kind: 'cut', from, to, isOneWay: true },
  };
}

function delay(from: string, to: string): Action {
  return {
    label: `Add ${DELAY_MS} ms delay`,
    fault: { kind: 'slow', from, to, delayMs: DELAY_MS },
    ...netem(to, `delay ${DELAY_MS}ms`),
  };
}

function packetLossAction(from: string, to: string): Action {
  return {
    label: `Drop ${LOSS_PERCENT}% of packets`,
    fault: { kind: 'lossy', from, to, percent: LOSS_PERCENT },
    ...netem(to, `loss ${LOSS_PERCENT}%`),
  };
}

function netem(host: string, option: string): Omit<Action, 'label'> {
  return {
    command: onHost(host, `tc qdisc add dev eth0 root netem ${option}`),
    note: `The button affects only this link. The command affects all traffic from ${host}.`,
    isMain: true,
  };
}

function restore(scene: Scene, from: string, to: string, label: string): Action {
  // `iptables -F` would also flush a real node's firewall, and kube-proxy's filter rules.
  const address = addressOf(scene, to);
  const rules = `iptables -D INPUT -s ${address} -j DROP; iptables -D OUTPUT -d ${address} -j DROP`;
  return {
    label,
    command: `${rules}; tc qdisc del dev eth0 root`,
    fault: { kind: 'mend', from, to },
    note:
      `Run on ${from}. Then repeat it on ${to}, with the address ${addressOf(scene, from)}. ` +
      'Expect an error for any rule or delay that isn’t set on that host.',
    isRestore: true,
  };
}
