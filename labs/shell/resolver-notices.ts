/* The resolver has no log, so the tools for debugging DNS report the settings that it ignores. */
import { describeIgnoredFields } from '../cluster/flags/config-file.ts';
import type { Process, Task } from '../cluster/kernel/index.ts';
import { fileReaderOf } from '../cluster/machine/index.ts';

const SIMULATED_LINE = /^([#;]|(nameserver|search|domain)\s|$)/;
const SIMULATED_OPTION = /^(ndots|timeout|attempts):\d+$/;

export function* warnOfResolverFiles(process: Process, program: string): Task<void> {
  const { files } = fileReaderOf(process);
  const linesOf = (path: string): string[] =>
    (files.read(path) ?? '').split('\n').map((line) => line.trim());
  const settings = linesOf('/etc/resolv.conf').flatMap((line) => {
    const [keyword = '', ...words] = line.split(/\s+/);
    if (keyword === 'options') return words.filter((word) => !SIMULATED_OPTION.test(word));
    return SIMULATED_LINE.test(line) ? [] : keyword;
  });
  const movesLocalhost = linesOf('/etc/hosts').some((line) =>
    /^(?!127\.0\.0\.1\s)[\d.]+[^#]*\slocalhost(\s|$)/.test(line),
  );
  const warning = describeIgnoredFields([
    ...settings.map((setting) => `${setting} in /etc/resolv.conf`),
    ...(movesLocalhost ? ['another address for localhost in /etc/hosts'] : []),
  ]);
  if (warning) yield* process.warn(`${program}: ${warning}\n`);
}
