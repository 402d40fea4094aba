// A clip ends the moment that requests work again, and its strip has to show that they do.
import { parse } from 'node-html-parser';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import FigureTimes from '../../../src/demos/draw/FigureTimes.tsx';
import { listStills } from '../../../src/demos/play/playback.ts';
import { demoFigure } from '../../../src/figures/scenes/scenes.ts';

/** On a phone, that's wider than the handle. */
const VISIBLE_PERCENT = 5;

test.each(['load-balancer', 'dead-node', 'same-failures'])(
  'each strip of %s ends in a visible span of the level beside it',
  async (id) => {
    const figure = await demoFigure(id);
    for (const clip of figure.clips) {
      const { frame } = listStills(clip).at(-1)!;
      const page = parse(render(h(FigureTimes, { figure, frame })));
      const levels = page.querySelectorAll('.q-strip-levels > span');
      const rows = page.querySelectorAll('.q-strip-row');
      expect(rows).toHaveLength(figure.panels.length);
      for (const [at, row] of rows.entries()) {
        const { attributes } = row.querySelectorAll('i').at(-1)!;
        expect(attributes['data-level']).toBe(levels[at]!.attributes['data-level']);
        const left = Number(/left:([\d.]+)%/.exec(attributes['style']!)![1]);
        expect(100 - left).toBeGreaterThan(VISIBLE_PERCENT);
      }
    }
  },
);
