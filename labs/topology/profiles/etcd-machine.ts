import { machinesOf, type MachineSpec, type TopologySpec } from '../spec.ts';
import { enabledUnit, type MachineFiles } from './machine-files.ts';

/**
 * The files of a host that runs one etcd member under systemd.
 *
 * @param tls etcd's certificate flags. Without any, the member uses plain HTTP.
 */
export function etcdMachineFiles(
  machine: MachineSpec,
  topology: TopologySpec,
  tls: Readonly<Record<string, string>> = {},
): MachineFiles {
  return enabledUnit('etcd.service', etcdUnit(machine, topology, tls));
}

/** Sets `ETCDCTL_ENDPOINTS`, so etcdctl on the workstation needs no `--endpoints`. */
export function etcdctlFiles(topology: TopologySpec, scheme = 'http'): MachineFiles {
  const members = machinesOf(topology, 'etcd').map(({ name }) => `${scheme}://${name}:2379`);
  return { '/etc/environment': `ETCDCTL_ENDPOINTS=${members.join(',')}\n` };
}

/** The systemd unit of an etcd member in a statically bootstrapped cluster. */
function etcdUnit(
  machine: MachineSpec,
  topology: TopologySpec,
  tls: Readonly<Record<string, string>>,
): string {
  const { name, address } = machine;
  const scheme = Object.keys(tls).length > 0 ? 'https' : 'http';
  const members = machinesOf(topology, 'etcd').map(
    (other) => `${other.name}=${scheme}://${other.address}:2380`,
  );
  const flags = [
    `--name ${name}`,
    '--data-dir /var/lib/etcd',
    `--listen-peer-urls ${scheme}://${address}:2380`,
    `--initial-advertise-peer-urls ${scheme}://${address}:2380`,
    `--listen-client-urls ${scheme}://${address}:2379,${scheme}://127.0.0.1:2379`,
    `--advertise-client-urls ${scheme}://${address}:2379`,
    `--initial-cluster ${members.join(',')}`,
    '--initial-cluster-token quorate',
    '--initial-cluster-state new',
    ...Object.entries(tls).map(([flag, value]) => `--${flag}=${value}`),
  ];
  return `[Unit]
Description=etcd key-value store
Documentation=https://etcd.io/docs/
After=network-online.target

[Service]
Type=notify
ExecStart=/usr/bin/etcd \\
  ${flags.join(' \\\n  ')}
Restart=on-failure
RestartSec=5s
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
`;
}
