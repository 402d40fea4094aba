export interface MemberSpec {
  readonly name: string;
  readonly address: string;
  /** At 1.1, the member's clock runs 10 % fast. */
  readonly clockRate: number;
}

export function memberSpecs(count: number, drawRate: () => number): MemberSpec[] {
  return Array.from({ length: count }, (_, index) => ({
    name: `etcd-${index + 1}`,
    address: `10.0.0.${11 + index}`,
    clockRate: drawRate(),
  }));
}

/** The value of `--initial-cluster`. */
export function initialClusterOf(members: readonly MemberSpec[]): string {
  return members.map((member) => `${member.name}=${peerUrlOf(member)}`).join(',');
}

export function peerUrlOf({ address }: MemberSpec): string {
  return `http://${address}:2380`;
}

/**
 * A member's systemd unit, with the flags used in the labs. Clock drift is modelled by changing the
 * tick length, since ticks are Raft's only use of time.
 *
 * To cover more cases in a short run, it differs from the labs: a crashed member restarts after 1 s
 * instead of 5 s, with no start limit; snapshots are frequent; and the strict reconfiguration check
 * is off.
 */
export function memberUnit(
  spec: MemberSpec,
  initialCluster: string,
  state: 'new' | 'existing',
): string {
  const { name, address, clockRate } = spec;
  const flags = [
    `--name ${name}`,
    '--data-dir /var/lib/etcd',
    `--listen-peer-urls ${peerUrlOf(spec)}`,
    `--initial-advertise-peer-urls ${peerUrlOf(spec)}`,
    `--listen-client-urls http://${address}:2379,http://127.0.0.1:2379`,
    `--advertise-client-urls http://${address}:2379`,
    `--initial-cluster ${initialCluster}`,
    '--initial-cluster-token quorate',
    `--initial-cluster-state ${state}`,
    `--heartbeat-interval ${Math.round(100 / clockRate)}`,
    `--election-timeout ${Math.round(100 / clockRate) * 10}`,
    '--strict-reconfig-check=false',
    '--snapshot-count 30',
    '--experimental-snapshot-catchup-entries 10',
  ];
  return `[Unit]
Description=etcd key-value store
StartLimitIntervalSec=0

[Service]
Type=notify
ExecStart=/usr/bin/etcd ${flags.join(' ')}
Restart=on-failure
RestartSec=1s

[Install]
WantedBy=multi-user.target
`;
}
