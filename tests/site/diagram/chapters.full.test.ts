/* Checks the diagram in every committed scene. */
import { expect, test } from 'vitest';
import { lessons } from '../../../labs/lessons/index.ts';
import { planFigures, readMdxFiles } from '../../../scripts/build/plugins/figure-scenes.ts';
import { drawStep, drawView } from '../../../src/diagram/index.ts';
import { isHighlighted } from '../../../src/diagram/subjects.ts';
import { sceneAfter, sceneAtStart } from '../../../src/figures/scenes/scenes.ts';
import { isSelected } from '../../lessons/selected-lessons.ts';
import { sampled } from '../../sampling.ts';
import { geometryFlaws } from './geometry-flaws.ts';
import { SIZES, STEP_SIZES, VIEWS } from './sizes.ts';

const chapters = lessons
  .map(({ words }) => words)
  .filter(({ id, profile, steps }) => isSelected(id) && profile !== 'etcd' && steps.length > 0);

test.each(chapters)(
  '$id is drawn cleanly, with the subject of each step in view',
  async ({ id, steps }) => {
    const flaws: string[] = [];
    const sizes = sampled(Object.entries(STEP_SIZES), {
      ci: ([name]) => /390×844|1366×768/.test(name),
      name: () => id,
    });
    for (const text of steps) {
      const { highlight = [], id: step, view = 'architecture' } = text;
      const scene = await sceneAfter(id, step);
      for (const [name, size] of sizes) {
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

test('every starting cluster is drawn cleanly', async () => {
  const flaws: string[] = [];
  const keys = [...planFigures(readMdxFiles(['content'])).keys()];
  const labs = keys.flatMap((key) => /^(.*)\/start$/.exec(key)?.[1] ?? []);
  expect(labs).toContain('landing');
  for (const lab of labs) {
    const scene = await sceneAtStart(lab);
    const step = chapters.find(({ id }) => id === lab)?.steps[0];
    for (const size of scene.cluster ? (['390×844', '1366×768', 'projector'] as const) : []) {
      const found = VIEWS.flatMap((view) =>
        geometryFlaws(drawStep(view, scene, STEP_SIZES[size], step)),
      );
      flaws.push(...found.map((flaw) => `${lab}, ${size}: ${flaw}`));
    }
  }
  expect(flaws).toEqual([]);
});
