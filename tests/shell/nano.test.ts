import { describe, expect, it } from 'vitest';
import { nanoPrograms } from '../../labs/shell/nano/index.ts';
import { TestTerminal } from './terminal.ts';

const [CTRL_C, CTRL_K, CTRL_O, CTRL_U, CTRL_W, CTRL_X] = [3, 11, 15, 21, 23, 24].map((code) =>
  String.fromCharCode(code),
) as [string, string, string, string, string, string];
const UP = '\u001b[A';
const DOWN = '\u001b[B';

function open(text?: string): TestTerminal {
  const terminal = new TestTerminal(80, new Map(), nanoPrograms);
  if (text !== undefined) terminal.machine.files.write('/etc/a.txt', text);
  return terminal.type('nano /etc/a.txt\n');
}

function lines(terminal: TestTerminal): string[] {
  return terminal.text.split('\n');
}

describe('nano', () => {
  it("has GNU nano's layout", () => {
    const shown = lines(open('one\ntwo\n'));
    expect(shown[0]).toMatch(/^ {2}GNU nano 7\.2 +\/etc\/a\.txt$/);
    expect(shown.slice(1, 4)).toEqual(['one', 'two', '']);
    expect(shown[21]!.trim()).toBe('[ Read 2 lines ]');
    expect(shown[22]).toBe(
      '^G Help      ^O Write Out ^W Where Is  ^K Cut       ^T Execute   ^C Location',
    );
    expect(shown[23]).toMatch(/^\^X Exit {6}\^R Read File \^\\ Replace/);
  });

  it('saves the typed text and returns to the shell', () => {
    const terminal = open();
    expect(lines(terminal)[21]!.trim()).toBe('[ New File ]');
    terminal.type('hello\nworld');
    expect(lines(terminal)[0]).toContain('Modified');
    terminal.type(CTRL_O);
    expect(lines(terminal)[21]).toBe('File Name to Write: /etc/a.txt');
    terminal.type('\n');
    expect(lines(terminal)[21]!.trim()).toBe('[ Wrote 2 lines ]');
    terminal.type(`${CTRL_X}`);
    expect(terminal.lastLine).toBe('root@box:~#');
    expect(terminal.machine.files.read('/etc/a.txt')).toBe('hello\nworld\n');
    expect(terminal.type('echo back\n').text).toContain('back');
  });

  it('asks before discarding changes', () => {
    const terminal = open('x\n').type(`y${CTRL_X}`);
    expect(lines(terminal)[21]!.trim()).toBe('Save modified buffer?');
    terminal.type(CTRL_C);
    expect(lines(terminal)[21]!.trim()).toBe('[ Cancelled ]');
    terminal.type(`${CTRL_X}n`);
    expect(terminal.machine.files.read('/etc/a.txt')).toBe('x\n');
    expect(terminal.lastLine).toBe('root@box:~#');
  });

  it('cuts consecutive lines and pastes them together', () => {
    const terminal = open('one\ntwo\nthree\n').type(`${CTRL_K}${CTRL_K}`);
    expect(lines(terminal).slice(1, 3)).toEqual(['three', '']);
    terminal.type(`${DOWN}${CTRL_U}`);
    expect(lines(terminal).slice(1, 4)).toEqual(['one', 'two', 'three']);
    terminal.type(`${UP}${CTRL_U}${CTRL_X}y\n`);
    expect(terminal.machine.files.read('/etc/a.txt')).toBe('one\none\ntwo\ntwo\nthree\n');
  });

  it('searches from the cursor and wraps around', () => {
    const terminal = open('apple\nbanana\napple pie\n').type(`${CTRL_W}apple\n`);
    terminal.type(CTRL_C);
    expect(lines(terminal)[21]!.trim()).toMatch(/^\[ line 3\/3 \(100%\), col 1\/10 \(10%\)/);
    terminal.type(`${CTRL_W}\n`);
    expect(lines(terminal)[21]!.trim()).toBe('[ Search Wrapped ]');
    terminal.type(`${CTRL_W}cherry\n`);
    expect(lines(terminal)[21]!.trim()).toBe('[ "cherry" not found ]');
  });

  it('scrolls a long line horizontally', () => {
    const terminal = open(`${'0123456789'.repeat(10)}\n`);
    expect(lines(terminal)[1]).toBe(`${'0123456789'.repeat(8).slice(0, 79)}>`);
    terminal.type('\u001b[F');
    expect(lines(terminal)[1]).toMatch(/^<.*9$/);
  });

  it('scrolls with Page Down', () => {
    const text = Array.from({ length: 60 }, (_, at) => `line ${at + 1}\n`).join('');
    const terminal = open(text).type('\u001b[6~\u001b[6~');
    expect(terminal.text).toContain('line 37');
    expect(terminal.text).not.toContain('line 5\n');
  });

  it('needs a terminal', () => {
    const terminal = new TestTerminal(80, new Map(), nanoPrograms).type('echo x | nano\n');
    expect(terminal.text).toContain('Standard input is not a terminal');
  });
});
