/* Checks the diagram after every step of every chapter. */
import { expect, test } from 'vitest';
import { lessons } from '../../../labs/lessons/index.ts';
import { drawStep, drawView } from '../../../src/diagram/index.ts';
import { isHighlighted } from '../../../src/diagram/subjects.ts';
import { sceneAfter } from '../../../src/figures/scenes/scenes.ts';
import { isSelected } from '../../lessons/selected-lessons.ts';
import { geometryFlaws } from './geometry-flaws.ts';
import { SIZES, STEP_SIZES, VIEWS } from './sizes.ts';

const chapters = lessons
  .map(({ words }) => words)
  .filter(({ id, profile, steps }) => isSelected(id) && profile !== 'etcd' && steps.length > 0);

test.each(chapters)(
  '$id is drawn cleanly, with the subject of each step in view',
  async ({ id, steps }) => {
    const flaws: string[] = [];
    for (const text of steps) {
      const { highlight = [], id: step, view = 'architecture' } = text;
      const scene = await sceneAfter(id, step);
      for (const [name, size] of Object.entries(STEP_SIZES)) {
        const found = VIEWS.flatMap((one) => geometryFlaws(drawView(one, scene, size, highlight)));
        if (text.focus ?? text.hides)
          found.push(...VIEWS.flatMap((one) => geometryFlaws(drawStep(one, scene, size, text))));
        flaws.push(...found.map((flaw) => `${step}, ${name}: ${flaw}`));
      }
      const drawn = VIEWS.find((one) => one === view) ?? 'architecture';
      const { boxes } = drawStep(drawn, scene, SIZES['1366×768'], text);
      const missing = highlight.filter(
        (subject) => !boxes.some((box) => isHighlighted(box, [subject])),
      );
      flaws.push(...missing.map((subject) => `${step}: ${subject} isn't drawn`));
    }
    expect(flaws).toEqual([]);
  },
);
