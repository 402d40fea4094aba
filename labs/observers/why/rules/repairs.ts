/* What a repair on a host is waiting for: a restart, a reload or the end of a back-off. */
import { SECOND } from '../../../cluster/kernel/index.ts';
import type { Container } from '../../../cluster/kubelet/runtime/index.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import type { ComponentName } from '../../state/state-shape.ts';
import { clickOf, listFaults } from '../blame/actions.ts';
import { matchFilesOf } from '../blame/configuration.ts';
import { findRepair, listFileChanges, type FileCause, type FileChange } from '../blame/files.ts';
import { isUnitFile } from '../blame/load-times.ts';
import { causeOf, formatTime, latestOf, present, type Cause, type Finding } from '../finding.ts';
import { withRemark } from '../statement.ts';
import type { World } from '../world.ts';
import { isOverdue, stuck } from './overdue.ts';
import { nameOf, titleOf } from './processes.ts';

export interface Wait {
  /** Follows the component's name, such as “is waiting for a reload”. */
  readonly state: string;
  readonly next: string;
}

/** Ends a chain in which nothing is broken anymore. */
export function triedBefore(repair: Cause | undefined): Cause {
  const did = 'its last attempt came before';
  return { origin: undefined, ...(repair ? { did, repair } : { did: `${did} the repair` }) };
}

/** The latest change that brought a component back on one of these hosts. */
export function findRestart(
  world: World,
  hosts: readonly ObservedHost[],
  name: ComponentName,
): Cause | undefined {
  const restarts = hosts.flatMap((host) => [
    ...listFileChanges(world, host, (path) => path === manifestPath(name))
      .filter(({ before }) => before === undefined)
      .map(({ change }) =>
        causeOf(
          change,
          clickOf(change)
            ? `started ${nameOf(host, name)}`
            : `restored the ${name} manifest on ${host.name}`,
        ),
      ),
    ...listFaults(world, 'power-on')
      .filter(({ what }) => what.machine === host.name)
      .map((fault) => causeOf(fault, `powered on ${host.name}`)),
  ]);
  return latestOf(restarts);
}

/** Wherever a chain ends at a file that has been repaired since, says why that hasn't helped. */
export function withPendingRepairs(world: World, finding: Finding): Finding {
  return noteRepairs(world, finding, new Map());
}

function noteRepairs(world: World, finding: Finding, done: Map<Finding, Finding>): Finding {
  const known = done.get(finding);
  if (known) return known;
  const because = finding.because?.map((one) => one && noteRepairs(world, one, done));
  const noted = { ...withPendingRepair(world, finding), ...(because && { because }) };
  done.set(finding, noted);
  return noted;
}

/** Like `withPendingRepairs`, for a finding's own causes. */
export function withPendingRepair(world: World, finding: Finding): Finding {
  const edits = present((finding.causes ?? []).map((one) => (one as FileCause | undefined)?.edit));
  const notes = edits.map((edit) => describeRepair(world, edit, finding.place));
  const [note] = notes;
  if (!note || notes.includes(undefined) || finding.remarks?.includes(note.mechanism))
    return finding;
  return { ...withRemark(finding, note.mechanism), ...note, mechanismDetail: undefined };
}

function describeRepair(
  world: World,
  edit: FileChange,
  place: string | undefined,
): { mechanism: string; next: string } | undefined {
  const host = world.host(edit.host)!;
  const repair = findRepair(world, host, edit);
  if (!repair) return undefined;
  const readers = host.components.filter((one) => matchFilesOf(host, one)(edit.path));
  const name = readers.find((one) => place === `${host.name}/${one}`) ?? readers[0];
  if (!name) return undefined;
  const { next, state } = findWait(world, host, name, edit.path);
  // Only the next start can tell whether a different value is any better.
  const undone = edit.before === undefined ? 'removed' : 'restored';
  const when = `${repair.isExact ? undone : 'changed again'} at ${formatTime(repair.atUs)}`;
  return { mechanism: `\`${edit.path}\` was ${when}, but ${nameOf(host, name)} ${state}.`, next };
}

/** What has to happen before a component reads its files again. */
export function findWait(world: World, host: ObservedHost, name: ComponentName, path = ''): Wait {
  const { systemd } = host.machine;
  const unit = systemd.find(`${name}.service`);
  const isUp = world.component(host, name)?.status === 'running';
  const until = (command: string): string =>
    `The change has no effect until you run \`${command}\` on ${host.name}.`;
  const stale = 'still uses what it loaded earlier, and is waiting for a';
  if (unit && isUnitFile(path) && systemd.store.hasChanged(unit.file)) {
    return {
      state: 'still has its old unit, because systemd is waiting for a `daemon-reload`',
      next: until(`systemctl daemon-reload && systemctl restart ${name}`),
    };
  }
  if (unit && isUp) {
    const verb = /^\/etc\/(haproxy|keepalived)\//.test(path) ? 'reload' : 'restart';
    return { state: `${stale} ${verb}`, next: until(`systemctl ${verb} ${name}`) };
  }
  if (unit?.state === 'failed' || unit?.state === 'inactive') {
    return {
      state: 'is waiting for a manual restart, because systemd has stopped trying',
      next: until(`systemctl reset-failed ${name}; systemctl restart ${name}`),
    };
  }
  if (unit) {
    const next = `systemd restarts ${nameOf(host, name)} by itself, normally within seconds.`;
    return { state: 'is waiting for its next restart', next };
  }
  if (path === manifestPath(name)) {
    const isWatched = world.component(host, 'kubelet')?.status === 'running';
    const when = isWatched ? 'the old one has stopped' : 'it’s running again itself';
    return {
      state: 'is waiting for the kubelet to restart it from the new manifest',
      next: `The kubelet on ${host.name} starts the new pod once ${when}.`,
    };
  }
  if (isUp) {
    const next = until(`crictl stop $(crictl ps -q --name ${name})`);
    return { state: `${stale} restart`, next };
  }
  return findBackOff(world, host, name);
}

function findBackOff(world: World, host: ObservedHost, name: ComponentName): Wait {
  if (host.process(name)) {
    const next = isOverdue(world)
      ? stuck(`the log of ${name} on ${host.name}`)
      : `${titleOf(host, name)} needs a few more seconds, so ask again then.`;
    return { state: 'is in the middle of a restart', next };
  }
  return {
    state: 'is waiting for the kubelet’s restart back-off to end',
    next: describeBackOff(world, host, nameOf(host, name), host.containers(name)[0]),
  };
}

/** The kubelet logs each delay, as in `back-off 2m40s restarting failed container=app pod=…`. */
export function describeBackOff(
  world: World,
  host: ObservedHost,
  what: string,
  run: Container | undefined,
): string {
  const exitUs = run?.finishedAtUs ?? 0;
  const about = `container=${run?.name} pod=${run?.sandbox.name}_`;
  const line = host.machine.journal
    .since()
    .findLast(({ atUs, message }) => atUs >= exitUs && message.includes(about));
  const [, minutes = 0, seconds] = /back-off (?:(\d+)m)?(\d+)s/.exec(line?.message ?? '') ?? [];
  const endUs = exitUs + (Number(minutes) * 60 + Number(seconds)) * SECOND;
  const when = seconds ? `, at about ${formatTime(Math.max(endUs, world.kernel.nowUs))}` : '';
  return `The kubelet restarts ${what} when its back-off ends${when}.`;
}
