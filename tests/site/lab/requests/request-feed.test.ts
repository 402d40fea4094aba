import { afterEach, expect, test, vi } from 'vitest';
import type { RequestRow } from '../../../../labs/host/protocol/protocol.ts';
import type { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { RequestFeed } from '../../../../src/lab/requests/request-feed.ts';

afterEach(() => vi.useRealTimers());

test('a backlog of replies updates the request list once', () => {
  vi.useFakeTimers();
  const onRequestLog: LabSession['onRequestLog'] = new Set();
  const feed = new RequestFeed({ onRequestLog } as LabSession);
  const updates: number[][] = [];
  feed.rows.subscribe((rows) => updates.push(rows.map(({ id }) => id)));
  for (const id of [1, 2, 3]) {
    const rows = [{ id, inputs: [] } as Partial<RequestRow> as RequestRow];
    for (const onReply of onRequestLog) onReply({ type: 'wire', rows, inputs: [] });
  }
  vi.runAllTimers();
  expect(updates).toEqual([[], [1, 2, 3]]);
});
