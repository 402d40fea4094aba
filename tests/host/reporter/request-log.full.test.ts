/* The request log: the messages between cluster components, as the reader sees them. */
import { beforeAll, expect, test } from 'vitest';
import type { LabRequest, RequestRow } from '../../../labs/host/protocol/protocol.ts';
import { LabHarness } from '../lab-harness.ts';

const create = 'kubectl create deployment web --image=nginx';

/** The request log's code is loaded on demand, so preload it. */
beforeAll(() => import('../../../labs/host/reporter/request-report.ts'));
const loaded = () => new Promise((resolve) => setTimeout(resolve, 5));

async function open(lesson: string, ...requests: LabRequest[]): Promise<LabHarness> {
  const harness = new LabHarness();
  await harness.open({ lesson });
  for (const request of requests) harness.send(request);
  await loaded();
  harness.pass(1_000);
  return harness;
}

function run(harness: LabHarness, line: string, ms = 6_000): void {
  harness.send({ type: 'type', terminal: 'workstation', text: `${line}\r` });
  harness.pass(ms);
}

/** The latest state of each row. */
function rowsOf(harness: LabHarness): RequestRow[] {
  const rows = new Map<number, RequestRow>();
  for (const reply of harness.all('wire')) for (const row of reply.rows) rows.set(row.id, row);
  return [...rows.values()];
}

test('the request log shows what a command caused, without changing the trace', async () => {
  const harness = await open('wish', { type: 'wire', look: 'shown', hasRaft: false });
  run(harness, create);
  const rows = rowsOf(harness);
  const caused = rows.filter(({ inputs }) => inputs.includes(1));
  const summaries = caused.map(({ from, path, status, verb }) => {
    return `${from.who} ${verb} ${path.replace(/\?.*|web-\w+-\w+/g, '')} ${status}`;
  });
  for (const summary of [
    'kubectl POST /apis/apps/v1/namespaces/default/deployments 201',
    'haproxy POST /apis/apps/v1/namespaces/default/deployments 201',
    'kube-apiserver Txn /registry/deployments/default/web OK',
    'kube-controller-manager POST /api/v1/namespaces/default/pods 201',
    'kube-scheduler POST /api/v1/namespaces/default/pods//binding 201',
    'kubelet PATCH /api/v1/namespaces/default/pods//status 200',
  ]) {
    expect(summaries).toContain(summary);
  }
  const isLease = ({ path }: RequestRow): boolean => path.includes('/leases/kube-');
  expect(rows.some(isLease)).toBe(true);
  expect(caused.some(isLease)).toBe(false);

  harness.send({ type: 'ask-body', row: caused[0]!.id });
  await loaded();
  expect(harness.all('body')[0]?.body?.asked).toContain('"image":"nginx"');

  const unobserved = await open('wish');
  run(unobserved, create);
  // A quiet lab ticks less often, so bring both to the same virtual time.
  const endUs = harness.recording().endUs + 1_000_000;
  for (const lab of [harness, unobserved]) {
    lab.send({ type: 'speed', speed: 0 });
    lab.send({ type: 'skip', byUs: endUs - lab.recording().endUs });
    lab.pass(100);
    lab.send({ type: 'speed', speed: 1 });
  }
  expect(harness.recording().traceHash).toBe(unobserved.recording().traceHash);

  // A log that is opened afterwards shows the same requests.
  unobserved.send({ type: 'wire', look: 'shown', hasRaft: false });
  await loaded();
  unobserved.pass(1_000);
  const summarize = ({ atUs, path, status, tookUs }: RequestRow) => ({
    atUs,
    path,
    status,
    tookUs,
  });
  const post = ({ from, verb }: RequestRow): boolean => from.who === 'kubectl' && verb === 'POST';
  expect(rowsOf(unobserved).filter(post).map(summarize)).toEqual(rows.filter(post).map(summarize));
});
