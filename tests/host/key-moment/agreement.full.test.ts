// A step that's solved in a live lab has the key moment that its article shows.
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { keyInsideOf } from '../../../labs/host/protocol/key-task.ts';
import type { RecordedInput, StepResult } from '../../../labs/host/protocol/protocol.ts';
import type { RecordedMoment } from '../../../labs/host/protocol/step-scene.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { holdAll } from '../../../labs/observers/account/facts.ts';
import { keyMomentOf } from '../../../src/figures/scenes/scenes.ts';
import { sampled } from '../../sampling.ts';
import { LabHarness } from '../lab-harness.ts';

const POLL_MS = 500;
const POLLS_MAX = 600;
/** The two runs start each step at different times, so their commands aren't equally quick. */
const TOLERANCE_US = SECOND;

function solve(lab: LabHarness, step: string): StepResult {
  lab.send({ type: 'keep-inside', step });
  lab.send({ type: 'solve', step });
  for (let polls = 0; polls < POLLS_MAX && lab.recording().solving.step; polls++) lab.pass(POLL_MS);
  lab.pass(POLL_MS);
  const { steps } = lab.all('steps').at(-1)!;
  return steps.find(({ id }) => id === step)!;
}

/** Leaves out the waits, which only the recording types. */
function listActions(inputs: readonly RecordedInput[]): RecordedInput[] {
  return inputs.filter(({ input }) => input.type !== 'type' || !/^sleep \d+\r$/.test(input.text));
}

/** The recorded moment on the live lab's clock: as long after the same actions. */
function findLiveUs({ inputs, scene }: RecordedMoment, lab: LabHarness): number {
  const recorded = listActions(inputs);
  const live = listActions(lab.recording().record);
  const first = live.findLastIndex((_, at) =>
    recorded.every(({ input }, offset) => isDeepStrictEqual(input, live[at + offset]?.input)),
  );
  expect(first).not.toBe(-1);
  return live[first + recorded.length - 1]!.atUs + scene.atUs - recorded.at(-1)!.atUs;
}

test.each(sampled(['quorum', 'proxy', 'essentials-control-plane'], { ci: 2 }))(
  'the live key moments of %s agree with the recorded ones',
  async (lesson) => {
    const { declared, words } = findLesson(lesson)!;
    const lab = new LabHarness();
    await lab.open({ lesson });
    for (const step of words.steps.filter(({ isUnguided }) => !isUnguided)) {
      const { id } = step;
      const atUs = solve(lab, id).keyMoment!.atUs!;
      const recorded = await keyMomentOf(lesson, id);
      const recordedUs = findLiveUs(recorded, lab);

      const { asserts } = declared!.find((known) => known.id === id)!;
      if (asserts) {
        lab.send({ type: 'look-back', atUs });
        expect(holdAll(lab.all('past').at(-1)!.scene, asserts), id).toBe(true);
        expect(holdAll(recorded.scene, asserts), id).toBe(true);
        expect(atUs, id).toBeLessThan(recordedUs + TOLERANCE_US);
      } else {
        expect(Math.abs(atUs - recordedUs), id).toBeLessThan(TOLERANCE_US);
      }

      const kept = lab.all('kept-inside').findLast((reply) => reply.step === id);
      expect(kept?.view, id).toBe(keyInsideOf(step));
      if (kept) expect(Math.abs(kept.scene.atUs - recordedUs), id).toBeLessThan(TOLERANCE_US);
    }
  },
);
