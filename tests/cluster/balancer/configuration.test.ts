import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as words from '../../../labs/cluster/balancer/keywords.ts';
import { haproxyPrograms } from '../../../labs/cluster/balancer/index.ts';
import { didYouMean } from '../../../labs/cluster/balancer/word-match.ts';
import { Kernel, NullStream, SECOND, Stream } from '../../../labs/cluster/kernel/index.ts';
import { Machine } from '../../../labs/cluster/machine/index.ts';
import { kubeadmConfiguration } from './kubeadm-configuration.ts';

/** HAProxy 2.6.12's output for an edited file. Each change is a pattern and its replacement. */
interface Recorded {
  readonly changes: readonly [string, string][];
  readonly code: number;
  readonly stdout: string;
  /** Omits the version and path lines, and has `PID` in place of the process ID. */
  readonly stderr: readonly string[];
}

function recorded<T>(name: string): T[] {
  return JSON.parse(readFileSync(new URL(`recorded/${name}.json`, import.meta.url), 'utf8')) as T[];
}

class Collector extends Stream {
  text = '';
  override *write(text: string) {
    this.text += text;
    return undefined;
  }
}

/** Runs `haproxy` in a directory where wrong.cfg contains `text`. */
function run(text: string, argv: readonly string[]) {
  const kernel = new Kernel('configuration');
  const machine = new Machine(kernel, {
    name: 'lb',
    addresses: ['10.0.0.10'],
    programs: haproxyPrograms,
    files: { '/etc/haproxy/wrong.cfg': text },
  });
  machine.boot();
  const [stdout, stderr] = [new Collector(), new Collector()];
  const process = machine.spawn({
    program: haproxyPrograms.get('/usr/sbin/haproxy')!,
    argv: ['haproxy', ...argv],
    cwd: '/etc/haproxy',
    streams: [new NullStream(), stdout, stderr],
  });
  kernel.run(SECOND);
  expect(kernel.panics).toEqual([]);
  const stderrLines = stderr.text.replaceAll(`(${process.pid})`, '(PID)').split('\n').slice(0, -1);
  return { code: process.exit?.code, stdout: stdout.text, said: stderrLines };
}

test.each(recorded<Recorded>('wrong-files').map((it) => ({ ...it, to: it.changes[0]?.[1] })))(
  'matches the real HAProxy’s output for $to',
  ({ changes, code, stdout, stderr }) => {
    let text = kubeadmConfiguration;
    for (const [from, to] of changes) text = text.replace(new RegExp(from, 'gm'), to);
    const { said: stderrLines, ...rest } = run(text, ['-c', '-f', 'wrong.cfg']);
    expect(rest).toEqual({ code, stdout });
    expect(stderrLines.slice(0, 2)).toEqual(
      stderr.length === 0
        ? []
        : [
            '[NOTICE]   (PID) : haproxy version is 2.6.12-1+deb12u4',
            '[NOTICE]   (PID) : path to executable is /usr/sbin/haproxy',
          ],
    );
    expect(stderrLines.slice(2)).toEqual(stderr);
  },
);

test.each([
  ['tcplog', 0],
  ['httplog', 1],
])('option %s in a frontend overrides the log format from defaults', (format, warnings) => {
  const section = 'frontend apiserver';
  const other = format === 'tcplog' ? 'httplog' : 'tcplog';
  const text = kubeadmConfiguration
    .replace(/option +tcplog/, `option ${other}`)
    .replace(section, `${section}\n    mode tcp\n    option ${format}`);
  const { code, said: stderrLines } = run(text, ['-c', '-f', 'wrong.cfg']);
  expect(code).toBe(0);
  const found = stderrLines.filter((line) =>
    line.includes("'option httplog' not usable with frontend"),
  );
  expect(found).toHaveLength(warnings);
});

test('suggests the same keyword for a typo as the real HAProxy', () => {
  const known = {
    backend: words.proxyKeywords,
    option: words.optionNames,
    srv: [...words.serverFlags, ...words.serverOptions],
  };
  const all = recorded<['backend' | 'option' | 'srv', string, string]>('near-words');
  const guesses = all.map(([section, word]) => {
    const guess = /mean '(.*)' maybe/.exec(didYouMean(word, known[section]))?.[1] ?? '';
    return [section, word, guess];
  });
  expect(guesses).toEqual(all);
});

test('reports a missing, a truncated and an empty configuration file', () => {
  expect(run('', ['-c', '-f', 'nope.cfg']).said.at(-1)).toBe(
    '[ALERT]    (PID) : config : Cannot open configuration file/directory nope.cfg : ' +
      'No such file or directory',
  );
  expect(run(kubeadmConfiguration.slice(0, -20), ['-c', '-f', 'wrong.cfg']).said[2]).toBe(
    '[ALERT]    (PID) : config : parsing [wrong.cfg:32]: Missing LF on last line, file might ' +
      'have been truncated at position 30.',
  );
  expect(run('', ['-f', 'wrong.cfg'])).toMatchObject({
    code: 1,
    said: [
      '[NOTICE]   (PID) : haproxy version is 2.6.12-1+deb12u4',
      '[NOTICE]   (PID) : path to executable is /usr/sbin/haproxy',
      "[ALERT]    (PID) : [haproxy.main()] No enabled listener found (check for 'bind' " +
        'directives) ! Exiting.',
    ],
  });
});

test('-q prints nothing for a valid file, and an unknown option prints the usage', () => {
  const good = { code: 0, stdout: '', said: [] };
  expect(run(kubeadmConfiguration, ['-c', '-q', '-f', 'wrong.cfg'])).toEqual(good);
  const { code, stdout, said: stderrLines } = run('', ['-Z']);
  expect(code).toBe(1);
  expect(stdout).toMatch(/^HAProxy version 2\.6\.12-1\+deb12u4 /);
  expect(stderrLines[0]).toMatch(/^Usage : haproxy /);
});

test.each([
  ['option tcplog', "backend 'extra' : 'option tcplog' directive is ignored in backends."],
  ['option httplog', "backend 'extra' : 'option httplog' directive is ignored in backends."],
  ['server v6 2001:db8::21:6443', 'IPv6 is not modelled in this lab'],
  ['server v6 [2001:db8::21]:6443', 'IPv6 is not modelled in this lab'],
])('accepts "%s" in a backend with a warning', (line, warning) => {
  const text = `${kubeadmConfiguration}\nbackend extra\n  mode tcp\n  ${line}\n`;
  const { code, said: stderrLines } = run(text, ['-c', '-f', 'wrong.cfg']);
  expect(code).toBe(0);
  expect(stderrLines.join('\n')).toContain(warning);
});
