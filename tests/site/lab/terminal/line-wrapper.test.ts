import { Terminal } from '@xterm/xterm';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { makeCell } from '../../../../labs/shell/editor/cells.ts';
import { Display } from '../../../../labs/shell/editor/display.ts';
import { LineWrapper, TTY_COLUMNS } from '../../../../src/lab/terminal/line-wrapper.ts';

const WIDTH = 40;
const ROWS = 60;

async function draw(...chunks: string[]): Promise<Terminal> {
  const terminal = new Terminal({ cols: 260, rows: ROWS });
  const wrapper = new LineWrapper();
  wrapper.width = WIDTH;
  const output = chunks.map((chunk) => wrapper.write(chunk)).join('');
  await new Promise<void>((resolve) => terminal.write(output, resolve));
  return terminal;
}

function rowsOf({ buffer }: Terminal): string[] {
  const rows = Array.from({ length: ROWS }, (_, y) =>
    buffer.active.getLine(y)!.translateToString(true),
  );
  return rows.filter((row) => row !== '');
}

it.each([
  'Error from server: Get "https://10.0.0.21:10250/containerLogs/web": dial tcp: i/o timeout',
  '-A KUBE-SEP-ABC -m comment --comment "default/shop" -j DNAT --to-destination 10.244.1.2:80',
  'DNAT       tcp  --  anywhere     anywhere     /* default/shop */ tcp to:10.244.1.2:80',
  'E0101 10:00:00.000000       1 leaderelection.go:452] failed:  context deadline exceeded',
  '  Warning  FailedScheduling  5s    default-scheduler  0/3 nodes are available',
  '  Ready   False   Mon, 02 Nov 2026 09:00:00 +0000   KubeletNotReady   network not ready',
  'x'.repeat(700),
])('wraps long line number %# on screen, but copies it as one line', async (line) => {
  const terminal = await draw('\x1b[3', `1m${line}\x1b[m\r\n`);
  const rows = rowsOf(terminal);
  expect(rows.filter((row) => row.length > WIDTH)).toEqual([]);
  expect(rows.join('')).toBe(line);
  expect(terminal.buffer.active.getLine(1)?.isWrapped).toBe(true);
  // Resize and restore the terminal, as happens while a full-screen program runs.
  terminal.resize(WIDTH + 1, ROWS);
  terminal.resize(260, ROWS);
  expect(rowsOf(terminal)).toEqual(rows);
});

it.each([
  'shop-5d8f7c9b6d-h9tp5   1/1     Running   0          2m    10.244.1.2   worker-1',
  '| http://etcd-1:2379 | 8e9e05c52164694d | 3.5.30 | 20 kB | true |',
  `+${'-'.repeat(60)}+`,
])('leaves the table row %s whole', async (line) => {
  expect(rowsOf(await draw(line.slice(0, 30), `${line.slice(30)}\r\n`))).toEqual([line]);
});

it('leaves full-screen programs alone', async () => {
  const line = 'x'.repeat(WIDTH + 1);
  expect(rowsOf(await draw(`\x1b[?1049h${line}`))).toEqual([line]);
});

it('keeps the text and the cursor right while a long command is edited', async () => {
  const insert = fc.constantFrom('', 'a', 'b\nc', '名前', 'get pods '.repeat(5), 'y'.repeat(94));
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(50), insert), { minLength: 1, maxLength: 10 });
  const property = fc.asyncProperty(edits, async (steps) => {
    const display = new Display(TTY_COLUMNS);
    let text = '# ';
    let cursor = 0;
    const chunks = steps.map(([at, removed, added]) => {
      const start = text.length - (at % (text.length - 1));
      text = text.slice(0, start) + added + text.slice(start + removed);
      cursor = start + added.length;
      return display.draw([...text].map(makeCell), cursor);
    });
    const terminal = await draw('\x1b[?2004h', ...chunks);
    expect(rowsOf(terminal).join('')).toBe(text.replaceAll('\n', ''));
    expect(rowsOf(terminal).filter((row) => row.length > WIDTH)).toEqual([]);
    await new Promise<void>((resolve) => terminal.write('\x1b[J', resolve));
    expect(rowsOf(terminal).join('')).toBe(text.slice(0, cursor).replaceAll('\n', ''));
  });
  await fc.assert(property, { seed: 1, numRuns: 100 });
});
