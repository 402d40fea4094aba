import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LabHost, LabReply, OpenRequest } from '../../../../labs/host/protocol/protocol.ts';
import { UndoStandby } from '../../../../src/lab/timeline/undo-standby.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each<[string, LabReply[], number]>([
  ['never answers is given up', [], 1],
  ['has answered may take its time', [{ type: 'loading' }], 0],
])('a standby that %s', async (_, replies, failures) => {
  let reply!: (one: LabReply) => void;
  const host: LabHost = (receive) => {
    reply = receive;
    return { send() {}, close() {} };
  };
  const request = { type: 'open', lesson: 'quorum' } as OpenRequest;
  const [standby, onFailure] = [new UndoStandby(), vi.fn()];
  standby.follow(host, request);
  standby.take(host, request)!.arrival.catch(onFailure);
  for (const one of replies) reply(one);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(onFailure).toHaveBeenCalledTimes(failures);
});
