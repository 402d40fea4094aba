import { machinesOf, type MachineRole, type TopologySpec } from '../../../labs/topology/spec.ts';
import { EXPOSE_SHOP, type Action } from './health-lab.ts';

export interface Breakage {
  readonly cause: Action;
  readonly repair?: Action;
}

type Hosts = ReturnType<typeof hostsOf>;

/** The hosts by role. The seed decides which comes first, and so which one fails. */
export function hostsOf(topology: TopologySpec, seed: number) {
  const names = (role: MachineRole): string[] =>
    machinesOf(topology, role).map((_, at, all) => all[(at + seed) % all.length]!.name);
  const [servers, etcd] = [names('control-plane'), names('etcd')];
  return {
    servers,
    members: etcd.length > 0 ? etcd : servers,
    workers: names('worker'),
    // The first one holds the virtual IP.
    balancer: machinesOf(topology, 'balancer')[0]?.name ?? '',
  };
}

export const off = (machine: string): Breakage => ({
  cause: { kind: 'power-off', machine },
  repair: { kind: 'power-on', machine },
});
export const stop = (machine: string, unit: string): Breakage => ({
  cause: { kind: 'stop', machine, unit },
  repair: { kind: 'start', machine, unit },
});
export const freeze = (machine: string, unit: string): Breakage => ({
  cause: { kind: 'kill', machine, unit, signal: 'SIGSTOP' },
  repair: { kind: 'kill', machine, unit, signal: 'SIGCONT' },
});
export const isolate = ([from = '', ...others]: readonly string[]): Breakage[] =>
  others.map((to) => ({ cause: { kind: 'cut', from, to }, repair: { kind: 'mend', from, to } }));
const drop = (host: string, port: number): Breakage => ({
  cause: { host, line: `iptables -A INPUT -p tcp --dport ${port} -j DROP` },
  repair: { host, line: 'iptables -F INPUT' },
});

const dropAll = (host: string): Breakage => ({
  cause: { host, line: 'iptables -I INPUT -j DROP' },
  repair: { host, line: 'iptables -F INPUT' },
});
const change = (line: string, repair: string): Breakage => ({
  cause: { host: 'workstation', line },
  repair: { host: 'workstation', line: repair },
});
const patch = (object: string, spec: object): string =>
  `kubectl patch ${object} -p '${JSON.stringify({ spec })}'`;
const editService = (spec: object): Breakage =>
  change(patch('service shop', spec), `kubectl delete service shop; ${EXPOSE_SHOP}`);
const rollOut = (strategy: object, container: object): Breakage =>
  change(
    patch('deployment shop', {
      strategy,
      template: { spec: { containers: [{ name: 'nginx', ...container }] } },
    }),
    'kubectl rollout undo deployment shop',
  );

const RECREATE = { type: 'Recreate', rollingUpdate: null };
const SHRINK_QUOTA = String.raw`if [ -f /etc/kubernetes/manifests/etcd.yaml ]
then sed -i 's/- etcd$/&\n    - --quota-backend-bytes=8192/' /etc/kubernetes/manifests/etcd.yaml
else cd /etc/systemd/system
sed -i 's|^ExecStart=/usr/bin/etcd|& --quota-backend-bytes=8192|' etcd.service
systemctl daemon-reload; systemctl restart etcd; fi`;

/** Each kind of fault, with its variants. Most hit the API and the app at once, to save runs. */
export const faults: Record<string, readonly ((hosts: Hosts) => Breakage[])[]> = {
  'power cuts': [
    ({ members, workers }) => [off(members[0]!), off(workers[0]!)],
    ({ members, workers }) => [...members.slice(1), ...workers].map(off),
    ({ balancer, workers }) => [off(balancer), off(workers[0]!)],
  ],
  'stopped components': [
    ({ servers, workers }) => [stop(servers[0]!, 'kube-apiserver'), stop(workers[0]!, 'kubelet')],
    ({ members }) => members.slice(1).map((host) => stop(host, 'etcd')),
    ({ balancer, workers }) => [
      stop(balancer, 'haproxy'),
      ...workers.map((host) => stop(host, 'kubelet')),
    ],
  ],
  'frozen components': [
    ({ members, workers }) => [freeze(members[0]!, 'etcd'), freeze(workers[0]!, 'nginx')],
    ({ servers, workers }) => [
      freeze(servers[0]!, 'kube-apiserver'),
      freeze(workers[0]!, 'kube-proxy'),
      off(workers[1]!),
    ],
    ({ balancer, workers }) => [
      freeze(balancer, 'haproxy'),
      ...workers.map((host) => freeze(host, 'nginx')),
    ],
  ],
  partitions: [
    ({ members, workers }) => [...isolate(members), ...isolate(workers)],
    ({ members }) => [...isolate(members), ...isolate(members.slice(1))],
    ({ balancer, servers, workers }) => isolate([balancer, servers[0]!, workers[0]!]),
  ],
  'firewall rules': [
    ({ members, workers }) => [
      ...members.map((host) => drop(host, 2380)),
      drop(workers[0]!, 30_080),
    ],
    ({ members, servers }) => [drop(members[0]!, 2379), drop(servers[1]!, 6443)],
    ({ members, workers }) => [
      drop(members[0]!, 2380),
      ...workers.map((host) => drop(host, 30_080)),
    ],
  ],
  'a full etcd': [({ members }) => [{ cause: { host: members[0]!, line: SHRINK_QUOTA } }]],
  'expired certificates': [() => [{ cause: { kind: 'jump-calendar', days: 366 } }]],
};

/** Faults of the app alone, which don't depend on the control plane's topology. */
export const appFaults: Record<string, readonly ((hosts: Hosts) => Breakage[])[]> = {
  'lost Services': [
    () => [change('kubectl delete service shop', EXPOSE_SHOP)],
    ({ workers }) => [
      freeze(workers[0]!, 'kube-proxy'),
      change('kubectl delete service shop', EXPOSE_SHOP),
    ],
    () => [editService({ type: 'ExternalName', externalName: 'example.com' })],
  ],
  'edited Services': [
    () => [editService({ selector: { app: 'typo' } })],
    () => [editService({ ports: [{ port: 80, targetPort: 81 }] })],
  ],
  'host firewalls': [
    ({ workers }) => workers.map(dropAll),
    ({ workers }) => [dropAll(workers[0]!)],
  ],
  'bad rollouts': [
    () => [rollOut(RECREATE, { image: 'ngnix' })],
    () => [rollOut({}, { image: 'ngnix' })],
    () => [rollOut({}, { image: 'busybox', command: ['sleep', '9999'] })],
    () => [rollOut(RECREATE, { image: 'busybox', command: ['false'] })],
  ],
};

export const etcdLabFaults: readonly ((hosts: Hosts) => Breakage[])[] = [
  ({ members }) => isolate(members),
  ({ members }) => members.slice(1).map(off),
  ({ members }) => [freeze(members[0]!, 'etcd')],
  ({ members }) => members.map((host) => drop(host, 2380)),
];
