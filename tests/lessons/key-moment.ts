import { expect, test } from 'vitest';
import type { Lesson } from '../../labs/lessons/lesson.ts';
import { drawView } from '../../src/diagram/index.ts';
import { summarize } from '../../src/diagram/summary.ts';
import { sceneAfter } from '../../src/figures/scenes.ts';
import { SIZES } from '../site/diagram/sizes.ts';

/** The step that makes a chapter's main point, and two patterns for the diagram's text summary. */
interface KeyMoment {
  readonly step: string;
  readonly cause: RegExp;
  readonly effect: RegExp;
}

/** Solves the whole lesson unless its scenes are cached, so use it in `lesson.full.test.ts`. */
export function testKeyMoment({ words }: Lesson, { step, cause, effect }: KeyMoment): void {
  test(`the diagram shows cause and effect after step '${step}'`, async () => {
    const { highlight, view = 'architecture' } = words.steps.find(({ id }) => id === step)!;
    const scene = await sceneAfter(words.id, step);
    const summary = summarize(view, drawView(view, scene, SIZES['1366×768'], highlight));
    expect(summary).toMatch(cause);
    expect(summary).toMatch(effect);
  });
}
