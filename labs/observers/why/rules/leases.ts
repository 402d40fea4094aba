/* Why no scheduler or controller manager is at work. Only the holder of their Lease is. */
import type { Lease } from '../../../cluster/api/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { argumentsOf, blameField, keyOf } from '../blame/objects.ts';
import { formatTime, present, type Finding } from '../finding.ts';
import { readComponentLog } from '../logs.ts';
import { withRemark } from '../statement.ts';
import type { World } from '../world.ts';
import { whyNoApi } from './api-clients.ts';
import { whyLeaseNotTaken } from './edited-control-plane.ts';
import { aboutComponent, whyNotRunning } from './processes.ts';
import { withPendingRepairs } from './repairs.ts';

type Elected = 'kube-scheduler' | 'kube-controller-manager';

/** Why one instance couldn't lead. */
export function whyCannotLead(
  world: World,
  host: ObservedHost,
  name: Elected,
): Finding | undefined {
  const down = whyNotRunning(world, host, name);
  const because = down ? [] : whyNoApi(world, host, name);
  if (because.length === 0) return down;
  const trouble = because.every(({ topic }) => topic === 'rbac')
    ? 'the API server refuses some of its requests'
    : 'can’t use the API';
  return withPendingRepairs(world, {
    ...aboutComponent(host, name, `is running, but ${trouble}`),
    place: `${host.name}/${name}`,
    topic: 'leases',
    because,
  });
}

/** Like `whyCannotLead`, and says so if the running process replaced one that lost the Lease. */
export function whyNoLongerLeads(
  world: World,
  host: ObservedHost,
  name: Elected,
): Finding | undefined {
  const finding = whyCannotLead(world, host, name);
  if (!finding || whyNotRunning(world, host, name)) return finding;
  const previous = host.containers(name).find(({ state }) => state === 'exited');
  const loss = readComponentLog(world, host, name).findLast(({ text }) =>
    /leaderelection lost/i.test(text),
  );
  if (!loss || !previous || loss.atUs < previous.startedAtUs) return finding;
  return withRemark(
    finding,
    `At ${formatTime(loss.atUs)}, it exited because it couldn’t renew its Lease, and it has been restarted since.`,
  );
}

export const findLeader = (world: World, name: Elected): ObservedHost | undefined =>
  world.hostsOf(name).find((host) => world.component(host, name)?.role === 'leader');

/** Empty if an instance is working. */
export function whyNoLeader(world: World, name: Elected): Finding[] {
  const hosts = world.hostsOf(name);
  const able = hosts.filter((host) => !whyCannotLead(world, host, name));
  if (able.some((host) => world.component(host, name)?.role === 'leader')) return [];
  if (able.length === 0) return present(hosts.map((host) => whyCannotLead(world, host, name)));
  const refused = whyLeaseNotTaken(world, able, name);
  if (refused) {
    const place = `${able[0]!.name}/${name}`;
    return [{ text: `No ${name} leads.`, place, topic: 'leases', because: [refused] }];
  }
  const lease = world.object<Lease>(keyOf('Lease', 'kube-system', name));
  const { spec } = lease ?? {};
  const field = {
    name: 'the holder',
    shown: `\`${spec?.holderIdentity}\``,
    read: (one: Lease) => one.spec?.holderIdentity,
  };
  const holder = world.host(spec?.holderIdentity?.split('_')[0]);
  const durationSeconds = spec?.leaseDurationSeconds ?? 0;
  const renewedUs = world.timeOf(spec?.renewTime);
  const endUs = renewedUs + durationSeconds * SECOND;
  // A candidate counts from when it first read this version, which an outage can delay.
  const isLate = endUs < world.kernel.nowUs;
  const from = isLate ? 'the standby first read it' : 'its last renewal';
  return [
    {
      text: `No ${name} leads.`,
      remarks: [
        `A standby has to wait until the last leader’s Lease expires, ${durationSeconds} seconds after ${from}.`,
      ],
      mechanism: `No ${name} leads, because a standby has to wait for the Lease to expire.`,
      evidence: lease && [`kubectl describe ${argumentsOf(lease)}`, 'Lease Duration Seconds'],
      place: `${able[0]!.name}/${name}`,
      topic: 'leases',
      because: [holder && whyCannotLead(world, holder, name)],
      causes: [lease && blameField(world, lease, field)],
      otherwise: 'Ask again then.',
      recovery: holder && { query: { subject: `${holder.name}/${name}` }, sinceUs: renewedUs },
      next: isLate
        ? `A ${name} takes over once it has seen no renewal for ${durationSeconds} seconds.`
        : `A ${name} takes over soon after the lab’s clock shows ${formatTime(endUs)}.`,
    },
  ];
}
