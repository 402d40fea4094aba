// A reader can get to each sentence of a demo, and can't break it by using controls in any order.
import { expect, test } from 'vitest';
import { Random, runPreloaded, SECOND } from '../../labs/cluster/kernel/index.ts';
import type { Phase } from '../../labs/demos/demo.ts';
import { demos, figures, findDemo } from '../../labs/demos/index.ts';
import { openDemo } from '../../labs/host/demo/figure.ts';
import type { DemoRun } from '../../labs/host/demo/index.ts';
import { takeFrame } from '../../labs/host/demo/take-frame.ts';
import { takeSteps } from '../../labs/host/demo/take-steps.ts';
import { EDIT_RULE } from '../../labs/host/protocol/figure.ts';
import { withReturn } from '../../labs/rules/catalogue.ts';
import { drawPanel, listWidths, placeControl } from '../../src/demos/draw/layouts.ts';
import { listStills } from '../../src/demos/play/playback.ts';
import { demoFigure } from '../../src/figures/scenes/scenes.ts';
import { freshSeed, sampled } from '../sampling.ts';

/** The way to the phases that no experiment has: a control to use, or seconds to wait. */
const DETOURS: Readonly<Record<string, readonly (number | string)[]>> = {
  'second-failure': ['worker-2', 1, 'worker-2', 1],
  external: ['cp-1', 'cp-2', 'cp-3'],
  'short-toleration': ['worker-2', 55, 'worker-2', 30, 'worker-2', 100, 'worker-2', 40],
  'front-page': [
    ['cp-3', 8, 'cp-1', 6, 'worker-1/pod-1', 1, 'cp-3', 5, 'cp-1', 40],
    ['worker-1/pod-1', 15],
    ['cp-1', 'worker-1/pod-1', 'worker-2/pod-1', 'cp-1', 40],
    ['cp-1', 'cp-2', 'worker-2/pod-1', 'worker-2', 1, 'worker-1/pod-1'],
    ['worker-2', 5, 'cp-1', 'cp-2', 90],
    ['cp-3', 15, 'cp-3', 20],
    ['worker-1', 70, 'worker-1', 60],
    ['worker-1', 4, 'worker-1/pod-1', 400, 'cp-3', 15, 'cp-3', 20],
    ['worker-1', 40, 'worker-2', 5, 'worker-1', 1],
    ['worker-2/pod-1', 60, 'worker-1', 20, 'worker-1/pod-1', 1],
    ['worker-1', 'worker-2', 90, 'cp-1', 'cp-2', 'cp-3', 'cp-1', 'cp-2', 'cp-3', 5],
  ].flat(),
};

/** The same for a rule's figure: what each edit returns, and the steps that follow it. */
const EDITS: Readonly<Record<string, Readonly<Record<string, readonly (number | string)[]>>>> = {
  'rule-backends': { 'server.passesChecks || false': ['off', 16, 'on', 2] },
  'rule-stale': { true: ['edit', 7] },
  'rule-quorum': { 2: ['write', 7, 'repair', 3], members: ['write', 8], '1 +': [1] },
  'rule-lease': { 'sinceRenewal >= 5': ['stop', 12], false: ['stop', 121] },
};

const recorded = new Set<string>();
for (const { id } of figures) {
  for (const { frame } of (await demoFigure(id)).clips.flatMap(listStills))
    for (const { text } of [frame, ...frame.panels]) recorded.add(text);
}

/** A sentence that depends on the state is known by the fixed words of its main points. */
function isRecorded({ text }: Pick<Phase, 'text'>): boolean {
  const words = typeof text === 'string' ? [text] : listFragments(String(text));
  return words.every((part) => [...recorded].some((sentence) => sentence.includes(part)));
}

function listFragments(source: string): string[] {
  const points = [...source.matchAll(/\*\*(.+?)\*\*/g)].map(([, point]) => point!);
  expect(points).not.toEqual([]);
  return points.flatMap((point) => point.split(/\$\{.*?\}/));
}

function play(run: DemoRun, steps: readonly (number | string)[], onChange: () => void): void {
  for (const step of steps) {
    if (typeof step === 'string') runPreloaded(run.use(step));
    const endUs = run.session.nowUs + (typeof step === 'number' ? step * SECOND : 0);
    for (onChange(); run.session.nowUs < endUs; onChange()) runPreloaded(run.tick());
  }
}

// Demos share phases, such as those of a quorum, so it's enough for one of them to have a way.
const listUnrecorded = (id: string): Phase[] =>
  findDemo(id).phases.filter((one) => !isRecorded(one));

test('each phase is in a recording, or in a demo with a detour', () => {
  const detoured = new Set(
    Object.keys({ ...DETOURS, ...EDITS })
      .flatMap(listUnrecorded)
      .map(({ text }) => `${text}`),
  );
  const missing = [...demos, ...figures].flatMap(({ id, phases = [] }) =>
    phases.flatMap(({ text }) =>
      isRecorded({ text }) || detoured.has(`${text}`) ? [] : `${id}: ${text}`,
    ),
  );
  expect(missing).toEqual([]);
});

// The tests of the claims visit most of the other detours' phases.
test.each(sampled(Object.keys(DETOURS), { ci: ['second-failure'] }))(
  'the detour of %s has the phases that its experiment lacks',
  async (id) => {
    const run = await openDemo(id);
    const missing = new Set(listUnrecorded(id));
    const recording = await demoFigure(id);
    const { frame } = listStills(recording.clips[0]!)[0]!;
    const controls = DETOURS[id]!.filter((step) => typeof step === 'string');
    const undrawn = controls.filter((control) => !placeControl(recording, frame, control));
    expect(undrawn, 'a reader can use only the controls that are drawn').toEqual([]);
    expect(missing.size).toBeGreaterThan(0);
    play(run, DETOURS[id]!, () => missing.delete(run.phase));
    expect([...missing].map(({ text }) => `${text}`)).toEqual([]);
  },
);

test.each(sampled(Object.keys(EDITS), { ci: ['rule-quorum'] }))(
  'an edit of %s leads to the phases that its experiment lacks',
  async (id) => {
    const run = await openDemo(id);
    const missing = new Set(listUnrecorded(id));
    expect(missing.size).toBeGreaterThan(0);
    for (const [returns, steps] of Object.entries(EDITS[id]!)) {
      runPreloaded(run.use(EDIT_RULE, withReturn(run.ruleText, returns)));
      play(run, steps, () => missing.delete(run.phase));
    }
    expect([...missing].map(({ text }) => `${text}`)).toEqual([]);
  },
);

const USES = 8;
const WAITS_S = [0, 0, 0.25, 1, 5, 20];
const orders = demos.flatMap(({ id }) => [1, 2, 3].map((seed) => ({ id, seed })));
const isInCi = ({ id, seed }: (typeof orders)[number]): boolean =>
  seed === 1 && ['front-page', 'controllers-off', 'runtime-off', 'raft-partition'].includes(id);

test.each(sampled(orders, { ci: isInCi, deep: 40 }))(
  '$id has a sentence and a drawing after controls in any order, seed $seed',
  async ({ id, seed }) => {
    const random = new Random(`${id} ${seed} ${freshSeed('demo orders')}`);
    const run = await openDemo(id);
    const { demo } = run;
    const steps = Array.from({ length: USES }).flatMap(() => [
      random.pick(demo.controls).id,
      ...(run.hasClock ? [random.pick(WAITS_S)] : []),
    ]);
    const declared = await demoFigure(
      figures.find(({ panels }) => panels.some((panel) => panel.demo === demo))!.id,
    );
    const heights = new Set<string>();
    play(run, steps, () => {
      if (!run.hasClock) return expect(takeSteps(run).at(-1)!.text).toMatch(/\w/);
      const frame = takeFrame({ id, goal: demo.goal, panels: [{ demo }] }, [run]);
      expect(frame.text, steps.join()).toMatch(/\*\*.+\*\*/);
      expect(frame.text, steps.join()).not.toMatch(/undefined|NaN/);
      const drawings = listWidths(declared).map(([, width]) =>
        drawPanel(declared, frame, 0, width),
      );
      heights.add(drawings.map(({ height }) => height).join());
    });
    expect(heights.size, steps.join()).toBe(run.hasClock ? 1 : 0);
  },
);
