import { HEALTHY_SYNC_US, MILLISECOND, SECOND } from '../../../cluster/kernel/index.ts';
import type { KubeletView } from '../../../cluster/kubelet/index.ts';
import { diskOf } from '../../scene.ts';
import { programOf, type ObservedHost } from '../../state/hosts.ts';
import { clickOf, listActions, listFaults } from '../blame/actions.ts';
import { causeOf, type Finding } from '../finding.ts';
import { aboutHost } from '../statement.ts';
import type { World } from '../world.ts';
import { formatTimeout } from './timeouts.ts';

/** Below this, etcd only warns. */
const HARMFUL_SYNC_US = 50 * HEALTHY_SYNC_US;
/** The share of a disk that a file must take to be the reason why it's full. */
const LARGE_SHARE = 0.1;
/** By default, the kubelet wants 15% of the disk that holds images to be free. */
const FULL_SHARE = 0.85;

export function whyFull(world: World, { machine, name }: ObservedHost): Finding | undefined {
  if (!machine.isOn || machine.disk.used < FULL_SHARE * machine.disk.capacity) return undefined;
  const large = [...world.changes.read('file')]
    .filter(([subject]) => subject.startsWith(`${name}:`))
    .map(([subject, changes]) => ({ path: subject.slice(name.length + 1), origin: changes.at(-1) }))
    .filter(({ path }) => machine.files.size(path) >= LARGE_SHARE * machine.disk.capacity);
  return {
    ...aboutHost(
      name,
      (hosts) => `The disk of ${hosts} is ${diskOf(machine)?.isFull ? '' : 'nearly '}full.`,
    ),
    place: name,
    evidence: large[0] && [`ssh ${name} ls -lh ${large[0].path}`, large[0].path],
    causes: large.map(({ origin, path }) =>
      causeOf(origin, `filled the disk of ${name}${clickOf(origin) ? '' : ` with \`${path}\``}`),
    ),
    otherwise: `Look for large files with \`ssh ${name} du -sh /*\`.`,
  };
}

/** For a kubelet that has found its disk too full, now or earlier. */
export function whyShortOfDisk(world: World, host: ObservedHost): Finding {
  const fault = listFaults(world, 'fill-disk').findLast(({ what }) => what.machine === host.name);
  const causes = [causeOf(fault, `filled the disk of ${host.name}`)];
  const { settings } = world.view<KubeletView>(host, 'kubelet') ?? {};
  const wait = settings && formatTimeout(settings.evictionTransitionUs / SECOND);
  return (
    whyFull(world, host) ?? {
      text: `The disk of ${host.name} was too full, but has room again.`,
      remarks: [wait && `The kubelet keeps reporting DiskPressure for ${wait} beyond that.`],
      place: host.name,
      causes,
      otherwise: 'Ask again then.',
    }
  );
}

export function whySlowDisk(world: World, host: ObservedHost): Finding | undefined {
  const { machine, name } = host;
  const { syncUs } = machine.disk;
  if (syncUs < HARMFUL_SYNC_US) return whySaturated(world, host);
  const fault = listFaults(world, 'slow-disk').findLast(({ what }) => what.machine === name);
  return {
    ...aboutHost(
      name,
      (hosts) =>
        `Each fsync on ${hosts} takes ${syncUs / MILLISECOND} ms, and etcd needs one for every write.`,
    ),
    place: `${name}/etcd`,
    causes: [causeOf(fault, `slowed down the disk of ${name}`)],
    otherwise: `Look for what else is using the disk of ${name}.`,
  };
}

/** etcd's small fsyncs wait in the same queue as another program's large ones. */
function whySaturated(world: World, host: ObservedHost): Finding | undefined {
  const { machine, name } = host;
  const writer = [...machine.processes.values()].find(
    (one) => programOf(one) === 'dd' && one.busy?.state === 'D',
  );
  if (!writer) return undefined;
  const unit = machine.systemd.units.find((one) => one.processes().includes(writer));
  const start = unit && listActions(world, host, unit.name).findLast(({ what }) => what !== 'stop');
  const path = writer.argv.find((word) => word.startsWith('of='))?.slice('of='.length);
  const write = world.changes.read('file').get(`${name}:${path}`)?.at(-1);
  return {
    ...aboutHost(
      name,
      (hosts) =>
        `\`dd\` keeps the disk of ${hosts} busy, and each of etcd’s writes waits behind it.`,
    ),
    place: `${name}/etcd`,
    evidence: [`ssh ${name} ps aux`, ' dd '],
    causes: [
      causeOf(start, `started ${unit?.name} on ${name}`) ?? causeOf(write, `ran \`dd\` on ${name}`),
    ],
  };
}
