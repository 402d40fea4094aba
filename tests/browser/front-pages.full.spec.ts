// The diagrams outside the labs: the front page and the essay.
import { words as kubelet } from '../../labs/lessons/kubelet/steps.ts';
import { findViolations } from './accessibility.ts';
import type { Course } from '../../src/progress/course.ts';
import { recordAnnouncements } from './announcements.ts';
import { actionOf, BOOT, findPhoneFlaws, finishMove } from './demo-page.ts';
import { LAPTOP, PHONE, SHORT_PHONES, textOf, toolOf, watchSimulator } from './demo-page.ts';
import { expect, test } from './fixtures.ts';

test('the front page’s three presses are in the first screen, and are heard', async ({ page }) => {
  const simulator = watchSimulator(page);
  const heard = await recordAnnouncements(page);
  await page.clock.install();
  const demo = page.locator('#live [data-demo]');
  const switchedOff = demo.getByRole('switch', { checked: false });
  for (const viewport of [LAPTOP, ...SHORT_PHONES, PHONE]) {
    await page.setViewportSize(viewport);
    await page.goto('/');
    for (const part of [demo.getByRole('img'), textOf(demo), actionOf(demo)])
      await expect.soft(part, `at ${viewport.width} px`).toBeInViewport({ ratio: 1 });
  }
  await expect(demo).toHaveAttribute('data-state', 'open');
  await page.evaluate(() => document.fonts.ready);
  const before = await demo.boundingBox();
  const flaws = await findPhoneFlaws(demo);
  expect(heard).toEqual([]);

  await actionOf(demo).focus();
  for (const [hostsOff, result] of [
    [1, /still works/],
    [2, /shop still serves/],
    [0, /Everything works/],
  ] as const) {
    await page.keyboard.press('Enter');
    await expect(switchedOff).toHaveCount(hostsOff);
    await finishMove(demo);
    await expect(textOf(demo)).toContainText(result);
    // The announcer waits until a screen reader has had time for the sentence before.
    await page.clock.fastForward(15_000);
    await expect.poll(() => heard.at(-1)).toBe(await textOf(demo).textContent());
    await expect(actionOf(demo)).toBeFocused();
    expect(await demo.boundingBox()).toEqual(before);
    flaws.push(...(await findPhoneFlaws(demo)));
  }
  await expect(demo.locator(':is([role=status], [role=alert], [aria-live]):visible')).toHaveCount(
    0,
  );
  expect(simulator, 'with Save-Data').toEqual([]);
  expect([...new Set(flaws)]).toEqual([]);
});

test('the live cluster takes over the front page, and the playground continues', async ({
  page,
}) => {
  const { promise: isReleased, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/kubernetes-worker-*.js', (route) => isReleased.then(() => route.continue()));
  await page.clock.install();
  await page.goto('/');
  const demo = page.locator('#live [data-demo]');
  const powerOf = (host: string) => demo.getByRole('switch', { name: `Power of ${host}` });
  await actionOf(demo).click();
  await finishMove(demo);
  await expect(textOf(demo)).toContainText('still works');
  const before = await demo.boundingBox();

  await demo.getByRole('button', { name: 'Delete the pod on worker-1' }).click();
  await expect(demo).toHaveAttribute('data-behind');
  await expect(demo.locator('.q-demo-clock')).toContainText('Starting');
  release();
  await expect(textOf(demo)).toContainText('was replaced', BOOT);
  await expect(demo).toHaveAttribute('data-moves', 'live');
  await expect(powerOf('cp-3')).not.toBeChecked();
  await powerOf('worker-2').press('Space');
  await expect(powerOf('worker-2')).not.toBeChecked();
  await expect(demo.getByRole('img')).toHaveAccessibleName(/worker-2[^.]* off/);
  expect(await demo.boundingBox()).toEqual(before);
  expect(page.workers()).toHaveLength(1);
  await toolOf(demo, 'Pause').click();
  expect(await findViolations(page, '#live')).toEqual([]);

  const link = demo.getByRole('link', { name: /^See why/ });
  await expect(demo).not.toHaveAttribute('data-linking');
  const sent = await page.context().newPage();
  await sent.goto((await link.getAttribute('href'))!);
  await expect(
    sent.getByRole('list', { name: 'Actions to replay' }),
    'someone who is sent the link gets a preview',
  ).toContainText(/cp-3[^]*kubectl delete pod shop-[^]*worker-2/);
  await sent.close();

  // The run can be ready before the terminal's code is, and its output must still show.
  const { promise: isReplayed, resolve: loadScreen } = Promise.withResolvers<void>();
  await page.route('**/screen.*.js', (route) => isReplayed.then(() => route.continue()));
  await link.click();
  // The reader has just watched this run, so it opens without a preview.
  for (const host of ['cp-3', 'worker-2'])
    await expect(page.locator(`[data-target="host/${host}"]`)).toContainText('off', BOOT);
  await expect(page.locator('[data-target="host/cp-2"]')).not.toContainText('off');
  loadScreen();
  await expect(page.locator('.xterm-rows')).toContainText('kubectl delete pod shop-');
  await expect(page.locator('.q-why-panel')).toContainText('shop');
});

test('the front page’s figure starts high, with both buttons above or below it', async ({
  page,
}) => {
  const figure = page.locator('.hero > .stage');
  const read = page.getByRole('link', { name: /^Read the architecture/ });
  const buttons = [read, page.locator('[data-start]')];
  const topOf = async (one: typeof figure) => (await one.boundingBox())!.y;
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/');
  expect(await topOf(figure)).toBeLessThan(220);
  for (const button of buttons) expect(await topOf(button)).toBeLessThan(await topOf(figure));

  await page.setViewportSize({ width: 390, height: 844 });
  expect(await topOf(figure)).toBeLessThan(220);
  expect(await topOf(read)).toBeGreaterThan(await topOf(figure));
  expect(await topOf(read)).toBe(await topOf(buttons[1]!));
  await read.click();
  await expect(page).toHaveURL(/\/start\/$/);

  await page.goto('/learn/');
  const first = page.locator('.q-card a').first();
  await expect(first).toHaveAttribute('href', '/start/');
  await expect(first).toBeInViewport();
});

test('the start button changes to Continue without a layout shift', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/');
  const button = page.locator('[data-start]');
  await expect(button).toHaveText('Start the hands-on course 90 minutes, real commands');
  await expect(button).toHaveAttribute('href', '/essentials/control-plane/');
  const measure = () =>
    Promise.all([button, page.locator('#live')].map((one) => one.boundingBox()));
  const before = await measure();
  await page.evaluate((step) => {
    localStorage.setItem('quorate:progress:1:kubelet', JSON.stringify([step]));
    dispatchEvent(new Event('quorate:progress-changed'));
  }, kubelet.steps[0]!.id);
  await expect(button).toHaveText('Continue kubelet');
  await expect(button).toHaveAttribute('href', '/kubelet/');
  expect(await measure()).toEqual(before);

  await page.goto('/learn/');
  await expect(button).toHaveText('Continue kubelet');

  await page.goto('/essentials/');
  await expect(button).toHaveText(/^Start Essentials/);

  const { parts } = (await (await page.request.get('/course.json')).json()) as Course;
  await page.evaluate(
    (labs) => {
      localStorage.clear();
      for (const { guided, id } of labs)
        localStorage.setItem(`quorate:progress:1:${id}`, JSON.stringify(guided));
    },
    parts[0]!.chapters.flatMap(({ labs }) => labs),
  );
  await page.goto('/');
  await expect(button, 'after Essentials’ chapters').toHaveAttribute(
    'href',
    '/checkpoints/essentials/',
  );
});

test('the essay opens on a figure, follows its parts and marks its links', async ({ page }) => {
  const parts = page.getByRole('navigation', { name: 'On this page' });
  const first = page.locator('#demo-kubelet-restart');
  const map = page.locator('figure.has-diagram').last();
  const components = ['kube-apiserver', 'etcd', 'kube-scheduler', 'kubelet', 'container-runtime'];
  for (const viewport of [
    { width: 390, height: 844 },
    { width: 1366, height: 768 },
  ]) {
    await page.setViewportSize(viewport);
    await page.goto('/start/');
    await expect(first).toBeInViewport({ ratio: 0.85 });
    await expect(page.locator('#starlight__sidebar')).toBeHidden();
    await expect(page.locator('.sl-menu-button')).toBeVisible();
    await map.evaluate((one) => one.scrollIntoView({ behavior: 'instant' }));
    await expect(parts.locator('[aria-current]')).toHaveText('Summary');
    await expect(parts.locator('[aria-current]')).toBeInViewport({ ratio: 0.9 });
    for (const name of components)
      await expect(map.locator(`a[href="/reference/${name}/"]:visible`).first()).toBeInViewport();
    await parts.getByRole('link', { name: 'Services' }).click();
    await expect(parts.locator('[aria-current]')).toHaveText('Services');
  }
  const text = (await page.locator('.sl-markdown-content > p').first().boundingBox())!;
  expect((await first.boundingBox())!.width).toBeGreaterThan(text.width + 200);
  await expect(page.getByRole('link', { name: /^heartbeats ?\(external site\)$/ })).toBeVisible();
  await page.goto('/answers/two-zones/');
  await expect(page.getByRole('link', { name: /surviving member ?\(opens a lab/ })).toBeVisible();
});
