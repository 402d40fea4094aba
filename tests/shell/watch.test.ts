import { describe, expect, it } from 'vitest';
import { watchPrograms } from '../../labs/shell/watch/index.ts';
import { TestTerminal } from './terminal.ts';

const CTRL_C = '\u0003';

describe('watch', () => {
  it('reruns a command at an interval, under a title', () => {
    const terminal = new TestTerminal(80, new Map(), watchPrograms).type(
      "watch -n 5 'date +%S; echo done'\n",
    );
    const [title, empty, first, last] = terminal.text.split('\n');
    expect(title).toMatch(/^Every 5\.0s: date \+%S; echo done +box: Mon Nov {2}2 08:00:0\d 2026$/);
    expect([empty, last]).toEqual(['', 'done']);
    const later = terminal.wait(5.1).text.split('\n')[2];
    expect(Number(later)).toBe(Number(first) + 5);
    terminal.type(CTRL_C);
    expect(terminal.lastLine).toBe('root@box:~#');
    expect(terminal.type('echo $?\n').text).toContain('\n0\n');
  });

  it('truncates a long command in the title, and omits the title with -t', () => {
    const terminal = new TestTerminal(60, new Map(), watchPrograms).type(
      "watch 'echo 1234567890 1234567890'\n",
    );
    expect(terminal.text.split('\n')[0]).toMatch(/^Every 2\.0s: echo \d+\.\.\. {2}box: Mon Nov/);
    terminal.type(`${CTRL_C}watch -t echo hello\n`);
    expect(terminal.text.split('\n')[0]).toBe('hello');
  });

  it('exits with -g when the output changes', () => {
    const terminal = new TestTerminal(80, new Map(), watchPrograms).type(
      'watch -g -n 1 cat /etc/hostname\n',
    );
    terminal.wait(3);
    terminal.machine.files.write('/etc/hostname', 'other\n');
    terminal.wait(2);
    expect(terminal.lastLine).toBe('root@box:~#');
  });

  it('rejects an invalid interval', () => {
    const terminal = new TestTerminal(80, new Map(), watchPrograms).type('watch -n x ls\n');
    expect(terminal.text).toContain("watch: failed to parse argument: 'x': Invalid argument");
  });
});
