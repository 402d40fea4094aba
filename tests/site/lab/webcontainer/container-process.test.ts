// Tests how the page handles processes in a WebContainer, using a fake whose output stream never
// closes.
import type { WebContainer } from '@webcontainer/api';
import { expect, test, vi } from 'vitest';
import { encodeFrame } from '../../../../labs/host/protocol/frames.ts';
import { PROTOCOL_VERSION, type LabReply } from '../../../../labs/host/protocol/protocol.ts';
import { processHost, WRITE_MAX } from '../../../../src/lab/webcontainer/process-host.ts';
import { Shell } from '../../../../src/lab/webcontainer/shell.ts';

function fakeContainer() {
  const writes: string[] = [];
  const exit = Promise.withResolvers<number>();
  let print: (text: string) => void;
  const output = new ReadableStream<string>({
    start: (controller) => void (print = (text) => controller.enqueue(text)),
  });
  const input = new WritableStream<string>({ write: (text) => void writes.push(text) });
  const spawn = vi.fn(async () => ({ exit: exit.promise, input, output, kill: vi.fn() }));
  const container = { spawn } as unknown as WebContainer;
  return { container, exit: exit.resolve, print: print!, spawn, writes };
}

test('an exit is noticed, along with output that arrives just after it', async () => {
  const { container, exit, print } = fakeContainer();
  const replies: LabReply[] = [];
  const note = vi.fn();
  processHost(container, note)((reply) => replies.push(reply));
  exit(7);
  setTimeout(() => print('out of memory'), 20);
  await expect
    .poll(() => replies)
    .toEqual([{ type: 'crash', message: 'The lab process exited with code 7.' }]);
  expect(note).toHaveBeenCalledWith('out of memory');
});

test('a key press starts a new shell after the previous one has exited', async () => {
  const { container, exit, spawn } = fakeContainer();
  const shell = new Shell(container);
  exit(0);
  await vi.waitFor(() => {
    shell.type('x');
    expect(spawn).toHaveBeenCalledTimes(2);
  }, 20_000);
});

test('a long message is written in small pieces, in order', async () => {
  const { container, print, writes } = fakeContainer();
  const lab = processHost(container, vi.fn())(vi.fn());
  const long = { type: 'type', terminal: 'workstation', text: 'aé'.repeat(50_000) } as const;
  const next = { type: 'speed', speed: 1 } as const;
  lab.send(long);
  lab.send(next);
  print(encodeFrame('lab', { type: 'hello', version: PROTOCOL_VERSION }));
  const expected = encodeFrame('page', long) + encodeFrame('page', next);
  await expect.poll(() => writes.join('') === expected).toBe(true);
  expect(Math.max(...writes.map(({ length }) => length))).toBe(WRITE_MAX);
  lab.close();
});
