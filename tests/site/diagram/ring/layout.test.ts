import { describe, expect, test } from 'vitest';
import { layOutCard, LINE_PX, placeSwitch } from '../../../../src/diagram/ring/card-layout.ts';
import { rectAround, overlaps, touches } from '../../../../src/diagram/ring/geometry.ts';
import { layOutFigure, layOutRing } from '../../../../src/diagram/ring/layout.ts';
import type { HostView } from '../../../../src/diagram/ring/ring-state.ts';

const STAGES = [
  { width: 790, height: 270 },
  { width: 790, height: 300 },
  { width: 1_100, height: 440 },
  { width: 366, height: 600 },
];
const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9];

const raft = { term: 12, revision: 123_456 };
const WORDIEST: readonly HostView[] = [
  { name: 'etcd-9', tone: 'fault', status: 'powered off', isOff: true },
  { name: 'etcd-9', tone: 'electing', status: 'pre-candidate', raft },
  { name: 'etcd-9', tone: 'leader', status: 'leader', raft, problem: 'disk slow' },
];

function membersOf(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `etcd-${at + 1}`);
}

describe.each(STAGES)('the etcd ring in a box of $width×$height', (stage) => {
  test.each(COUNTS)('fits %i members', (count) => {
    const layout = layOutRing(membersOf(count), stage);
    expect(layout).toMatchObject(stage);
    const boxes = [...layout.cards.values(), layout.quorum, layout.legend];
    for (const [at, box] of boxes.entries()) {
      expect(Math.min(box.x, box.y)).toBeGreaterThanOrEqual(0);
      expect(box.x + box.width).toBeLessThanOrEqual(stage.width);
      expect(box.y + box.height).toBeLessThanOrEqual(stage.height);
      expect(boxes.slice(at + 1).filter((other) => overlaps(box, other, 8))).toEqual([]);
    }

    expect(layout.links).toHaveLength((count * (count + 1)) / 2);
    for (const { a, b, route, handle } of layout.links) {
      const others = boxes.filter(
        (box) => box !== layout.cards.get(a) && box !== layout.cards.get(b),
      );
      expect
        .soft(
          others.some((box) => touches(route, box)),
          `${a}–${b} crosses a card`,
        )
        .toBe(false);
      const mark = rectAround(handle, { width: 18, height: 18 });
      expect
        .soft(
          boxes.some((box) => overlaps(mark, box)),
          `${a}–${b} marks a card`,
        )
        .toBe(false);
      const nearest = Math.min(
        ...layout.links.flatMap((other) =>
          other.handle === handle
            ? []
            : Math.hypot(other.handle.x - handle.x, other.handle.y - handle.y),
        ),
      );
      expect.soft(nearest, `${a}–${b} has room for its mark`).toBeGreaterThanOrEqual(18);
    }

    const station = { ...WORDIEST[0]!, name: 'workstation' };
    for (const host of [...WORDIEST, station]) {
      const card = layout.cards.get(host === station ? host.name : 'etcd-1')!;
      const { icon, labels, member } = layOutCard(host, card);
      const power = placeSwitch(card);
      expect(Math.min(power.width, power.height)).toBeGreaterThanOrEqual(24);
      const parts = [icon, power, ...labels, ...(member ? [member.tile] : [])];
      for (const [at, part] of parts.entries()) {
        const frame = member && part.y >= member.box.y ? member.box : card;
        expect(part.x + part.width, host.status).toBeLessThan(frame.x + frame.width);
        expect(part.y + part.height).toBeLessThan(frame.y + frame.height);
        expect(parts.slice(at + 1).filter((other) => overlaps(part, other, -0.01))).toEqual([]);
      }
    }
  });
});

test.each(STAGES)(
  'with three members, no link crosses another’s handle at $width×$height',
  (stage) => {
    const { links } = layOutRing(membersOf(3), stage);
    const crossed = links.filter((link) =>
      links.some(
        (other) =>
          other !== link &&
          touches(other.route, rectAround(link.handle, { width: 18, height: 18 })),
      ),
    );
    expect(crossed).toEqual([]);
  },
);

test('a ring that is too large for its box scrolls instead of shrinking the text', () => {
  const { width, cards } = layOutRing(membersOf(9), { width: 480, height: 200 });
  expect(width).toBeGreaterThan(480);
  expect(cards.get('etcd-9')!.height).toBeGreaterThan(2 * LINE_PX);
});

test.each(COUNTS)('a figure fits %i members', (count) => {
  const { cards, quorum, width, height } = layOutFigure(membersOf(count));
  const boxes = [quorum, ...cards.values()];
  for (const [at, box] of boxes.entries()) {
    expect(box.x + box.width <= width && box.y + box.height <= height).toBe(true);
    expect(boxes.slice(at + 1).filter((other) => overlaps(box, other, 8))).toEqual([]);
  }
});

test.each(COUNTS)('a ring of %i members can be laid out in the smallest boxes', (count) => {
  for (const stage of [
    { width: 100, height: 400 },
    { width: 296, height: 400 },
    { width: 600, height: 96 },
  ])
    expect(layOutRing(membersOf(count), stage).cards.size).toBe(count + 1);
});
