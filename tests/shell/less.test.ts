import { describe, expect, it } from 'vitest';
import { programs } from '../../labs/shell/linux-tools.ts';
import { TestTerminal } from './terminal.ts';

function open(line: string): TestTerminal {
  return new TestTerminal(80, new Map(), programs).type(`${line}\n`);
}

describe('less', () => {
  it.each([
    ['starts at the top', '', '1', ':'],
    ['moves a page with Space', ' ', '24', ':'],
    ['moves back a page with b', '  b', '24', ':'],
    ['moves a line with j and k', 'jjk', '2', ':'],
    ['stops at the end', 'Gj', '78', '(END)'],
    ['finds a pattern, then its next match', '/5$\nn', '15', ':'],
    ['reports a missing pattern', '/x\n', '1', 'Pattern not found'],
    ['lists its keys after an unknown one', 'v', '1', 'Keys in this lab'],
  ])('%s', (_, keys, top, status) => {
    const lines = open('seq 100 | less').type(keys).text.split('\n');
    expect(lines[0]).toBe(top);
    expect(lines[23]).toContain(status);
  });

  it('pages endless input, and restores the terminal on exit', () => {
    const terminal = open('yes | less');
    expect(terminal.text).toMatch(/^y\ny\n/);
    expect(terminal.type('q').wait(1).lastLine).toBe('root@box:~#');
  });
});
