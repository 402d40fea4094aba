/* Finds the changes that undid the causes of an earlier failure. */
import type { Fault } from '../../../topology/fault.ts';
import { describeFileChange, listFileChanges } from '../blame/files.ts';
import { causeOf, present, type Cause, type Findings } from '../finding.ts';
import type { Origin } from '../recording/change-log.ts';
import { causesOf } from '../working/inquiries.ts';
import type { World } from '../world.ts';

const RESUMPTIONS: Partial<Record<string, string>> = {
  start: 'started',
  restart: 'restarted',
  SIGCONT: 'resumed',
};

export function blameRepairs(world: World, failure: Findings): Cause[] {
  const origins = present(causesOf(failure).map(({ origin }) => origin));
  return present(
    origins.map((one) => undoFault(world, one) ?? undoAction(world, one) ?? undoEdit(world, one)),
  );
}

function undoFault({ changes }: World, { fault, number }: Origin): Cause | undefined {
  if (!fault) return undefined;
  const repair = [...changes.read('fault').values()]
    .flat()
    .find((one) => one.number > number && describeUndo(fault, one.what));
  return repair && causeOf(repair, describeUndo(fault, repair.what)!);
}

function targetOf(fault: Fault): string {
  if ('from' in fault) return [fault.from, fault.to].sort().join(' and ');
  if ('unit' in fault) return `${fault.unit} on ${fault.machine}`;
  return 'machine' in fault ? fault.machine : 'zone' in fault ? `the zone ${fault.zone}` : '';
}

function describeUndo(fault: Fault, later: Fault): string | undefined {
  const target = targetOf(later);
  if (target !== targetOf(fault)) return undefined;
  if (later.kind === 'mend') return `restored the network between ${target}`;
  if (later.kind === 'start' && fault.kind === 'stop') return `started ${target}`;
  if (later.kind.endsWith('-on') && fault.kind.endsWith('-off')) return `powered on ${target}`;
  const isDisk = later.kind === 'repair-disk' && fault.kind.endsWith('-disk');
  return isDisk ? `repaired the disk of ${target}` : undefined;
}

function undoAction({ changes }: World, { number }: Origin): Cause | undefined {
  const [subject = '', actions = []] =
    [...changes.read('action')].find(([, list]) => list.some((one) => one.number === number)) ?? [];
  const [host, program] = subject.replace(/\.service$/, '').split('/');
  const repair = actions.find((one) => one.number > number && RESUMPTIONS[one.what]);
  return repair && causeOf(repair, `${RESUMPTIONS[repair.what]} ${program} on ${host}`);
}

function undoEdit(world: World, { number }: Origin): Cause | undefined {
  const edits = world.sources.hosts.flatMap((host) => listFileChanges(world, host, () => true));
  const edit = edits.find(({ change }) => change.number === number);
  const repair = edits.find(
    ({ after, change, host, path }) =>
      change.number > number && host === edit?.host && path === edit.path && after === edit.before,
  );
  if (repair?.after === undefined) return repair && describeFileChange(repair);
  return causeOf(repair.change, `restored \`${repair.path}\` on ${repair.host}`);
}
