/**
 * systemctl: queries, starts and stops systemd units.
 *
 * The real one talks to systemd over D-Bus, whereas ours calls the host's systemd directly. A job
 * keeps running after systemctl exits. There is no pager, so on a terminal, `status` truncates long
 * lines as with `--no-pager`, and `-l` shows them in full.
 *
 * Only services are modelled: no targets, sockets, timers, `isolate` or remote hosts.
 *
 * Source: systemd 252, src/systemctl/, and its output on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { machineOf } from '../../cluster/machine/index.ts';
import { parseOptions } from '../getopt.ts';
import { notSimulated, warnIgnored } from '../real-options.ts';
import { Request } from './request.ts';
import { unsupportedVerbs, verbs } from './verbs.ts';

const options = {
  all: 'a',
  full: 'l',
  force: 'f',
  failed: '',
  lines: 'n:',
  'no-legend': '',
  'no-pager': '',
  'no-block': '',
  now: '',
  output: 'o:',
  property: 'p:P:',
  quiet: 'q',
  signal: 's:',
  'kill-whom': ':',
  'kill-who': ':',
  state: ':',
  type: 't:',
  value: '',
  version: '',
  help: 'h',
};

export const systemctl: Program = function* (process, argv, env) {
  const parsed = parseOptions(argv.slice(1), options, { program: 'systemctl' });
  if ('error' in parsed) {
    yield* process.warn(`systemctl: ${parsed.error}\n`);
    return 1;
  }
  yield* warnIgnored(process, 'systemctl', parsed, options);
  const request = new Request(process, machineOf(process), parsed, env);
  if (request.has('version')) {
    yield* process.print('systemd 252 (252.39-1~deb12u1)\n');
    return 0;
  }
  const name = parsed.operands[0] ?? 'list-units';
  const verb = Object.hasOwn(verbs, name) ? verbs[name] : undefined;
  if (verb === undefined) {
    const why = unsupportedVerbs.has(name)
      ? `systemctl: "${name}" is not modelled in this lab`
      : `Unknown command verb ${name}.`;
    yield* process.warn(`${why}\n`);
    return 1;
  }
  if (request.names.length < verb.minimum) {
    yield* process.warn('Too few arguments.\n');
    return 1;
  }
  if (request.names.some((unit) => /[*?[]/.test(unit))) {
    yield* process.warn(`systemctl: ${notSimulated('matching units by pattern')}\n`);
  }
  return yield* verb.run(request);
};
