/* How a restore of etcd goes wrong: a member starts empty, or as a cluster of its own. */
import type { EtcdView } from '../../../cluster/etcd/index.ts';
import { etcdctlOn } from '../../../topology/empty-host.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameConfig } from '../blame/configuration.ts';
import {
  blameLostData,
  blameOverwrite,
  blameRestore,
  dataDirectoryOf,
  findRestoredDirectory,
  hasStartedEmpty,
} from '../blame/etcd-data.ts';
import { latestOf, present, type Cause, type Finding } from '../finding.ts';
import { formatSentence } from '../statement.ts';
import type { World } from '../world.ts';
import { aboutComponent } from './processes.ts';
import { withPendingRepair } from './repairs.ts';
import { RESTART_ALL } from './stale-watches.ts';

/** For a member that runs, but has none of the cluster's objects. */
export function whyEmpty(world: World, host: ObservedHost): Finding | undefined {
  const lost = blameLostData(world, host);
  if (!lost || !hasStartedEmpty(world, host, lost)) return undefined;
  const { flag, onHost } = dataDirectoryOf(world, host);
  const restored = findRestoredDirectory(world, host);
  const isUnused = restored && restored !== onHost;
  const reason = onHost
    ? `it found no data in \`${onHost}\``
    : `no hostPath volume is mounted at its \`--data-dir\`${flag && `, \`${flag}\``}`;
  const data = isUnused ? `\`${restored}\`` : 'a directory that has the data';
  const remedy =
    host.role === 'etcd' && host.machine.systemd.find('etcd.service')
      ? `Set \`--data-dir\` to ${data}, and restart etcd.`
      : `In etcd’s manifest, set the data volume’s \`hostPath\` to ${data}, ` +
        'and make `--data-dir` the same as its `mountPath`.';
  const statement = { ...aboutComponent(host, 'etcd', 'started empty'), reason };
  return withPendingRepair(world, {
    ...statement,
    remarks: isUnused ? [`The restored data is in \`${restored}\` on the host.`] : [],
    mechanism: formatSentence(statement),
    place: `${host.name}/etcd`,
    topic: 'restores',
    causes: [lost],
    next: withRestarts(world, remedy),
  });
}

/** Empty unless every member has lost its data, since one copy is enough. */
export function whyAllEmpty(world: World): Finding[] {
  const findings = world.hostsOf('etcd').map((host) => whyEmpty(world, host));
  return findings.every(Boolean) ? present(findings) : [];
}

function describeRetry(world: World, host: ObservedHost): string {
  if (world.hostsOf('etcd').length > 1) return describeReunion(world);
  const retry = `Stop etcd, delete \`${dataDirectoryOf(world, host).onHost}\`, and restore again.`;
  return withRestarts(world, retry);
}

export function whyOverwritten(world: World, host: ObservedHost): Finding | undefined {
  const cause = blameOverwrite(world, host);
  if (!cause) return undefined;
  return {
    ...aboutComponent(host, 'etcd', 'still runs on its old data'),
    reason: 'its data directory was replaced without stopping it',
    place: `${host.name}/etcd`,
    topic: 'restores',
    causes: [cause],
    next: describeRetry(world, host),
  };
}

/** For a member that panics over a commit index beyond the end of its log. */
export function whyLogTooShort(world: World, host: ObservedHost): Finding | undefined {
  const cause = blameRestore(world, host);
  if (!cause) return undefined;
  return {
    text: `The restored log on ${host.name} lacks entries that its cluster has committed.`,
    place: `${host.name}/etcd`,
    topic: 'restores',
    causes: [cause],
    next: describeRetry(world, host),
  };
}

/** For a member that isn't in the same etcd cluster as the one that the diagram follows. */
export function whySeparate(world: World, host: ObservedHost): Finding | undefined {
  if (world.component(host, 'etcd')?.problem !== 'other cluster') return undefined;
  const blame = (one: ObservedHost): Cause | undefined =>
    latestOf([
      ...blameConfig(world, one, 'etcd', 'force-new-cluster', { isNamedOnly: true }),
      blameRestore(world, one),
    ]);
  const hosts = world.hostsOf('etcd');
  const own = blame(host);
  const causes = own ? [own] : present(hosts.map(blame));
  const etcdctl = etcdctlOn(world.cluster.topology, host.machine);
  const isRestore = hosts.some((one) => blameRestore(world, one));
  const statement = aboutComponent(host, 'etcd', 'belongs to another etcd cluster than its peers');
  const remarks = isRestore ? ['A restore always starts a new cluster, with its own members.'] : [];
  return {
    ...statement,
    remarks,
    mechanism: statement.text,
    place: `${host.name}/etcd`,
    topic: 'restores',
    evidence: isServing(world, host)
      ? [`ssh ${host.name} ${etcdctl} member list`, 'started']
      : undefined,
    causes,
    otherwise: 'Compare the cluster IDs in `etcdctl endpoint status -w json`.',
    next: isRestore ? `The clusters never merge. ${describeReunion(world)}` : undefined,
  };
}

function describeReunion(world: World): string {
  const remedy =
    'Restore the same snapshot on every member, each with its own ' +
    '`--name` and `--initial-advertise-peer-urls`, and with all of them in `--initial-cluster`.';
  return withRestarts(world, remedy);
}

function withRestarts(world: World, remedy: string): string {
  const hasApi = world.hostsOf('kube-apiserver').length > 0;
  return hasApi ? `${remedy} Once etcd is back, ${RESTART_ALL}.` : remedy;
}

const isServing = (world: World, host: ObservedHost): boolean =>
  Boolean(world.view<EtcdView>(host, 'etcd')?.leaderId);

/** For a separate member that has a quorum of its own, so that its clients notice nothing. */
export function whySplitOff(world: World, host: ObservedHost): Finding | undefined {
  if (!isServing(world, host)) return undefined;
  const separate = whySeparate(world, host);
  return separate && { ...(whyEmpty(world, host) ?? separate), isSplit: true };
}

/** Whether requests on these paths succeed, and only reach the wrong data. */
export function isMisdirected(findings: readonly Finding[]): boolean {
  return (
    findings.length > 0 &&
    findings.every(({ because = [], isSplit }) => isSplit || isMisdirected(present(because)))
  );
}
