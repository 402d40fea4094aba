/* The kind of host on which a call can work. */
import type { Call } from './calls.ts';
import { findPath, PORTS, UNITS, type Place } from './inventory.ts';
import { findAddresses, findUnits, isLoopback } from './operands.ts';

export interface Need {
  readonly place: Place;
  /** What the call uses there, as in “the `kubelet` unit”. */
  readonly what: string;
}

const NODE_PROGRAMS = /^(?:crictl|kubelet|containerd|iptables.*|reboot|shutdown|poweroff|halt)$/;
const CONTROL_PLANE = /\betcd\b|apiserver|kube-scheduler|controller-manager|\b(?:6443|2379)\b/;

export function findNeed(call: Call): Need | undefined {
  return strictestOf(listNeeds(call));
}

export function strictestOf(needs: readonly Need[]): Need | undefined {
  const real = needs.filter(({ place }) => place !== 'any');
  return real.find(({ place }) => place !== 'node') ?? real[0];
}

function listNeeds(call: Call): Need[] {
  const { args, assignments, inputs, outputs, program } = call;
  if (program === 'ssh') return [];
  const needs: Need[] = [];
  const add = (place: Place | undefined, what: string): void => {
    if (place) needs.push({ place, what });
  };
  const text = args.join(' ');
  const isEtcdSetting = assignments.some(([name]) => name.startsWith('ETCDCTL_'));
  if (/^etcd[cu]tl$/.test(program) || isEtcdSetting) add('etcd', 'etcd');
  if (program === 'kubeadm') {
    const isForAnyNode = /^(?:join|reset(?! phase remove-etcd)|version|upgrade node)/.test(text);
    add(isForAnyNode ? 'node' : 'control-plane', '`kubeadm`');
  }
  if (program === 'haproxy') add('lb', '`haproxy`');
  if (NODE_PROGRAMS.test(program)) add('node', `\`${program}\``);
  if (/^(?:apt|dpkg)/.test(program)) add('node', 'a node’s packages');
  if (/^(?:crictl|ps|ss|pgrep|pidof|pkill|killall)$/.test(program)) {
    add(namesControlPlane(text) ? 'control-plane' : 'node', 'a node’s processes');
  }
  for (const unit of findUnits(call)) add(UNITS.get(unit), `the \`${unit}\` unit`);
  for (const { host, port } of findAddresses(call)) {
    if (isLoopback(host)) add(PORTS.get(port), `local port ${port}`);
    else if (/^10\.(?:96|244)\./.test(host)) add('node', 'the cluster’s network');
  }
  // What follows `exec` is a path in the container.
  const own = program === 'kubectl' && /\b(?:exec|run|debug)\b/.test(text) ? [] : args;
  for (const word of [...own, ...inputs, ...outputs, ...assignments.map(([, value]) => value)]) {
    const path = /(?:^|=)(\/(?:etc|var|opt|usr)\/[\w./-]+)/.exec(word)?.[1];
    if (path) add(findPath(path) ?? findPath(path.replace(/[^/]*$/, '')), `\`${path}\``);
  }
  return needs;
}

export function namesControlPlane(text: string): boolean {
  return CONTROL_PLANE.test(text);
}
