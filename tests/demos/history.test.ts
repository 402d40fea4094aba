// What a demo keeps for its strips and for looking back.
import { expect, test } from 'vitest';
import { DemoHistory, ITEMS_MAX } from '../../labs/host/demo/demo-history.ts';
import { CHANGES_MAX, LevelLog } from '../../labs/host/probe/level-log.ts';

function levelsOf(results: string): string[] {
  const log = new LevelLog({ up: 4, down: 3 });
  results.split('').forEach((result, atUs) => log.add(atUs, result === 'x'));
  return log.changes.map(({ atUs, level }) => `${atUs} ${level}`);
}

test.each([
  ['.', '0 up'],
  ['x', '0 down'],
  ['..xx', '0 up, 2 partial'],
  ['..xxx', '0 up, 2 down'],
  ['..xxx...', '0 up, 2 down, 5 partial'],
  ['..xxx....', '0 up, 2 down, 5 up'],
  ['..x....', '0 up, 2 partial, 3 up'],
  ['..x...x.xxx', '0 up, 2 partial, 8 down'],
])('the results %s are drawn as %s', (results, levels) => {
  expect(levelsOf(results).join(', ')).toBe(levels);
});

test('a long run forgets its oldest levels, marks and captions', () => {
  expect(levelsOf('....x'.repeat(CHANGES_MAX))).toHaveLength(CHANGES_MAX);
  const scene = { atUs: 0, machines: [], links: [] };
  const history = new DemoHistory({ scene, text: '0' }, 0);
  for (let atUs = 1; atUs < ITEMS_MAX + 10; atUs++) {
    history.mark({ atUs, kind: 'fault', label: '', text: '' });
    history.note(atUs, String(atUs), () => ({ ...scene, atUs }));
  }
  expect(history.timeline.marks).toHaveLength(ITEMS_MAX);
  expect(history.timeline.fromUs).toBe(10);
  expect([0, 10, 50].map((atUs) => history.at(atUs).text)).toEqual(['10', '10', '50']);
});
