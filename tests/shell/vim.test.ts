import { expect, it } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { vimPrograms } from '../../labs/shell/vim/index.ts';
import { TestTerminal } from './terminal.ts';

const ESC = '\u001b';
const paste = (text: string): string => `${ESC}[200~${text}${ESC}[201~`;

function open(text?: string, columns = 80): TestTerminal {
  const terminal = new TestTerminal(columns, new Map(), vimPrograms);
  if (text !== undefined) terminal.machine.files.write('/etc/a.txt', text);
  return terminal.type('vi /etc/a.txt\n');
}

function edit(text: string, ...keys: readonly string[]): string | undefined {
  const terminal = open(text);
  for (const each of keys) terminal.type(each);
  terminal.type(ESC).type(':wq\n');
  expect(terminal.lastLine).toBe('root@box:~#');
  return terminal.machine.files.read('/etc/a.txt');
}

it('has vi’s layout, and reports the size of what it read and wrote', () => {
  const terminal = open('one\ntwo\n');
  const shown = terminal.text.split('\n');
  expect(shown.slice(0, 4)).toEqual(['one', 'two', '~', '~']);
  expect(terminal.lastLine).toMatch(/^"\/etc\/a\.txt" 2L, 8B +1,1$/);
  terminal.type('i');
  expect(terminal.lastLine).toMatch(/^-- INSERT --/);
  terminal.type('x').type(ESC).type(':w\n');
  expect(terminal.lastLine).toMatch(/^"\/etc\/a\.txt" 2L, 9B written/);
});

it('refuses :q with unsaved changes, and rejects unknown commands', () => {
  const terminal = open('a\n').type('x').type(':q\n');
  expect(terminal.lastLine).toContain('E37: No write since last change (add ! to override)');
  terminal.type(':q!\n');
  expect(terminal.lastLine).toBe('root@box:~#');
  expect(terminal.machine.files.read('/etc/a.txt')).toBe('a\n');
  expect(open('a\n').type(':nosuch\n').lastLine).toContain('E492: Not an editor command: nosuch');
});

it.each([
  ['inserts and appends', 'b\n', ['ia', ESC, 'Ac', ESC, 'od', ESC, 'Oe'], 'abc\ne\nd\n'],
  ['deletes lines and puts them elsewhere', '1\n2\n3\n4\n', ['2ddp'], '3\n1\n2\n4\n'],
  ['deletes and changes words', 'one two three\n', ['dw', 'wcwfour'], 'two four\n'],
  ['changes inside a line', 'replicas: 2\n', ['$r5', '0', 'f:i_', ESC, 'x'], 'replicas: 5\n'],
  ['undoes and repeats', 'a\nb\nc\n', ['dd', 'u', 'x', 'j.'], '\n\nc\n'],
  ['pastes in normal mode', '', [paste('apiVersion: v1\r  a: b')], 'apiVersion: v1\n  a: b\n'],
  [
    'pastes after the cursor, and undoes it in one step',
    'ab\n',
    ['$', paste('dd'), paste('x\ry'), 'u'],
    'abdd\n',
  ],
  ['pastes in insert mode', 'c\n', ['i', paste('a'), 'b'], 'abc\n'],
  ['redoes', 'a\nb\n', ['dd', 'u', '\u0012'], 'b\n'],
  ['searches', 'one\ntwo\nten\n', ['/t\n', 'nD'], 'one\ntwo\n\n'],
  ['replaces everywhere', 'a/a\nba\n', [':%s/a/x/g\n'], 'x/x\nbx\n'],
  ['copies and joins', 'a\nb\n', ['yyjp', 'kJ'], 'a\nb a\n'],
  ['goes to the ends', '1\n2\n3\n', ['Gx', 'ggx', '2GA!'], '\n2!\n\n'],
])('the editor %s', (_what, before, keys, after) => {
  expect(edit(before, ...keys)).toBe(after);
});

it('saves with ZZ', () => {
  const terminal = open().type('ihello').type(ESC).type('ZZ');
  expect(terminal.machine.files.read('/etc/a.txt')).toBe('hello\n');
});

it('keeps unsaved edits when a search reaches the step limit', () => {
  const terminal = open(`x${'a'.repeat(60)}\n`)
    .type('x')
    .type('/\\(a*\\)*\\1b\n');
  const { kernel } = terminal.machine;
  kernel.run(kernel.nowUs + SECOND);
  expect(terminal.type('').text).toContain('regular expression too complex');
  terminal.type(':wq\n');
  expect(terminal.machine.files.read('/etc/a.txt')).toBe(`${'a'.repeat(60)}\n`);
});
