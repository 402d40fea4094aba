/* The request log: the messages between cluster components, as the reader sees them. */
import { beforeAll, expect, test } from 'vitest';
import type { LabRequest, WireRow } from '../../labs/host/protocol/protocol.ts';
import { LabDesk } from './lab-desk.ts';

const create = 'kubectl create deployment web --image=nginx';

/** The request log's code is loaded on demand, so preload it. */
beforeAll(() => import('../../labs/host/reporter/wire-report.ts'));
const loaded = () => new Promise((resolve) => setTimeout(resolve, 5));

async function open(lesson: string, ...requests: LabRequest[]): Promise<LabDesk> {
  const desk = new LabDesk();
  await desk.open({ lesson });
  for (const request of requests) desk.send(request);
  await loaded();
  desk.pass(1_000);
  return desk;
}

function run(desk: LabDesk, line: string, ms = 6_000): void {
  desk.send({ type: 'type', terminal: 'workstation', text: `${line}\r` });
  desk.pass(ms);
}

/** The latest state of each row. */
function rowsOf(desk: LabDesk): WireRow[] {
  const rows = new Map<number, WireRow>();
  for (const reply of desk.all('wire')) for (const row of reply.rows) rows.set(row.id, row);
  return [...rows.values()];
}

test('the request log shows what a command caused, without changing the trace', async () => {
  const desk = await open('wish', { type: 'wire', look: 'shown', hasRaft: false });
  run(desk, create);
  const rows = rowsOf(desk);
  const caused = rows.filter(({ inputs }) => inputs.includes(1));
  const sayings = caused.map(({ from, path, status, verb }) => {
    return `${from.who} ${verb} ${path.replace(/\?.*|web-\w+-\w+/g, '')} ${status}`;
  });
  for (const saying of [
    'kubectl POST /apis/apps/v1/namespaces/default/deployments 201',
    'haproxy POST /apis/apps/v1/namespaces/default/deployments 201',
    'kube-apiserver Txn /registry/deployments/default/web OK',
    'kube-controller-manager POST /api/v1/namespaces/default/pods 201',
    'kube-scheduler POST /api/v1/namespaces/default/pods//binding 201',
    'kubelet PATCH /api/v1/namespaces/default/pods//status 200',
  ]) {
    expect(sayings).toContain(saying);
  }
  const isLease = ({ path }: WireRow): boolean => path.includes('/leases/kube-');
  expect(rows.some(isLease)).toBe(true);
  expect(caused.some(isLease)).toBe(false);

  desk.send({ type: 'ask-body', row: caused[0]!.id });
  await loaded();
  expect(desk.all('body')[0]?.body?.asked).toContain('"image":"nginx"');

  const blind = await open('wish');
  run(blind, create);
  expect(desk.recording().traceHash).toBe(blind.recording().traceHash);

  // A log that is opened afterwards shows the same requests.
  blind.send({ type: 'wire', look: 'shown', hasRaft: false });
  await loaded();
  blind.pass(1_000);
  const told = ({ atUs, path, status, tookUs }: WireRow) => ({ atUs, path, status, tookUs });
  const post = ({ from, verb }: WireRow): boolean => from.who === 'kubectl' && verb === 'POST';
  expect(rowsOf(blind).filter(post).map(told)).toEqual(rows.filter(post).map(told));
});
