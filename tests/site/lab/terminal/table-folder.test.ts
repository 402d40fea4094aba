import { Terminal } from '@xterm/xterm';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findMarks, type Row } from '../../../../src/lab/terminal/find-marks.ts';
import { LineWrapper } from '../../../../src/lab/terminal/line-wrapper.ts';

/** A phone that's 390 px wide. */
const WIDTH = 46;

const pods = [
  'NAME               READY   STATUS    RESTARTS      AGE   IP           NODE',
  'shop-6d5f7-4xk2p   1/1     Running   0             5m    10.244.1.2   worker-1',
  'shop-6d5f7-9tq7w   0/1     Error     3 (20s ago)   5m    10.244.2.2   worker-2',
];
const members = [
  '+--------------------+------------------+-----------+--------+',
  '|      ENDPOINT      |        ID        | IS LEADER | ERRORS |',
  '+--------------------+------------------+-----------+--------+',
  '| http://etcd-1:2379 | 74538ef5dc383e39 |      true |        |',
  '+--------------------+------------------+-----------+--------+',
];

/** Each of `chunks` is the lines of one write. */
async function draw(...chunks: string[][]): Promise<Row[]> {
  const terminal = new Terminal({ cols: 300, rows: 200 });
  const wrapper = Object.assign(new LineWrapper(), { width: WIDTH, foldsTables: true });
  const output = chunks.map((lines) => wrapper.write(`${lines.join('\r\n')}\r\n`)).join('');
  await new Promise<void>((resolve) => terminal.write(output, resolve));
  const { active } = terminal.buffer;
  return Array.from({ length: active.cursorY }, (_, y) => ({
    text: active.getLine(y)!.translateToString(true),
    isWrapped: active.getLine(y)!.isWrapped,
  }));
}

const textsOf = (rows: Row[]): string[] => rows.map(({ text }) => text.trimEnd());

it('continues a table’s columns below, each under its heading', async () => {
  expect(textsOf(await draw(pods))).toEqual([
    'NAME              READY  STATUS   RESTARTS',
    '  AGE  IP          NODE',
    'shop-6d5f7-4xk2p  1/1    Running  0',
    '  5m   10.244.1.2  worker-1',
    'shop-6d5f7-9tq7w  0/1    Error    3 (20s ago)',
    '  5m   10.244.2.2  worker-2',
  ]);
});

it('keeps one row for each line if less padding is enough', async () => {
  const nodes = [
    'NAME       STATUS     ROLES           AGE   VERSION',
    'cp-1       Ready      control-plane   10m   v1.36.3',
    'worker-1   NotReady   <none>          10m   v1.36.3',
  ];
  expect(textsOf(await draw(nodes))).toEqual([
    'NAME     STATUS   ROLES         AGE VERSION',
    'cp-1     Ready    control-plane 10m v1.36.3',
    'worker-1 NotReady <none>        10m v1.36.3',
  ]);
});

it('leaves a table that fits as it is', async () => {
  const lines = ['NAME   READY   AGE', 'shop   3/3     5m'];
  expect(textsOf(await draw(lines))).toEqual(lines);
});

it('lines up rows that arrive one by one', async () => {
  const rows = textsOf(await draw(...pods.map((line) => [line])));
  expect(rows).toHaveLength(6);
  expect(rows[3]!.indexOf('worker-1')).toBe(rows[1]!.indexOf('NODE'));
  expect(rows[5]!.indexOf('worker-2')).toBe(rows[1]!.indexOf('NODE'));
});

it('labels the values of a ruled table', async () => {
  expect(textsOf(await draw(members))).toEqual([
    'ENDPOINT: http://etcd-1:2379',
    '  ID: 74538ef5dc383e39  IS LEADER: true',
  ]);
  expect(textsOf(await draw(members.slice(0, 2)))).toEqual(['ENDPOINT  ID  IS LEADER  ERRORS']);
});

it('fits each of several tables that arrive together on its own', async () => {
  const services = ['NAME   TYPE       CLUSTER-IP', 'shop   NodePort   10.96.14.201'];
  const apart = await draw(services, pods, members);
  expect(await draw([...services, ...pods, ...members])).toEqual(apart);
});

it('still marks the value under a heading, in a table with one row', async () => {
  const marks = findMarks(await draw(pods.slice(0, 2)), { marks: ['NODE'] });
  expect(marks.map(({ text }) => text)).toEqual(['NODE', 'worker-1']);
});

it('fits any table, and changes only its spacing', async () => {
  const cell = fc.stringMatching(/^(?:[a-z\d]{0,12}|[a-z]{40,60})$/);
  const table = fc.array(fc.array(cell, { minLength: 5, maxLength: 5 }), {
    minLength: 1,
    maxLength: 6,
  });
  const property = fc.asyncProperty(table, fc.nat(9), async (cells, split) => {
    const widthOf = (at: number): number => Math.max(...cells.map((row) => row[at]!.length));
    const lines = cells.map((row) => row.map((one, at) => one.padEnd(widthOf(at))).join('   '));
    const chunks = [lines.slice(0, split), lines.slice(split)];
    const rows = await draw(...chunks);
    expect(rows.filter(({ text }) => text.length > WIDTH)).toEqual([]);
    const copied = rows.map(({ isWrapped, text }) => (isWrapped ? text : `\n${text}`)).join('');
    expect(copied.match(/\S+/g)).toEqual(lines.join('\n').match(/\S+/g));
  });
  await fc.assert(property, { seed: 1, numRuns: 50 });
});
