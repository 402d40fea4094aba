import { Random } from '../../labs/cluster/kernel/index.ts';
import type { Fault, Input } from '../../labs/host/protocol/protocol.ts';
import type { Session } from '../../labs/host/session.ts';
import type { MachineSpec, TopologySpec } from '../../labs/topology/spec.ts';
import { staticPodsOf } from '../../labs/topology/static-pods.ts';

const MANIFESTS = '/etc/kubernetes/manifests';

/** Something a reader may have done before using *Solve this step*: a fault or a command. */
type Action = Fault | { readonly on: string; readonly line: string };

/** One disturbance of each kind, on hosts chosen from the seed. */
export function pickDisturbances(session: Session, seed: string): Readonly<Record<string, Action>> {
  const random = new Random(seed);
  const { topology } = session.cluster;
  const members = topology.machines.filter((machine) => hasMember(machine, topology));
  const one = random.pick(members).name;
  const from = random.pick(topology.machines).name;
  const to = random.pick(topology.machines.filter(({ name }) => name !== from)).name;
  const address = random.pick(topology.machines).address;
  const syncMs = random.int(200, 2_000);
  const program = topology.profile === 'etcd' ? 'etcd' : random.pick(staticPodsOf(topology));
  return {
    off: { kind: 'power-off', machine: random.pick(topology.machines).name },
    cut: { kind: 'cut', from, to },
    'one way': { kind: 'cut', from, to, isOneWay: true },
    lossy: { kind: 'lossy', from, to, percent: 60 },
    slow: { kind: 'slow', from, to, delayMs: 900 },
    'full disk': { kind: 'fill-disk', machine: one },
    'slow disk': { kind: 'slow-disk', machine: one, syncMs },
    frozen: { on: one, line: `pkill -STOP ${program.slice(0, 15)}` },
    stopped: { kind: 'stop', machine: one, unit: program },
    killed: { kind: 'kill', machine: one, unit: program, signal: 'SIGKILL' },
    firewall: { on: one, line: `iptables -A INPUT -s ${address} -j DROP` },
    'default-drop firewall': { on: one, line: 'iptables -P INPUT DROP' },
    'removed member': { kind: 'remove-member', machine: one },
    'foreground program': {
      on: 'workstation',
      line: random.pick(['cat', 'watch date', `ssh ${one}`]),
    },
    editor: { on: 'workstation', line: 'nano notes' },
    'unfinished line': { on: 'workstation', line: 'echo "and then' },
    ...(topology.profile === 'etcd' ? unitActions(one) : manifestActions(one, program)),
  };
}

function hasMember({ role }: MachineSpec, { profile }: TopologySpec): boolean {
  return role === (profile === 'etcd' ? 'etcd' : 'control-plane');
}

function unitActions(on: string): Record<string, Action> {
  const unit = '/etc/systemd/system/etcd.service';
  return {
    'edited unit': {
      on,
      line: `sed -i 's/--name/--nam/' ${unit}; systemctl daemon-reload; systemctl restart etcd`,
    },
    'moved unit': { on, line: `systemctl stop etcd; mv ${unit} /root/; systemctl daemon-reload` },
  };
}

function manifestActions(on: string, pod: string): Record<string, Action> {
  const file = `${MANIFESTS}/${pod}.yaml`;
  return {
    'edited manifest': { on, line: `sed -i 's/- --/- ---/' ${file}` },
    'misspelled folder': {
      on,
      line: `mkdir /etc/kubernetes/manifest; mv ${file} /etc/kubernetes/manifest/`,
    },
    'moved elsewhere': { on, line: `mv ${file} /tmp/${pod}` },
    'stopped kubelet': { on, line: 'systemctl stop kubelet' },
  };
}

export function applyAction(session: Session, action: Action): void {
  const input: Input =
    'on' in action
      ? { type: 'type', terminal: action.on, text: `${action.line}\r` }
      : { type: 'fault', fault: action };
  session.input(input);
}
