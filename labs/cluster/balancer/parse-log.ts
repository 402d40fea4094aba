import type { LogTarget } from './configuration.ts';
import { facilities, logLevels } from './keywords.ts';

/**
 * Parses the arguments of `log`: target, facility and level. Messages to a remote syslog server are
 * discarded, and rings and sampling are accepted but ignored.
 *
 * @returns the target, or HAProxy's error message without the file and line
 */
export function parseLog(words: readonly string[], isGlobal: boolean): LogTarget | string {
  const [address, ...rest] = words;
  const what = `<address> and <facility> ${isGlobal ? '' : 'or global'}`;
  if (address === undefined) return `log : expects ${what} as arguments`;
  const isStream = address === 'stdout' || address === 'stderr';
  let format: LogTarget['format'] = isStream ? 'rfc3164' : 'raw';
  while (['len', 'format', 'sample'].includes(rest[0] ?? '')) {
    const [option, value = ''] = rest.splice(0, 2);
    if (option === 'format') format = value === 'raw' || value === 'short' ? value : 'rfc3164';
  }
  const [facilityName, maxName = 'debug'] = rest;
  if (facilityName === undefined) return `log : expects ${what} as arguments`;
  const facility = facilities.indexOf(facilityName);
  if (facility < 0) return `log : unknown log facility '${facilityName}'`;
  const maxLevel = logLevels.indexOf(maxName);
  if (maxLevel < 0) return `log : unknown optional log level '${maxName}'`;
  const to = isStream ? address : address.startsWith('/') ? 'journal' : 'nowhere';
  return { to, format, facility, maxLevel };
}
