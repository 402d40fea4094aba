import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { standaloneSvg } from '../../../../src/diagram/export/standalone.ts';
import Card from '../../../../src/diagram/ring/Card.tsx';
import { QuorumBadge } from '../../../../src/diagram/ring/Labels.tsx';
import type { HostView } from '../../../../src/diagram/ring/ring-state.ts';

const place = { x: 0, y: 0, width: 172, height: 78 };
const leader: HostView = { name: 'etcd-1', tone: 'leader', status: 'leader' };

test.each<[Partial<HostView>, boolean]>([
  [{}, false],
  [{ tone: 'fault', status: 'powered off', isOff: true }, false],
  [{ tone: 'electing', status: 'no leader' }, false],
  [{ tone: 'fault', status: 'stopped' }, true],
  [{ problem: 'disk full' }, true],
])('a member with %o is filled red: %s', (state, isRed) => {
  for (const height of [78, 46]) {
    const card = render(h(Card, { host: { ...leader, ...state }, place: { ...place, height } }));
    expect(card.includes('is-cause')).toBe(isRed);
  }
});

test.each([true, false])('a card has a ring only while it’s pointed at: %s', (isPointed) => {
  expect(render(h(Card, { host: leader, place, isPointed })).includes('q-pointed')).toBe(isPointed);
});

test('the quorum has a dot for each member, filled if it’s up', () => {
  const count = { members: 5, available: 2, needed: 3 };
  const quorum = { ...count, tone: 'fault', title: '', detail: '' } as const;
  const dots = render(h(QuorumBadge, { quorum, place })).match(/<circle[^>]*/g)!;
  expect(dots.map((dot) => dot.includes('is-up'))).toEqual([true, true, false, false, false]);
});

test('an exported card holds its labels to their widths, whatever the font', () => {
  const card = render(h(Card, { host: leader, place }));
  const file = standaloneSvg(`<svg viewBox="0 0 172 78">${card}</svg>`, 'Ring');
  expect(file.match(/<text [^>]*textLength="\d+"/g)).toHaveLength(2);
});
