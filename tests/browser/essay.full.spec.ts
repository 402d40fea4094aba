// What /start/ adds to the demos of answers.full.spec.ts. tests/demos/claims/ checks its figures.
import type { Locator } from '@playwright/test';
import type { FigureRecording } from '../../labs/host/protocol/figure.ts';
import { sampled } from '../sampling.ts';
import { actionOf, chooseFromMenu, dotsOf, findPhoneFlaws, finishMove } from './demo-page.ts';
import { LAPTOP, PHONE, textOf, watchSimulator, toolOf } from './demo-page.ts';
import { expect, test } from './fixtures.ts';

/** The distinct states of a figure's dots. */
const listStates = (figure: Locator): Promise<string[]> =>
  figure.evaluate((root) => {
    const dots = [...root.querySelectorAll('.q-dots > *')];
    return [...new Set(dots.flatMap((dot) => dot.getAnimations().map((one) => one.playState)))];
  });

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('dots move, a failed one gets a cross, and the strip looks back', async ({ page }) => {
    const simulator = watchSimulator(page);
    await page.goto('/start/?embed=demo-load-balancer');
    const figure = page.locator('#demo-load-balancer');
    const crosses = figure.locator('.q-crosses > .q-cross');
    await expect.poll(() => dotsOf(figure).evaluateAll(doesAnyMove)).toBe(true);
    await expect(figure.locator('.q-still-dots:visible')).toHaveCount(0);
    await expect(crosses).toHaveCount(0);

    await actionOf(figure).click();
    await expect(figure.getByRole('switch')).not.toBeChecked();
    await crosses.first().waitFor({ state: 'attached', timeout: 20_000 });
    await expect(textOf(figure)).toContainText('stops using cp-1');
    await expect(figure.getByRole('img')).toHaveAccessibleName(/sends to cp-2 and cp-3/);

    await figure.getByRole('slider').press('Home');
    await expect(figure.getByRole('switch')).toBeChecked();
    await expect(figure.getByRole('switch')).toBeDisabled();
    await expect(dotsOf(figure)).toHaveCount(0);
    await figure.getByRole('slider').press('End');
    await expect(dotsOf(figure).first()).toBeAttached();

    // This switch does what the recording has next.
    await figure.getByRole('switch').click();
    await expect(figure).toHaveAttribute('data-moves', '2');
    await expect(textOf(figure)).toContainText('All three API servers');
    expect(simulator).toEqual([]);
  });

  sampled(test)(
    'a figure stops out of view, and Pause and slow motion affect every figure',
    async ({ page }) => {
      await page.setViewportSize({ width: 1400, height: 2_000 });
      await page.goto('/start/#demo-single-control-plane');
      const first = page.locator('#demo-single-control-plane');
      const second = page.locator('#demo-load-balancer');
      const expectBoth = async (state: string): Promise<void> => {
        for (const one of [first, second])
          await expect.poll(() => listStates(one)).toEqual([state]);
      };
      await expectBoth('running');
      await page.getByRole('heading', { level: 1 }).scrollIntoViewIfNeeded();
      await expectBoth('paused');
      await first.evaluate((one) => one.scrollIntoView({ behavior: 'instant' }));
      await expectBoth('running');

      await toolOf(first, 'Pause').click();
      await expect(second).toBeInViewport();
      await expectBoth('paused');
      await toolOf(second, 'Play').click();
      await expectBoth('running');

      const listRates = (): Promise<number[]> =>
        dotsOf(second).evaluateAll((dots) => [
          ...new Set(dots.flatMap((dot) => dot.getAnimations().map((one) => one.playbackRate))),
        ]);
      await chooseFromMenu(first, 'Slow motion');
      await expect.poll(listRates).toEqual([0.25]);
      await chooseFromMenu(second, 'Normal speed');
      await expect.poll(listRates).toEqual([1]);
    },
  );
});

/** Runs in the page. */
async function doesAnyMove(dots: Element[]): Promise<boolean> {
  const place = (dot: Element): string => getComputedStyle(dot).transform;
  const before = dots.map(place);
  await new Promise((resolve) => setTimeout(resolve, 100));
  return dots.some((dot, at) => dot.isConnected && place(dot) !== before[at]);
}

test.describe('on a phone that doesn’t save data', () => {
  test.use({ viewport: PHONE, hasTouch: true, canPrefetch: true });

  sampled(test)(
    'every figure fits, and plays by its button without the simulator',
    async ({ page }) => {
      const simulator = watchSimulator(page);
      await page.clock.install();
      await page.goto('/start/');
      const figures = await page.locator('[data-demo]').all();
      expect(figures.length).toBeGreaterThan(0);
      const flaws: string[] = [];
      for (const figure of figures) {
        const id = (await figure.getAttribute('data-demo'))!;
        const recording = await page.request.get((await figure.getAttribute('data-recording'))!);
        const { experiment } = (await recording.json()) as FigureRecording;
        await figure.scrollIntoViewIfNeeded();
        flaws.push(...(await findPhoneFlaws(figure)));
        let isGoalMet = false;
        for (let moves = 1; moves <= experiment.length; moves++) {
          await actionOf(figure).tap();
          await expect(figure, id).toHaveAttribute('data-moves', `${moves}`);
          await finishMove(figure);
          isGoalMet ||= (await figure.getAttribute('data-done')) !== null;
          flaws.push(...(await findPhoneFlaws(figure)));
        }
        expect(isGoalMet, `the goal of ${id}`).toBe(true);
      }
      expect(simulator).toEqual([]);
      expect([...new Set(flaws)]).toEqual([]);
    },
  );
});

test('the summary’s cells have room and a label on a narrow phone', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto('/start/#summary');
  const cells = await page.locator('#summary td').evaluateAll((all) =>
    all.map((cell) => ({
      width: cell.clientWidth - parseFloat(getComputedStyle(cell).paddingLeft),
      right: cell.getBoundingClientRect().right,
      isNamed:
        !cell.previousElementSibling || getComputedStyle(cell, '::before').content !== 'none',
    })),
  );
  expect(cells.length).toBeGreaterThan(0);
  expect(
    cells.filter(({ isNamed, right, width }) => width < 180 || right > 360 || !isNamed),
  ).toEqual([]);
});

test('one button fails both topologies within a phone’s screen, as a still', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await page.clock.install();
  await page.goto('/start/#demo-stacked-loses-two');
  const figure = page.locator('#demo-stacked-or-external');
  await expect(figure).toBeInViewport({ ratio: 1 });
  const { height } = (await figure.boundingBox())!;

  await actionOf(figure).click();
  await finishMove(figure);
  await expect(textOf(figure)).toContainText('Only the external');
  const [stacked, external] = await figure.getByRole('img').all();
  await expect(stacked!).toHaveAccessibleName(/has no quorum.*kubectl fails/);
  await expect(stacked!.locator('.q-still-dots .q-cross').first()).toBeVisible();
  await expect(external!).toHaveAccessibleName(/has a quorum.*kubectl works/);
  await expect(dotsOf(figure)).toHaveCount(0);
  expect((await figure.boundingBox())!.height).toBe(height);

  await chooseFromMenu(figure, 'Reset');
  await expect(textOf(figure)).toContainText('Everything works');
});

sampled(test)(
  'either topology can be embedded by itself, with its own sentence',
  async ({ page }) => {
    await page.clock.install();
    for (const [half, name, result] of [
      ['stacked', /^Stacked/, 'API is down'],
      ['external', /^External/, 'API still works'],
    ] as const) {
      await page.goto(`/start/?embed=demo-${half}-loses-two`);
      const shown = page.locator('[data-demo]:visible');
      await expect(shown.getByRole('img')).toHaveCount(1);
      await expect(shown.getByRole('img')).toHaveAccessibleName(name);
      await expect(page.locator(':is(h1, h2, h3, table):visible')).toHaveCount(0);
      const { width, x, y } = (await shown.boundingBox())!;
      expect([x, y]).toEqual([0, 0]);
      expect(width).toBe(await page.evaluate(() => document.documentElement.clientWidth));
      await actionOf(shown).click();
      await finishMove(shown);
      await expect(textOf(shown)).toContainText(result);
    }
  },
);

test('a figure whose recording doesn’t arrive shows its result', async ({ page }) => {
  await page.route('**/figure-recordings/*', (route) => route.fulfill({ status: 502 }));
  await page.goto('/start/?embed=demo-load-balancer');
  const figure = page.locator('#demo-load-balancer');
  await expect(figure.getByRole('alert')).toHaveText('This figure couldn’t be loaded.');
  await expect(figure.getByRole('img')).toHaveAccessibleName(/cp-1 is powered off/);
});

sampled(test)('the essay is presented from a figure, without its questions', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await page.goto('/start/?present#demo-scheduler-off');
  const room = page.locator('.q-present');
  const demo = room.locator('#demo-scheduler-off');
  await expect(demo).toBeVisible();
  await expect(page.locator('html')).toHaveCSS('font-size', '24px');
  const forward = async (): Promise<void> => {
    await expect(room.locator('[aria-busy=true]')).toHaveCount(0);
    await page.keyboard.press('PageDown');
  };
  await forward();
  await expect(demo.getByRole('img')).toHaveAccessibleName(/scheduler[^.]*stopped/i);
  await forward();
  await expect(textOf(demo)).toContainText('Pending');

  await page.goto('about:blank');
  await page.goto('/start/?present#demo-stacked-or-external');
  const figure = room.locator('#demo-stacked-or-external');
  await expect(figure).toBeVisible();
  await forward();
  await expect(textOf(figure)).toContainText('Only the external');
  await expect(textOf(figure)).toBeInViewport({ ratio: 1 });
  const sentence = await figure.locator('.q-demo-live .q-demo-text').boundingBox();
  expect(sentence!.width).toBeGreaterThan(800);

  await page.goto('about:blank');
  await page.goto('/start/?present#the-scheduler-picks-a-node');
  await expect(room).toContainText('It watches for pods');
  await expect(room.locator('q-choice')).toHaveCount(0);
});
