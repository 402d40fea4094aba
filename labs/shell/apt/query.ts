import type { Task } from '../../cluster/kernel/index.ts';
import {
  candidateOf,
  isUpgradable,
  repositoryOf,
  STATUS_PATH,
  versionsOf,
  type Package,
} from './database.ts';
import { ONLY_KUBERNETES_HINT, progress, select, type Invocation } from './front-end.ts';

/** Prints each package named on the command line. An unknown name gives a notice, not an error. */
function* describeEach(
  { operands, packages, process }: Invocation,
  format: (one: Package) => string,
): Task<number> {
  for (const name of operands) {
    const found = select(packages, name);
    yield* process.print(found.map(format).join(''));
    if (found.length > 0) continue;
    const isOther = !packages.some((one) => one.name === name);
    yield* process.warn(`N: Unable to locate package ${name}\n`);
    if (isOther) yield* process.warn(`N: ${ONLY_KUBERNETES_HINT}\n`);
  }
  return 0;
}

export function madison(invocation: Invocation): Task<number> {
  return describeEach(invocation, ({ name, available }) =>
    available
      .map((version) => `${name.padStart(10)} | ${version} | ${repositoryOf(version)}  Packages\n`)
      .join(''),
  );
}

export function* policy(invocation: Invocation): Task<number> {
  if (invocation.operands.length > 0) return yield* describeEach(invocation, formatPolicy);
  const indexes = invocation.packages[0]!.available.map(
    (version) => ` 500 ${repositoryOf(version)}  Packages\n     origin pkgs.k8s.io\n`,
  );
  const status = ` 100 ${STATUS_PATH}\n     release a=now\n`;
  yield* invocation.process.print(`Package files:\n${status}${indexes.join('')}Pinned packages:\n`);
  return 0;
}

function formatPolicy(one: Package): string {
  const { available, installed, name } = one;
  const table = versionsOf(one).flatMap((version) => {
    const isOffered = available.includes(version);
    return [
      ` ${version === installed ? '***' : '   '} ${version} ${isOffered ? 500 : 100}`,
      ...(isOffered ? [`        500 ${repositoryOf(version)}  Packages`] : []),
      ...(version === installed ? [`        100 ${STATUS_PATH}`] : []),
    ];
  });
  const head = [`  Installed: ${installed ?? '(none)'}`, `  Candidate: ${candidateOf(one)}`];
  return [`${name}:`, ...head, '  Version table:', ...table, ''].join('\n');
}

export function* list(invocation: Invocation): Task<number> {
  const { has, operands, packages, process } = invocation;
  const patterns = operands.length > 0 ? operands : ['*'];
  const shown = packages
    .filter((one) => patterns.some((pattern) => select([one], pattern).length > 0))
    .filter((one) => !has('installed') || one.installed)
    .filter((one) => !has('upgradable', 'upgradeable') || isUpgradable(one));
  const entries = shown.map((one) => {
    if (!has('all-versions')) {
      return formatEntry(one, has('installed') ? one.installed! : candidateOf(one)!);
    }
    const lines = versionsOf(one).map((version) => formatEntry(one, version));
    return `${lines.join('')}\n`;
  });
  yield* process.print(progress(invocation, 'Listing') + entries.join(''));
  return 0;
}

function formatEntry(one: Package, version: string): string {
  const { available, installed, name } = one;
  const candidate = candidateOf(one);
  const origins = [available.includes(version) && 'unknown', version === installed && 'now'];
  let note = installed && version === candidate ? ` [upgradable from: ${installed}]` : '';
  if (version === installed) {
    const state = available.includes(version) ? '' : ',local';
    note = ` [installed${version === candidate ? state : `,upgradable to: ${candidate}`}]`;
  }
  return `${name}/${origins.filter(Boolean).join(',')} ${version} amd64${note}\n`;
}
