import type { Task } from '../../cluster/kernel/index.ts';
import { KUBERNETES_PACKAGES } from '../../cluster/machine/index.ts';
import { basePackages } from './contents.ts';
import { candidateOf, isUpgradable, versionsOf, type Package } from './database.ts';
import {
  fail,
  matches,
  ONLY_KUBERNETES_HINT,
  progress,
  readState,
  select,
  type Invocation,
} from './front-end.ts';
import { commit } from './transaction.ts';

const NOT_AVAILABLE = `is not available, but is referred to by another package.
This may mean that the package is missing, has been obsoleted, or
is only available from another source\n\n`;

/** Operands are `NAME` or `NAME=VERSION`, and both parts may be patterns. */
export function* install(invocation: Invocation): Task<number> {
  const { machine, operands, packages, print } = invocation;
  yield* readState(invocation);
  const wanted = new Map<Package, string>();
  const errors: string[] = [];
  const unknown: string[] = [];
  for (const operand of operands) {
    const [name = '', pattern] = operand.split('=');
    const [baseVersion, path = ''] = basePackages.get(name) ?? [];
    if (machine.files.isFile(path)) {
      yield* print(`${name} is already the newest version (${baseVersion}).\n`);
      continue;
    }
    const found = select(packages, name);
    if (found.length === 0) unknown.push(name);
    for (const one of found) {
      const version = versionsOf(one).find((known) => matches(pattern ?? '*', known));
      if (version === undefined) {
        yield* print(`Package ${one.name} ${NOT_AVAILABLE}`);
        errors.push(`Version '${pattern}' for '${one.name}' was not found`);
      } else if (!machine.programs.has(`/usr/bin/${one.name}`)) {
        errors.push(`This lab can't run ${one.name} on ${machine.name}.`);
      } else if (yield* isChange(invocation, one, version)) wanted.set(one, version);
    }
  }
  if (errors.length + unknown.length > 0) return yield* refuse(invocation, errors, unknown);
  return yield* commit(invocation, wanted);
}

/** If the package won't change, prints the reason and returns false. */
function* isChange({ has, print, verb }: Invocation, one: Package, version: string): Task<boolean> {
  const { available, installed, name } = one;
  if (installed === undefined && has('only-upgrade')) {
    yield* print(`Skipping ${name}, it is not installed and only upgrades are requested.\n`);
    return false;
  }
  if (version !== installed) return true;
  const isReinstall = verb === 'reinstall' || has('reinstall');
  if (isReinstall && available.includes(version)) return true;
  yield* print(
    isReinstall
      ? `Reinstallation of ${name} is not possible, it cannot be downloaded.\n`
      : `${name} is already the newest version (${version}).\n`,
  );
  return false;
}

export function* upgrade(invocation: Invocation): Task<number> {
  const { operands, packages, print } = invocation;
  if (operands.length > 0) return yield* install(invocation);
  yield* readState(invocation);
  yield* print(progress(invocation, 'Calculating upgrade'));
  const upgradable = packages.filter(isUpgradable);
  const kept = upgradable.filter(({ isHeld }) => isHeld);
  const free = upgradable.filter(({ isHeld }) => !isHeld);
  return yield* commit(invocation, new Map(free.map((one) => [one, candidateOf(one)])), kept);
}

export function* remove(invocation: Invocation): Task<number> {
  const { operands, packages, print } = invocation;
  yield* readState(invocation);
  const unknown = operands.filter((name) => select(packages, name).length === 0);
  if (unknown.length > 0) return yield* refuse(invocation, [], unknown);
  const wanted = new Map<Package, undefined>();
  for (const one of operands.flatMap((name) => select(packages, name))) {
    if (one.installed) wanted.set(one, undefined);
    else yield* print(`Package '${one.name}' is not installed, so not removed\n`);
  }
  return yield* commit(invocation, wanted);
}

function* refuse(
  { process }: Invocation,
  errors: readonly string[],
  unknown: readonly string[],
): Task<number> {
  const missing = unknown.map((name) => `Unable to locate package ${name}`);
  const code = yield* fail(process, ...errors, ...missing);
  const isOther = (name: string): boolean => !KUBERNETES_PACKAGES.some((own) => own === name);
  if (unknown.some(isOther)) yield* process.warn(`N: ${ONLY_KUBERNETES_HINT}\n`);
  return code;
}
