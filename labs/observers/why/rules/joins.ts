/* Why kubeadm fails. Most of its errors explain themselves, apart from those about the cluster. */
import { parseTimestamp } from '../../../cluster/api/index.ts';
import { EPOCH_SECONDS, SECOND, type Process } from '../../../cluster/kernel/index.ts';
import { resolvePath } from '../../../cluster/machine/index.ts';
import { KUBELET_CONF } from '../../../topology/empty-host.ts';
import { CLIENT_PORT } from '../../health/etcd.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { findCommand } from '../blame/actions.ts';
import { describeFileChange, listFileChanges } from '../blame/files.ts';
import { blameDeletion, changesOf, keyOf } from '../blame/objects.ts';
import { causeOf, firstOf, formatList, present, type Cause, type Finding } from '../finding.ts';
import type { ClientRun } from '../recording/change-log.ts';
import { formatSentence } from '../statement.ts';
import type { World } from '../world.ts';
import { whyApiServerFails } from './api-servers.ts';
import { blameTime } from './certificates.ts';
import { whyDialFails } from './commands.ts';
import { listMembers, TOO_MANY_LEARNERS, whyLearnersWait, whyMemberLeftOver } from './members.ts';
import { whyBlocked } from './network.ts';
import { whyNotRunning } from './processes.ts';
import { whyEtcdFails } from './quorum.ts';
import { whyNoRuntime } from './runtime.ts';
import { formatTimeout } from './timeouts.ts';
import { whyRolledBack } from './upgrades.ts';

/** kubeadm reads etcd's endpoints from the API, so an error about those is the API's. */
const ETCD_PHASE = /^error(?!.*list of etcd endpoints).*etcd/m;
const WAIT_PHASE = /phase (kubelet-wait-bootstrap|wait-control-plane)/;

export function whyJoinFails(
  world: World,
  host: ObservedHost,
  { dials, process, ...run }: ClientRun,
): Finding[] {
  const rollback = whyRolledBack(world, host, process);
  if (rollback) return [rollback];
  const error = run.error.replace(/^.*\[WARNING .*$/gm, '');
  const config = process.argv
    .flatMap((word) => word.split('='))
    .find((word) => /\.ya?ml$/.test(word));
  const written = listFileChanges(
    world,
    host,
    (path) => path === resolvePath(process.cwd, config ?? ''),
  ).at(-1);
  const source = written ? [describeFileChange(written)] : [];
  if (/pinned|cluster CA found/.test(error)) {
    const otherwise = 'Get the right hash from `kubeadm token create --print-join-command`.';
    return [
      {
        text: 'The CA hash that it was given isn’t that of the cluster’s CA.',
        topic: 'certificates',
        causes: source,
        otherwise,
      },
    ];
  }
  const token = /token (?:ID|id) "(\w+)"/.exec(error)?.[1];
  if (token) return [whyTokenUnknown(world, token)];
  if (ETCD_PHASE.test(error)) return whyEtcdRefuses(world, host, error);
  if (/FileAvailable-|Port-10250/.test(error)) return whyNotFresh(world, host, process);
  if (/container runtime/.test(error)) return present([whyNoRuntime(world, host)]);
  // A preflight check looks only at the host.
  if (error.includes('[ERROR ')) return [];
  if (/a Node with name .* already exists/.test(error)) return [whyNodeExists(world, host)];
  const servers = [...dials].filter((authority) => authority.endsWith(':6443'));
  return firstOf(
    () => [WAIT_PHASE.test(error) ? whyNotUp(world, host) : undefined],
    () => servers.flatMap((authority) => whyDialFails(world, host, authority)),
  );
}

/** A control plane node's kubelet uses the API server on its own host. */
function whyNotUp(world: World, host: ObservedHost): Finding | undefined {
  const hasServer = world.hostsOf('kube-apiserver').includes(host);
  return (
    whyMemberLeftOver(world, host) ??
    whyNotRunning(world, host, 'kubelet') ??
    (hasServer ? whyApiServerFails(world, host) : undefined)
  );
}

function whyNodeExists(world: World, host: ObservedHost): Finding {
  const reset = findCommand(world, 'kubeadm', / reset\b/, host);
  return {
    text: 'The API still has a Ready Node of that name, and a reset doesn’t delete one.',
    place: host.name,
    causes: [causeOf(reset, `reset ${host.name} without deleting its Node`)],
    otherwise: 'Compare `--node-name` with `kubectl get nodes`.',
  };
}

function whyEtcdRefuses(world: World, host: ObservedHost, error: string): Finding[] {
  if (TOO_MANY_LEARNERS.test(error)) return whyLearnersWait(world);
  const leftOver = whyMemberLeftOver(world, host);
  if (leftOver) return [leftOver];
  if (!/not (healthy|available|started)|unhealthy|in sync|deadline|timeout/.test(error)) return [];
  const listed = present(listMembers(world).map((member) => member.host));
  return (listed.length > 0 ? listed : world.hostsOf('etcd')).flatMap((member) =>
    firstOf(
      () => [whyMemberLeftOver(world, member) ?? whyEtcdFails(world, member)],
      () => whyBlocked(world, host, member, CLIENT_PORT),
    ),
  );
}

/** For a host that has none of the components that its role calls for. */
export function whyNotSetUp(world: World, host: ObservedHost): Finding | undefined {
  const { machine, name, planned, role } = host;
  const isAbsent = planned.every((part) => world.component(host, part)?.status === 'absent');
  if (planned.length === 0 || !(host.isEmpty || isAbsent)) return undefined;
  const reset = blameReset(world, host);
  if (role === 'balancer' || role === 'etcd') {
    const text = `${name} is on, but ${formatList(planned)} ${planned[1] ? 'aren’t' : 'isn’t'} set up there.`;
    const otherwise = 'Nothing has done that yet.';
    return { text, place: name, causes: [reset], isExpected: !reset, otherwise };
  }
  const hasCluster = world.hostsOf('kube-apiserver').length > 0;
  const command = hasCluster || role === 'worker' ? '`kubeadm join`' : '`kubeadm init`';
  const remedy = `It stays that way until you run ${command} there.`;
  const unset = findCommand(world, 'kubeadm', / (init|join)\b/, host) ? 'finished setting' : 'set';
  const reason = reset ? 'it was reset and hasn’t joined again' : `kubeadm hasn’t ${unset} it up`;
  const statement = { text: `${name} isn’t part of a cluster.`, reason };
  const isRetrying = machine.systemd.find('kubelet.service')?.state === 'activating';
  return {
    ...statement,
    mechanism: formatSentence(statement),
    remarks: isRetrying ? ['Without a configuration, its kubelet exits whenever it starts.'] : [],
    place: name,
    evidence: [`ssh ${name} ls ${KUBELET_CONF}`, 'No such file'],
    causes: [reset],
    isExpected: !reset,
    next: reset && `Restarting its kubelet won’t help. ${remedy}`,
    otherwise: remedy,
  };
}

export function blameReset(world: World, host: ObservedHost): Cause | undefined {
  const reset = findCommand(world, 'kubeadm', / reset\b/, host);
  return causeOf(reset, `ran \`kubeadm reset\` on ${host.name}`);
}

function whyTokenUnknown(world: World, id: string): Finding {
  const key = keyOf('Secret', 'kube-system', `bootstrap-token-${id}`);
  const secret = changesOf(world, key).findLast(({ what }) => what.after)?.what.after;
  const { expiration = '' } = (secret as { data?: Record<string, string> } | undefined)?.data ?? {};
  const expirySeconds = parseTimestamp(atob(expiration)) ?? Infinity;
  const isExpired = expirySeconds < EPOCH_SECONDS + world.kernel.wallUs / SECOND;
  const ttlSeconds = expirySeconds - (parseTimestamp(secret?.metadata.creationTimestamp) ?? 0);
  return {
    text: `The cluster has no valid bootstrap token ${id}.`,
    remarks: [isExpired ? `It was valid for ${formatTimeout(ttlSeconds)}.` : undefined],
    topic: 'authentication',
    causes: [
      blameDeletion(world, key) ??
        (isExpired ? blameTime(world, expirySeconds, `the token ${id} expired`) : undefined),
    ],
    otherwise: 'Compare it with `kubeadm token list`, on a control plane node.',
  };
}

function whyNotFresh(world: World, host: ObservedHost, process: Process): Finding[] {
  const earlier = world.changes
    .read('command')
    .get('kubeadm')
    ?.findLast(
      (one) =>
        one.host === host.name &&
        one.argv !== process.argv &&
        /^(init|join|reset)$/.test(one.argv![1] ?? ''),
    );
  const isLeft =
    earlier?.argv![1] !== 'reset' && host.machine.files.isFile('/etc/kubernetes/kubelet.conf');
  const causes = isLeft
    ? [causeOf(earlier, `ran \`kubeadm ${earlier?.argv![1]}\` on ${host.name} before`)]
    : [];
  const text = `${host.name} still has the files of an earlier setup, and hasn’t been reset.`;
  return [
    { text, causes, otherwise: 'Check that it’s the right host before you run `kubeadm reset`.' },
  ];
}
