import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import type { LabReply, OpenRequest } from '../../../../labs/host/protocol/protocol.ts';
import { workerHost } from '../../../../src/lab/session/worker-host.ts';
import { UndoStandby } from '../../../../src/lab/timeline/undo-standby.ts';

const loading = { diagnose: vi.fn(), report: vi.fn(), expect: vi.fn() };

const FILE = 'https://learn.example/_astro/awk-abc.js';
const PAGE = 'https://learn.example/quorum/';
const hello: LabReply = { type: 'hello', version: 1 };

function start() {
  const worker = {} as Record<'onmessage' | 'onerror', (event: object) => void>;
  const postMessage = vi.fn();
  vi.stubGlobal('location', { href: PAGE });
  vi.stubGlobal('quorateLoading', loading);
  vi.stubGlobal('Worker', function () {
    return Object.assign(worker, { postMessage });
  });
  const replies: LabReply[] = [];
  const connection = workerHost('etcd')((reply) => replies.push(reply));
  return {
    connection,
    postMessage,
    reply: (...all: LabReply[]) => all.forEach((data) => worker.onmessage({ data })),
    raise: (message?: string) => worker.onerror({ message, preventDefault: () => undefined }),
    causes: () => replies.flatMap((one) => (one.type === 'crash' ? (one.cause ?? 'bug') : [])),
  };
}

beforeEach(() => void vi.resetAllMocks());
afterAll(() => void vi.unstubAllGlobals());

it('doesn’t blame the simulator for a script that is available again', async () => {
  const worker = start();
  worker.raise();
  await expect.poll(worker.causes).toEqual(['blocked']);
});

it('diagnoses the module that failed, and ignores the errors that follow', async () => {
  loading.diagnose.mockResolvedValue('sign-in');
  const worker = start();
  worker.reply(hello, { type: 'crash', cause: 'no-network', message: `Could not load ${FILE}` });
  worker.raise('TypeError');
  await expect.poll(worker.causes).toEqual(['sign-in']);
  expect(loading.diagnose).toHaveBeenCalledWith(FILE, PAGE);
});

it('doesn’t blame the network for a bug that happens offline', async () => {
  loading.diagnose.mockResolvedValue('no-network');
  const worker = start();
  worker.reply(hello, { type: 'crash', message: 'TypeError' });
  await expect.poll(worker.causes).toEqual(['bug']);
});

it('reports a pane’s failed download once, and keeps the lab', () => {
  const worker = start();
  const unloaded: LabReply = { type: 'unloaded', what: 'The log', message: FILE };
  worker.reply(hello, unloaded, unloaded);
  expect(loading.report.mock.calls).toEqual([['The log', FILE, { url: FILE }]]);
  expect(worker.causes()).toEqual([]);
});

it('watches for a stall for as long as the worker is downloading', () => {
  const worker = start();
  const end = vi.fn();
  loading.expect.mockReturnValue(end);
  worker.reply(hello, { type: 'loading' }, { type: 'loading' });
  expect(end).not.toHaveBeenCalled();
  worker.reply({ type: 'boot', state: 'ready' });
  expect(end).toHaveBeenCalledOnce();
});

it('doesn’t report a slow standby until Undo waits for it', () => {
  const waits = new Set<object>();
  loading.expect.mockImplementation(() => {
    const end = (): boolean => waits.delete(end);
    waits.add(end);
    return end;
  });
  const worker = start();
  const host = () => worker.connection;
  const request = { type: 'open', lesson: 'quorum' } as OpenRequest;
  const standby = new UndoStandby();
  standby.follow(host, request);
  expect(waits.size).toBe(0);
  worker.reply(hello, { type: 'loading' });
  standby.follow(host, request);
  expect(waits.size).toBe(0);
  standby.take(host, request)!.arrival.catch(() => undefined);
  expect(waits.size).toBe(1);
  worker.reply({ type: 'boot', state: 'ready' });
  expect(waits.size).toBe(0);
});

it.each([
  [false, [[{ type: 'prefetch' }]]],
  [true, []],
])('with Save-Data %s, sends a ready lab %j', (saveData, sent) => {
  vi.stubGlobal('navigator', { connection: { saveData } });
  const worker = start();
  worker.reply(hello);
  expect(worker.postMessage).not.toHaveBeenCalled();
  worker.reply({ type: 'boot', state: 'ready' });
  expect(worker.postMessage.mock.calls).toEqual(sent);
});
