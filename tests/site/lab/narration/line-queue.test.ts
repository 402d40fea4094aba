import { expect, test } from 'vitest';
import { CHANGE_RANK } from '../../../../src/lab/narration/change.ts';
import { LineQueue, type Line } from '../../../../src/lab/narration/line-queue.ts';

function line(rank: keyof typeof CHANGE_RANK, text: string, subject = text): Line {
  return { rank: CHANGE_RANK[rank], text, subject };
}

/** What the reader sees once these lines have arrived in quick succession. */
function shown(...lines: readonly Line[]): string[] {
  const queue = new LineQueue();
  for (const one of lines) queue.add([one]);
  const texts: string[] = [];
  for (; queue.isHeld; queue.advance()) texts.push(queue.current!.text);
  return texts;
}

test('a cause stays on screen, and details are replaced by later events', () => {
  expect(shown(line('cause', 'off'), line('detail', 'noise'), line('reaction', 'down'))).toEqual([
    'off',
    'down',
  ]);
});

test('a new cause replaces the backlog', () => {
  expect(shown(line('cause', 'off'), line('reaction', 'down'), line('cause', 'on'))).toEqual([
    'on',
  ]);
});

test('a waiting line is dropped once it is obsolete', () => {
  const election = [line('reaction', 'no leader', 'etcd'), line('reaction', 'elected', 'etcd')];
  expect(shown(line('cause', 'off'), ...election)).toEqual(['off', 'elected']);
});

test('a long backlog keeps the most important and the newest lines', () => {
  const pods = ['a', 'b', 'c', 'd'].map((name) => line('workload', name));
  expect(shown(line('cause', 'off'), line('outage', 'quorum'), ...pods)).toEqual([
    'off',
    'quorum',
    'c',
    'd',
  ]);
});
