import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';

// A phone doesn't boot the chapter's cluster until its lab is opened.
test.use({ viewport: { width: 390, height: 844 } });

test('an article shares its chapter’s answers, and starts no simulator', async ({ page }) => {
  const prediction = page.locator('#step-member q-choice').first();
  const guess = prediction.getByLabel('Stops serving API requests');
  await page.goto('/stacked/#stop-one-etcd-member');
  await guess.check();
  await expect(prediction).toHaveAttribute('data-guessed');

  await page.goto('/stacked/read/?embed=chapter');
  await expect(page.locator('header.header')).toBeHidden();
  await expect(guess).toBeChecked();
  await expect(prediction.locator('.verdict')).toBeEmpty();
  await prediction.getByRole('button').click();
  await expect(prediction).toContainText('You predicted it.');
  const question = page.locator('q-quiz q-choice').first();
  await question.locator(`input[value="${await question.getAttribute('data-right')}"]`).check();
  await question.getByRole('button').click();
  expect(page.workers()).toEqual([]);
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('/read');

  await page.goto('/stacked/#stop-one-etcd-member');
  await expect(prediction).toHaveAttribute('data-verdict', 'right');
  await expect(question).toHaveAttribute('data-verdict', 'right');
});

test('a prediction’s answer is veiled until the reader answers, taps or moves on', async ({
  page,
}) => {
  const pointOf = (step: string) => page.locator(`#step-${step} .q-point`);
  const label = () =>
    page
      .locator('#step-crash .q-experiment')
      .evaluate((p) => getComputedStyle(p, '::after').content);
  await page.goto('/kubelet/read/#step-crash');
  await expect.poll(label).toMatch(/^"Answer, .*" \/ ""$/);
  await expect(pointOf('crash')).toHaveCSS('filter', /blur/);
  expect(await findViolations(page, '#step-crash')).toEqual([]);
  await page.emulateMedia({ media: 'print' });
  await expect(pointOf('crash')).toHaveCSS('filter', 'none');
  expect(await label()).toBe('none');
  await page.emulateMedia({ media: 'screen' });
  await page.getByLabel('It retries, and keeps the pod in place.').check();
  await page.locator('#step-crash').getByRole('button').click();
  await expect(pointOf('crash')).toHaveCSS('filter', 'none');
  expect(await label()).toBe('none');

  await expect(pointOf('mirror')).toHaveCSS('filter', /blur/);
  await pointOf('mirror').dispatchEvent('click');
  await expect(pointOf('mirror')).toHaveCSS('filter', 'none');

  await expect(pointOf('given-up')).toHaveCSS('filter', /blur/);
  await pointOf('given-up').evaluate((point) => point.scrollIntoView());
  await expect(pointOf('given-up')).toHaveCSS('filter', 'none');
  await page.evaluate(() => scrollTo(0, 0));
  await expect(pointOf('given-up')).toHaveCSS('filter', 'none');
});

test('resizing a page that has lost its menu throws nothing', async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto('/kubelet/read/');
  await page.locator('#starlight__sidebar').evaluate((menu) => menu.remove());
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(errors).toEqual([]);
});

test('a demo’s button brings its picture into view, unless it’s there', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/external/read/');
  const stage = page.locator('.q-demo-stage');
  const topAfterPress = async (top: number) => {
    await stage.evaluate((one, y) => scrollBy(0, one.getBoundingClientRect().top - y), top);
    await page.locator('[data-tool=action]').dispatchEvent('click');
    return (await stage.boundingBox())!.y;
  };
  expect(await topAfterPress(-100)).toBeGreaterThan(0);
  expect(await topAfterPress(200)).toBeCloseTo(200, -1);
});

test('flags stay on one line, and YAML isn’t clipped', async ({ page }) => {
  await page.goto('/essentials/control-plane/read/');
  const flag = page.locator('.q-key-word', { hasText: '--prefix' }).first();
  expect((await flag.boundingBox())!.height).toBeLessThan(25);
  await page.goto('/scheduler/read/');
  const yaml = page.locator('pre[data-language=yaml]').first();
  expect(await yaml.evaluate((pre) => pre.scrollWidth - pre.clientWidth)).toBe(0);
});

test('a wrapped line of YAML continues after an arrow', async ({ page }) => {
  await page.goto('/build-external/read/');
  const arrowHeight = (hasText: string) =>
    page
      .locator('pre[data-language=yaml] .code', { hasText })
      .first()
      .evaluate((line) => parseFloat(getComputedStyle(line, '::after').height));
  expect(await arrowHeight('etcd-1=https')).toBeGreaterThan(10);
  expect(await arrowHeight('extraArgs')).toBeLessThan(1);
});
