import { describe, expect, it } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { TestTerminal } from './terminal.ts';

const P = 'root@box:~# ';
const [UP, DOWN, RIGHT, LEFT] = ['\u001b[A', '\u001b[B', '\u001b[C', '\u001b[D'];
const [HOME, END, DELETE] = ['\u001b[H', '\u001b[F', '\u001b[3~'];
const ctrl = (letter: string): string => String.fromCharCode(letter.charCodeAt(0) - 64);

describe('the line editor', () => {
  it.each([
    ['typing', 'abc', 'abc|'],
    ['cursor keys', `abc${LEFT}${LEFT}X${RIGHT}Y`, 'aXbY|c'],
    ['home and end', `abc${HOME}X${END}Y`, 'XabcY|'],
    [
      '^A ^E ^B ^F',
      `abc${ctrl('A')}X${ctrl('E')}${ctrl('B')}Y${ctrl('A')}${ctrl('F')}Z`,
      'XZ|abYc',
    ],
    ['backspace', 'abc\u007f\u007fX', 'aX|'],
    ['delete and ^D', `abcd${HOME}${DELETE}${ctrl('D')}`, '|cd'],
    ['^U kills to the start', `abc def${LEFT}${ctrl('U')}`, '|f'],
    [
      '^K kills to the end, ^Y brings it back',
      `abcd${LEFT}${LEFT}${ctrl('K')}${HOME}${ctrl('Y')}`,
      'cd|ab',
    ],
    [
      '^W twice kills two words, and ^Y restores both',
      `a bb cc${ctrl('W')}${ctrl('W')}x${ctrl('Y')}`,
      'a xbb cc|',
    ],
    [
      'Alt-b Alt-f Alt-d',
      `one two-x${'\u001bb'}${'\u001bb'}X${'\u001bf'}${'\u001bd'}`,
      'one Xtwo|',
    ],
    ['Alt-backspace', 'one two/three\u001b\u007f', 'one two/|'],
    ['^T swaps', `ab${ctrl('T')}`, 'ba|'],
    ['wide characters', `你好x${LEFT}${LEFT}a\u007f\u007f`, '|好x'],
    ['a combining mark goes with its letter', `e\u0301x${LEFT}\u007f`, '|x'],
    ['emoji', `😀b${LEFT}${LEFT}a`, 'a|😀b'],
  ])('handles %s', (_, keys, expected) => {
    const terminal = new TestTerminal().type(keys);
    const at = expected.indexOf('|');
    expect(terminal.lastLine).toBe((P + expected.replace('|', '')).trimEnd());
    const before = expected.slice(0, at);
    const width = [...before].reduce((sum, char) => sum + (char > '\u2000' ? 2 : 1), 0);
    expect(terminal.screen.column).toBe(P.length + width);
  });

  it('editing takes no virtual time', () => {
    const terminal = new TestTerminal();
    const before = terminal.kernel.nowUs;
    terminal.type('echo a b c').type('\n').type('\t\t').type(UP);
    expect(terminal.kernel.nowUs).toBe(before);
  });

  it('^L clears the screen and keeps the line', () => {
    expect(new TestTerminal().type('echo hi\nabc').type(ctrl('L')).text).toBe(`${P}abc`);
  });

  it('^C gives a fresh prompt and exit status 130', () => {
    expect(new TestTerminal().type(`abc${ctrl('C')}`).type('echo $?\n').text).toBe(
      `${P}abc^C\n${P}echo $?\n130\n${P.trimEnd()}`,
    );
  });

  it('^D on an empty line logs out, and a new shell starts', () => {
    const terminal = new TestTerminal().type(ctrl('D'));
    expect(terminal.text).toBe('root@box:~#\nlogout');
    expect(terminal.wait(1).lastLine).toBe(P.trimEnd());
  });
});

describe('history', () => {
  it('is browsed with Up and Down, which restores the unfinished line', () => {
    const terminal = new TestTerminal().type('echo one\necho two\nbegun');
    expect(terminal.type(UP).lastLine).toBe(`${P}echo two`);
    expect(terminal.type(UP).lastLine).toBe(`${P}echo one`);
    expect(terminal.type(UP).lastLine).toBe(`${P}echo one`);
    expect(terminal.type(DOWN).lastLine).toBe(`${P}echo two`);
    expect(terminal.type(DOWN).lastLine).toBe(`${P}begun`);
  });

  it('keeps duplicates, numbers its entries, and joins multi-line commands', () => {
    const terminal = new TestTerminal().type('true\ntrue\nfor i in 1\ndo echo $i\ndone\nhistory\n');
    expect(terminal.text).toContain(
      '    1  true\n    2  true\n    3  for i in 1; do echo $i; done\n    4  history',
    );
  });

  it('^R searches, a second ^R finds an older match, and Enter runs it', () => {
    const terminal = new TestTerminal().type('echo first\necho second\n').type(`${ctrl('R')}ech`);
    expect(terminal.lastLine).toBe("(reverse-i-search)`ech': echo second");
    terminal.type(ctrl('R'));
    expect(terminal.lastLine).toBe("(reverse-i-search)`ech': echo first");
    expect(terminal.type('\n').text.endsWith(`${P}echo first\nfirst\n${P.trimEnd()}`)).toBe(true);
  });

  it('^R reports a failed search, and ^G cancels it', () => {
    const terminal = new TestTerminal().type('echo a\nxy').type(`${ctrl('R')}q`);
    expect(terminal.lastLine).toMatch(/^\(failed reverse-i-search\)`q': /);
    expect(terminal.type(ctrl('G')).lastLine).toBe(`${P}xy`);
  });
});

describe('lines longer than the screen', () => {
  const long = 'echo 0123456789abcdefghij';

  it('wrap, and can be edited across rows', () => {
    const terminal = new TestTerminal(20).type(long);
    expect(terminal.text).toBe('root@box:~# echo 012\n3456789abcdefghij');
    terminal.type(`${HOME}X`);
    expect(terminal.text).toBe('root@box:~# Xecho 01\n23456789abcdefghij');
    expect([terminal.screen.row, terminal.screen.column]).toEqual([0, 13]);
    terminal.type(`${END}\u007f\u007f`);
    expect(terminal.text).toBe('root@box:~# Xecho 01\n23456789abcdefgh');
  });

  it('put the cursor on the next row once the last column is filled', () => {
    const terminal = new TestTerminal(20).type('12345678');
    expect([terminal.screen.row, terminal.screen.column]).toEqual([1, 0]);
    expect(terminal.type('9').text).toBe('root@box:~# 12345678\n9');
    expect(terminal.type('\u007f\u007f').text).toBe('root@box:~# 1234567');
    expect([terminal.screen.row, terminal.screen.column]).toEqual([0, 19]);
  });

  it('move a wide character to the next row instead of splitting it', () => {
    const terminal = new TestTerminal(20).type('1234567你x');
    expect(terminal.text).toBe('root@box:~# 1234567\n你x');
    expect(terminal.type(`${LEFT}${LEFT}${LEFT}\u007f`).text).toBe(
      'root@box:~# 123457你\nx'.replace('你\n', '你\n'),
    );
  });

  it('are fully erased by ^U', () => {
    expect(new TestTerminal(20).type(`${long}${ctrl('U')}`).text).toBe(P.trimEnd());
  });

  it('are fully replaced by a shorter history entry', () => {
    const terminal = new TestTerminal(20).type(`true\n${long}`).type(UP);
    expect(terminal.text).toBe(`${P}true\n${P}true`);
  });

  it('are not overwritten by output when Enter is pressed mid-line', () => {
    const terminal = new TestTerminal(20).type(`${long}${HOME}\n`);
    expect(terminal.text).toBe(
      `root@box:~# echo 012\n3456789abcdefghij\n0123456789abcdefghij\n\n${P}`
        .trimEnd()
        .replace('ghij\n\n', 'ghij\n'),
    );
  });

  it('are redrawn after a resize', () => {
    const terminal = new TestTerminal(40).type('echo 0123456789').resize(20);
    expect(terminal.lastLine.startsWith('3456789')).toBe(true);
    terminal.type('x\n');
    expect(terminal.text).toContain('0123456789x');
  });

  it.each([80, 60])('keep output without a final newline after a resize to %i', (columns) => {
    const terminal = new TestTerminal(80).type('printf secret\nls');
    terminal.console.tty.resize({ columns: 80, rows: 10 });
    expect(terminal.resize(columns).lastLine).toBe(`secret${P}ls`);
  });
});

describe('multi-line input', () => {
  it('shows a continuation prompt for an incomplete command', () => {
    const terminal = new TestTerminal().type('if true\n');
    expect(terminal.lastLine).toBe('>');
    expect(terminal.type('then echo yes\nfi\n').text).toContain('> fi\nyes\n');
  });

  it.each([
    ['an open quote', 'echo "a\nb"\n', 'a\nb'],
    ['a pipe at the end', 'echo a |\ncat -n\n', '     1\ta'.replace('\t', '\t')],
    ['a backslash at the end', 'echo a\\\nb\n', 'ab'],
    ['a here-document', 'cat <<E\none\ntwo\nE\n', 'one\ntwo'],
    ['a function', 'f() {\necho in f\n}\nf\n', 'in f'],
    ['a substitution', 'echo $(\necho x\n)\n', 'x'],
  ])('continues on the next line after %s', (_, keys, expected) => {
    const terminal = new TestTerminal().type(keys);
    expect(terminal.text).toMatch(/^> /m);
    expect(terminal.text.endsWith(`\n${expected}\n${P.trimEnd()}`)).toBe(true);
  });

  it('^C cancels a continuation prompt', () => {
    const terminal = new TestTerminal().type(`for i in 1\n${ctrl('C')}`);
    expect(terminal.lastLine).toBe(P.trimEnd());
    expect(terminal.type('echo ok\n').text).toContain('ok\n');
  });

  it('reports a syntax error and keeps running', () => {
    const terminal = new TestTerminal().type('echo )\n');
    expect(terminal.text).toContain("-bash: syntax error near unexpected token `)'");
    expect(terminal.type('echo $?\n').text).toContain('\n2\n');
  });

  it('runs an unbracketed paste line by line', () => {
    expect(new TestTerminal().type('echo one\necho two\n').text).toBe(
      `${P}echo one\none\n${P}echo two\ntwo\n${P.trimEnd()}`,
    );
  });

  it('waits for Enter after a bracketed paste', () => {
    const terminal = new TestTerminal();
    expect(terminal.screen.isPasteBracketed).toBe(true);
    terminal.type('\u001b[200~echo one\necho two\u001b[201~');
    expect(terminal.text).toBe(`${P}echo one\necho two`);
    expect(terminal.type('\n').text).toContain('echo two\none\ntwo\n');
  });

  it('accepts a paste that arrives in chunks', () => {
    const terminal = new TestTerminal().type('\u001b[200~ech').type('o hi\u001b[20').type('1~');
    expect(terminal.type('\n').text).toContain('\nhi\n');
  });
});

describe('completion', () => {
  it('completes a command and adds a space', () => {
    expect(new TestTerminal().type('unali\tx').lastLine).toBe(`${P}unalias x`);
  });

  it('completes paths, with a slash after a directory', () => {
    const terminal = new TestTerminal().type('cat /etc/profi\tla\t');
    expect(terminal.lastLine).toBe(`${P}cat /etc/profile.d/lab.sh`);
  });

  it('completes the common prefix, and lists the candidates on a second Tab', () => {
    const terminal = new TestTerminal().type('cd /tmp; touch notes-a notes-b\ncat no');
    expect(terminal.screen.bells).toBe(0);
    terminal.type('\t');
    expect(terminal.lastLine).toBe('root@box:/tmp# cat notes-');
    expect(terminal.screen.bells).toBe(1);
    terminal.type('\t');
    expect(terminal.screen.bells).toBe(1);
    expect(terminal.text.endsWith('notes-a  notes-b\nroot@box:/tmp# cat notes-')).toBe(true);
  });

  it('escapes a space in a file name', () => {
    const terminal = new TestTerminal().type("touch 'a b'\ncat a\t");
    expect(terminal.lastLine).toBe(`${P}cat a\\ b`);
  });

  it('completes variables, directories for cd, and commands after a pipe', () => {
    expect(new TestTerminal().type('echo $QUOR\t').lastLine).toBe(`${P}echo $QUORATE`);
    expect(new TestTerminal().type('true | unali\t').lastLine).toBe(`${P}true | unalias`);
    expect(new TestTerminal().type('cd /etc/pro\t').lastLine).toBe(`${P}cd /etc/profile.d/`);
  });

  it('uses a program’s own completions', () => {
    const words = new Map([['ctl', () => ['status', 'start', 'stop']]]);
    expect(new TestTerminal(80, words).type('ctl stat\t').lastLine).toBe(`${P}ctl status`);
  });

  it('asks before listing a large number of candidates', () => {
    const terminal = new TestTerminal().type('\t\t');
    expect(terminal.lastLine).toMatch(/^Display all \d+ possibilities\? \(y or n\)$/);
    expect(terminal.type('n').lastLine).toBe(P.trimEnd());
  });
});

it.each([
  ['the answer to a question', '\t\tnecho kept\r'],
  ['a key that a question ignores', '\t\tqnecho kept\r'],
  ['a search that fails halfway', `${ctrl('R')}kez\r`],
])('runs the same line if %s arrives at once, as in a replay', (_, keys) => {
  for (const chunks of [[...keys], [keys]]) {
    const terminal = new TestTerminal().type('echo kept\n');
    for (const chunk of chunks) terminal.type(chunk);
    const commands = terminal.kernel.trace.since(0).filter(({ kind }) => kind === 'command');
    expect(commands.map(({ what }) => what)).toEqual(['echo kept', 'echo kept']);
  }
});

it('records every command in the trace, with its exit status', () => {
  const terminal = new TestTerminal().type('false\n').type('sleep 2\n').wait(3);
  const commands = terminal.kernel.trace.since(0).filter(({ kind }) => kind === 'command');
  expect(commands.map(({ what, code, from }) => [from, what, code])).toEqual([
    ['box', 'false', 1],
    ['box', 'sleep 2', 0],
  ]);
  expect(commands[1]!.atUs - commands[0]!.atUs).toBeGreaterThanOrEqual(2 * SECOND);
});
