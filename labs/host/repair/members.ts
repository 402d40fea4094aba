import type { EtcdView } from '../../cluster/etcd/index.ts';
import type { Machine } from '../../cluster/machine/index.ts';
import { etcdctlOn } from '../../topology/empty-host.ts';
import { manifestPath, disabledManifestPath } from '../../topology/static-pods.ts';
import type { Action } from '../../topology/action.ts';
import { command, findProcess, managedMachines, type RepairContext } from './repair-context.ts';

const DATA = '/var/lib/etcd/member';
const UNIT = '/etc/systemd/system/etcd.service';

/** The state of the etcd member on a host, or undefined if none is running. */
export function viewMember(machine: Machine): EtcdView | undefined {
  return findProcess(machine, 'etcd')?.view?.() as EtcdView | undefined;
}

/**
 * Replaces a member that was removed or lost its data. As in the etcd documentation, it's added
 * again and joins with an empty data directory.
 */
export function* findMemberActions(context: RepairContext): Generator<Action> {
  const { cluster } = context;
  const machines = [...cluster.machines.values()];
  const leaderHost = machines.find((machine) => viewMember(machine)?.role === 'leader');
  if (leaderHost === undefined) return;
  const known = viewMember(leaderHost)!.members();
  const [scheme] = known[0]!.peerURLs[0]!.split('//');
  for (const machine of managedMachines(context)) {
    const unit = machine.systemd.find('etcd.service');
    const files = context.baseline.filesOf(machine);
    const isMember = UNIT in files || manifestPath('etcd') in files;
    if (!isMember || machine === leaderHost || !machine.systemd.isBooted) continue;
    const place = `//${machine.addresses[0]}:2380`;
    const entry = known.find(({ peerURLs }) => peerURLs.some((url) => url.endsWith(place)));
    const isRight = entry?.peerURLs.includes(scheme + place) === true;
    const own = `${machine.name}=${scheme}${place}`;
    const hasData = machine.files.isDirectory(DATA);
    const ask = (words: string): Action =>
      command(
        context,
        unit ? cluster.machine(context.workstation) : leaderHost,
        `${etcdctlOn(cluster.topology, leaderHost)} ${words}`,
      );
    if (isRight && (hasData || entry?.name === '')) continue;
    const isIdle = unit
      ? unit.state === 'inactive'
      : !machine.files.isFile(manifestPath('etcd')) && !findProcess(machine, 'etcd');
    if (entry) yield ask(`member remove ${entry.ID}`);
    else if (hasData || !isIdle)
      yield command(context, machine, wipeMemberCommand(unit ? undefined : peersOf(known, own)));
    else yield ask(`member add ${machine.name} --peer-urls=${scheme}${place}`);
  }
}

/** The value of `--initial-cluster` for a member that joins now. */
function peersOf(members: ReturnType<EtcdView['members']>, own: string): string {
  return [...members.map(({ name, peerURLs }) => `${name}=${peerURLs[0]}`), own].join(',');
}

/**
 * Returns the command that wipes a member's data and configures it to rejoin. Pass `peers` for a
 * static pod, because kubeadm's manifest lists only the members that existed when the node joined.
 */
function wipeMemberCommand(peers: string | undefined): string {
  const [here, away] = [manifestPath('etcd'), disabledManifestPath('etcd')];
  const flags = `cluster=${peers}\\n    - --initial-cluster-state=existing`;
  return peers === undefined
    ? `systemctl stop etcd; rm -rf ${DATA}; ` +
        `sed -i 's/cluster-state new/cluster-state existing/' ${UNIT}; systemctl daemon-reload`
    : `mv ${here} ${away}; sleep 5; rm -rf ${DATA}; ` +
        `sed -i -e '/cluster-state=/d' -e 's|initial-cluster=.*|initial-${flags}|' ${away}`;
}
