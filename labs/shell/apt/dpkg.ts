import type { Program } from '../../cluster/kernel/index.ts';
import { machineOf } from '../../cluster/machine/index.ts';
import { packageContents } from './contents.ts';
import { readPackages, type Package } from './database.ts';
import { select } from './front-end.ts';

const HEADER = `Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ Name           Version      Architecture Description
`;

export const dpkg: Program = function* (process, argv) {
  const [, action = '', ...patterns] = argv;
  if (action === '--print-architecture') {
    yield* process.print('amd64\n');
    return 0;
  }
  if (!['-l', '--list', '--get-selections'].includes(action)) {
    yield* process.warn('dpkg: this lab has only -l, --get-selections and --print-architecture\n');
    return 2;
  }
  const installed = readPackages(machineOf(process), []).filter((one) => one.installed);
  const shown = installed.filter(
    (one) => patterns.length === 0 || patterns.some((name) => select([one], name).length > 0),
  );
  const isList = action !== '--get-selections';
  if (shown.length > 0) yield* process.print(isList ? formatList(shown) : formatSelections(shown));
  const missing = patterns.filter((name) => select(installed, name).length === 0);
  for (const name of missing) {
    yield* process.warn(`${isList ? 'dpkg-query' : 'dpkg'}: no packages found matching ${name}\n`);
  }
  return isList && missing.length > 0 ? 1 : 0;
};

function formatList(packages: readonly Package[]): string {
  const width = Math.max(...packages.map(({ name }) => packageContents[name].description.length));
  const rule = [14, 12, 12, width].map((length) => '='.repeat(length)).join('-');
  const rows = packages.map(({ installed = '', isHeld, name }) => {
    const columns = [name.padEnd(14), installed.padEnd(12), 'amd64'.padEnd(12)];
    return `${isHeld ? 'hi' : 'ii'}  ${columns.join(' ')} ${packageContents[name].description}\n`;
  });
  return `${HEADER}+++-${rule}\n${rows.join('')}`;
}

function formatSelections(packages: readonly Package[]): string {
  return packages
    .map(({ isHeld, name }) => `${name}${'\t'.repeat(6)}${isHeld ? 'hold' : 'install'}\n`)
    .join('');
}
