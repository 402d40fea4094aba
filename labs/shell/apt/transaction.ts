import { MILLISECOND, sleep, type Task } from '../../cluster/kernel/index.ts';
import { fileErrorTexts, minorOf, type FileError } from '../../cluster/machine/index.ts';
import { LineReader } from '../line-reader.ts';
import { packageContents, erase, startKubelet, unpack } from './contents.ts';
import { isUpgradable, mirrorOf, writeStatus, type Package } from './database.ts';
import { fail, type Invocation } from './front-end.ts';

type Kind = 'install' | 'upgrade' | 'downgrade' | 'reinstall' | 'remove';

interface Change {
  readonly of: Package;
  readonly kind: Kind;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

const STEP_US = 300 * MILLISECOND;

/**
 * Prints the planned changes, asks for confirmation if real apt would, and applies them. In
 * `wanted`, an undefined version means that the package is removed.
 *
 * Source: apt-private/private-install.cc `InstallPackages`
 */
export function* commit(
  invocation: Invocation,
  wanted: ReadonlyMap<Package, string | undefined>,
  keptBack: readonly Package[] = [],
): Task<number> {
  const { has, packages, process, print } = invocation;
  const changes = packages
    .filter((one) => wanted.has(one))
    .map((one) => changeOf(one, wanted.get(one)));
  yield* print(formatPlan(invocation, changes, keptBack));
  if (changes.length === 0) return 0;
  const isAssumed = has('yes', 'assume-yes');
  const refusal = isAssumed ? checkUnattended(invocation, changes) : undefined;
  if (refusal) return yield* fail(process, refusal);
  if (has('simulate', 'dry-run')) {
    yield* process.print(formatSimulation(changes));
    return 0;
  }
  yield* print(formatSizes(changes));
  const isAsked = invocation.verb.endsWith('upgrade') || changes.some(isRisky);
  if (isAsked && !isAssumed && !(yield* confirm(invocation))) return 1;
  yield* download(invocation, changes);
  const error = yield* apply(invocation, changes);
  if (error === undefined) return 0;
  yield* process.warn(`dpkg: error: ${fileErrorTexts[error]}\n`);
  return yield* fail(process, 'Sub-process /usr/bin/dpkg returned an error code (1)');
}

function changeOf(of: Package, to: string | undefined): Change {
  const from = of.installed;
  if (to === undefined) return { of, from, to, kind: 'remove' };
  if (from === undefined) return { of, from, to, kind: 'install' };
  if (from === to) return { of, from, to, kind: 'reinstall' };
  return { of, from, to, kind: from < to ? 'upgrade' : 'downgrade' };
}

const breaksHold = ({ of, kind }: Change): boolean => of.isHeld && kind !== 'reinstall';

const isRisky = (change: Change): boolean =>
  breaksHold(change) || change.kind === 'remove' || change.kind === 'downgrade';

const isPurge = ({ has, verb }: Invocation): boolean => verb === 'purge' || has('purge');

function checkUnattended({ has }: Invocation, changes: readonly Change[]): string | undefined {
  if (changes.some(({ kind }) => kind === 'downgrade') && !has('allow-downgrades')) {
    return 'Packages were downgraded and -y was used without --allow-downgrades.';
  }
  if (changes.some(breaksHold) && !has('allow-change-held-packages')) {
    return 'Held packages were changed and -y was used without --allow-change-held-packages.';
  }
  return undefined;
}

function formatPlan(
  invocation: Invocation,
  changes: readonly Change[],
  keptBack: readonly Package[],
): string {
  const all = (kind: Kind): Package[] =>
    changes.filter((change) => change.kind === kind).map(({ of }) => of);
  const section = (title: string, list: readonly Package[], mark = ''): string =>
    list.length === 0
      ? ''
      : `The following ${title}:\n  ${list.map(({ name }) => name + mark).join(' ')}\n`;
  const ifAny = (kind: Kind, word: string): string =>
    all(kind).length === 0 ? '' : `${all(kind).length} ${word}, `;
  const behind = invocation.packages.filter(
    (one) => isUpgradable(one) && !changes.some(({ of }) => of === one),
  );
  const held = changes.filter(breaksHold).map(({ of }) => of);
  return [
    section('packages will be REMOVED', all('remove'), isPurge(invocation) ? '*' : ''),
    section('NEW packages will be installed', all('install')),
    section('packages have been kept back', keptBack),
    section('held packages will be changed', held),
    section('packages will be upgraded', all('upgrade')),
    section('packages will be DOWNGRADED', all('downgrade')),
    `${all('upgrade').length} upgraded, ${all('install').length} newly installed, `,
    ifAny('reinstall', 'reinstalled') + ifAny('downgrade', 'downgraded'),
    `${all('remove').length} to remove and ${behind.length} not upgraded.\n`,
  ].join('');
}

function formatSimulation(changes: readonly Change[]): string {
  const line = (action: string, { of, from, to }: Change): string => {
    const old = from && action !== 'Conf' ? ` [${from}]` : '';
    const origin = `isv:kubernetes:core:stable:v1.${minorOf(to ?? '')}:pkgs.k8s.io`;
    return `${action} ${of.name}${old}${to ? ` (${to} ${origin} [amd64])` : ''}\n`;
  };
  return [
    ...changes.map((change) => line(change.to ? 'Inst' : 'Remv', change)),
    ...changes.filter(({ to }) => to).map((change) => line('Conf', change)),
  ].join('');
}

function formatSize(bytes: number): string {
  return bytes === 0 ? '0 B' : `${(bytes / 1_000_000).toFixed(bytes < 100_000_000 ? 1 : 0)} MB`;
}

function downloadSize(changes: readonly Change[]): number {
  return changes.reduce(
    (sum, { of, to }) => sum + (to ? packageContents[of.name].downloadSize : 0),
    0,
  );
}

function formatSizes(changes: readonly Change[]): string {
  const size = downloadSize(changes);
  const growth = changes.reduce(
    (sum, { of, from, to }) =>
      sum + packageContents[of.name].installedSize * ((to ? 1 : 0) - (from ? 1 : 0)),
    0,
  );
  const effect = growth < 0 ? 'disk space will be freed' : 'of additional disk space will be used';
  const need = size > 0 ? `Need to get ${formatSize(size)} of archives.\n` : '';
  return `${need}After this operation, ${formatSize(Math.abs(growth))} ${effect}.\n`;
}

function* confirm({ has, process }: Invocation): Task<boolean> {
  yield* process.print(`Do you want to continue? [Y/n] ${has('assume-no') ? 'N\n' : ''}`);
  const answer = has('assume-no') ? undefined : yield* new LineReader(process).next();
  if (answer !== undefined && /^(y|$)/i.test(answer.trim())) return true;
  yield* process.print('Abort.\n');
  return false;
}

function* download({ print }: Invocation, changes: readonly Change[]): Task<void> {
  const fetched = changes.filter(({ to }) => to);
  for (const [at, { of, to = '' }] of fetched.entries()) {
    const size = formatSize(packageContents[of.name].downloadSize);
    yield* print(`Get:${at + 1} ${mirrorOf(to)}  ${of.name} ${to} [${size}]\n`);
    yield* sleep(STEP_US);
  }
  const total = formatSize(downloadSize(changes));
  if (fetched.length > 0) yield* print(`Fetched ${total} in 1s (${total}/s)\n`);
}

/** Installs and removes the packages, as dpkg would. Installing a held package clears its hold. */
function* apply(invocation: Invocation, changes: readonly Change[]): Task<FileError | undefined> {
  const { machine, packages, process } = invocation;
  for (const [at, { of, from, to }] of changes.entries()) {
    const { name } = of;
    if (!from) yield* process.print(`Selecting previously unselected package ${name}.\n`);
    if (at === 0) {
      yield* process.print(
        '(Reading database ... 28416 files and directories currently installed.)\n',
      );
    }
    yield* process.print(
      to
        ? `Preparing to unpack .../${name}_${to}_amd64.deb ...\n` +
            `Unpacking ${name} (${to}) ${from ? `over (${from}) ` : ''}...\n`
        : `Removing ${name} (${from}) ...\n`,
    );
    yield* sleep(STEP_US);
    if (!to) erase(machine, name, isPurge(invocation));
    of.installed = to;
    of.isHeld = false;
    const error =
      (to ? yield* unpack(machine, name, to) : undefined) ??
      (yield* writeStatus(machine, packages));
    if (error) return error;
  }
  for (const { of, to } of changes) {
    if (to) yield* process.print(`Setting up ${of.name} (${to}) ...\n`);
  }
  if (changes.some(({ of }) => of.name !== 'kubectl')) machine.systemd.reload();
  if (changes.some(({ of, from }) => of.name === 'kubelet' && !from)) yield* startKubelet(machine);
  return undefined;
}
