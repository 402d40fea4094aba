import { MILLISECOND, sleep, type Task } from '../../cluster/kernel/index.ts';
import { fileErrorTexts, KUBERNETES_PACKAGES, minorOf } from '../../cluster/machine/index.ts';
import {
  debianVersion,
  indexPath,
  isUpgradable,
  APT_LISTS_DIR,
  mirrorOf,
  readPackages,
  writeDurably,
  type Source,
} from './database.ts';
import { fail, progress, readState, type Invocation } from './front-end.ts';

const NO_KEY =
  "The following signatures couldn't be verified because the public key is not available: " +
  'NO_PUBKEY 234654DA9A296436';

/** Downloads each repository's index, and deletes the indexes of repositories no longer listed. */
export function* update(invocation: Invocation): Task<number> {
  const { machine, operands, process, print, sources } = invocation;
  if (operands.length > 0) return yield* fail(process, 'The update command takes no arguments');
  yield* sleep(400 * MILLISECOND);
  const errors: string[] = [];
  let count = 0;
  let fetched = 0;
  for (const source of sources) {
    const { keyring, release, url } = source;
    count += 1;
    if (release === undefined) {
      errors.push(describeUnknown(source, machine.kernel.settings.kubernetes));
      yield* print(`Err:${count} ${nameOf(source)} InRelease\n  Not available in this lab\n`);
      continue;
    }
    const mirror = mirrorOf(release);
    if (machine.files.size(keyring ?? '') === 0) {
      yield* print(`Err:${count} ${mirror}  InRelease\n  ${NO_KEY}\n`);
      errors.push(`W: GPG error: ${mirror}  InRelease: ${NO_KEY}`);
      errors.push(`E: The repository '${url}  InRelease' is not signed.`);
    } else if (machine.files.isFile(indexPath(release))) {
      yield* print(`Hit:${count} ${mirror}  InRelease\n`);
    } else {
      yield* print(`Get:${count} ${mirror}  InRelease [1227 B]\n`);
      count += 1;
      yield* print(`Get:${count} ${mirror}  Packages [2708 B]\n`);
      const error = yield* writeDurably(machine, indexPath(release), formatIndex(release));
      if (error) errors.push(`E: Error writing to file - write (${fileErrorTexts[error]})`);
      fetched += 1227 + 2708;
    }
  }
  for (const name of machine.files.list(APT_LISTS_DIR) ?? []) {
    const path = `${APT_LISTS_DIR}/${name}`;
    const isListed = sources.some(({ release }) => release && indexPath(release) === path);
    if (!isListed) machine.files.remove(path);
  }
  if (fetched > 0) yield* print(`Fetched ${fetched} B in 0s (${fetched * 2} B/s)\n`);
  if (invocation.program === 'apt' && errors.length === 0) yield* summarize(invocation);
  else yield* print(progress(invocation, 'Reading package lists'));
  if (errors.length === 0) return 0;
  yield* process.warn(`${errors.join('\n')}\n`);
  return 100;
}

function nameOf({ url, suite }: Source): string {
  return `${url} ${suite === '/' ? '' : suite}`;
}

function describeUnknown(source: Source, releases: readonly string[]): string {
  const minors = releases.map((release) => `v1.${minorOf(release)}`).join(' and ');
  return (
    `E: The repository '${nameOf(source)} Release' does not have a Release file.\n` +
    `N: This lab has only the pkgs.k8s.io repositories for ${minors}.`
  );
}

function formatIndex(release: string): string {
  const version = debianVersion(release);
  return KUBERNETES_PACKAGES.map((name) => `Package: ${name}\nVersion: ${version}\n\n`).join('');
}

function* summarize(invocation: Invocation): Task<void> {
  yield* readState(invocation);
  const count = readPackages(invocation.machine, invocation.sources).filter(isUpgradable).length;
  const [packages, them] = count === 1 ? ['package', 'it'] : ['packages', 'them'];
  yield* invocation.print(
    count === 0
      ? 'All packages are up to date.\n'
      : `${count} ${packages} can be upgraded. Run 'apt list --upgradable' to see ${them}.\n`,
  );
}
