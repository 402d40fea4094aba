// Presents with a clicker's two keys, on a projector's screen.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const STEP = '/essentials/control-plane/?present#the-scheduler-picks-a-node';

const caption = (page: Page): Locator => page.locator('.q-present-caption');
const forward = (page: Page): Locator => page.locator('.q-present-foot .primary');
const diagram = (page: Page): Locator => page.locator('.q-present .q-diagram');
const request = (page: Page): Locator => diagram(page).getByText('customer', { exact: true });

/** Text under 18 px, and anything that doesn't fit. */
function findFlaws(): string[] {
  const root = document.querySelector('.q-present')!;
  const small = [...root.querySelectorAll(':not(title, .q-hidden, .q-hidden *)')].filter((one) => {
    const hasText = [...one.childNodes].some((node) => node instanceof Text && node.data.trim());
    const zoom = one instanceof SVGGraphicsElement ? one.getScreenCTM()?.a : 1;
    const size = Number.parseFloat(getComputedStyle(one).fontSize) * (zoom ?? 1);
    return hasText && one.checkVisibility() && size < 17.9;
  });
  const boxes = root.querySelectorAll(
    '.q-present-caption, .q-present-lines, .q-present-stage:has(> :not(.q-lab)), .q-demo, nav',
  );
  const overflowing = [root, ...boxes].filter(
    (one) => one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1,
  );
  return [...small, ...overflowing].map((one) => one.outerHTML.slice(0, 100));
}

async function press(page: Page, key: string, times = 1): Promise<void> {
  for (let count = 0; count < times; count++) {
    await page.keyboard.press(key);
    await expectIdle(page);
  }
}

async function expectIdle(page: Page): Promise<void> {
  await expect(page.locator('.q-present nav')).toHaveAttribute('aria-busy', 'false', {
    timeout: 60_000,
  });
  expect(await page.evaluate(findFlaws)).toEqual([]);
}

/** Resolves to the running command. It's done in the page, so the command can't end in between. */
function pressAgainWhileRunning(): Promise<string> {
  const pressForward = () =>
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      const command = document.querySelector('.q-present-caption .is-running')?.textContent;
      const label = document.querySelector('.q-present-foot .primary')?.textContent;
      if (!command || label !== 'The lab is working') return;
      observer.disconnect();
      pressForward();
      resolve(command);
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
    pressForward();
  });
}

/** Whatever needs the API server says so, and nothing is from a later chapter. */
async function expectOutage(page: Page): Promise<void> {
  const component = (name: string) =>
    diagram(page).locator(`[data-target="component/cp-1/${name}"]`);
  await expect(diagram(page)).toHaveAttribute('data-view', 'architecture');
  await expect(component('kube-apiserver')).toContainText('stopped');
  for (const name of ['kube-scheduler', 'kube-controller-manager'])
    await expect(component(name)).toContainText('no API', { timeout: 60_000 });
  await expect(diagram(page)).not.toContainText(
    /Service|EndpointSlice|iptables|dns|kubelet|kube-proxy/,
  );
}

async function readStorage(page: Page): Promise<string> {
  await page.goto('/llms.txt');
  return page.evaluate(async () =>
    JSON.stringify([
      ...[localStorage, sessionStorage].map((one) => Object.entries(one).toSorted()),
      await indexedDB.databases(),
    ]),
  );
}

test('two keys present a step, and the presenter’s storage stays as it was', async ({ page }) => {
  await page.goto(STEP.replace('?present', ''));
  await page.getByRole('radio', { name: 'A random node runs it' }).check();
  const link = page.getByRole('link', { name: 'Present', exact: true });
  await link.dispatchEvent('pointerdown');
  expect(await link.evaluate((one: HTMLAnchorElement) => one.href)).toContain(STEP);
  const before = await readStorage(page);
  expect(before).toContain('quorate:');

  await page.goto(STEP);
  await expect(caption(page)).toContainText('The scheduler picks a node', { timeout: 60_000 });
  await press(page, 'PageDown');
  await expect(caption(page).locator('b')).toHaveText(['A', 'B', 'C']);
  await expect(forward(page)).toHaveText('Find out');
  await press(page, 'PageDown');
  await expect(caption(page).getByRole('heading')).toHaveText('Stop the scheduler.');
  await press(page, 'PageDown', 2);
  await expect(caption(page).locator('mark', { hasText: 'Pending' })).toBeVisible();
  await page.getByRole('button', { name: 'Why?' }).click();
  await page.locator('.q-why-commands > summary').click();
  const names = page.locator('.q-why-details code > span');
  await expect(names.filter({ hasText: /\w-\w/ }).first()).toBeAttached();
  const isBroken = (all: Element[]) => all.some((one) => one.getClientRects().length > 1);
  expect(await names.evaluateAll(isBroken)).toBe(false);
  await page.locator('.q-why-close').click();
  await expect(caption(page)).toContainText(/test +0\/1 +Pending/);
  await press(page, 'PageUp', 2);
  await press(page, 'PageDown');
  await expect(caption(page)).toContainText('pod/test created');

  await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  await expect(page.locator('.q-screen textarea')).toBeFocused();
  await expect(page.locator('.q-present [data-target="host/worker-2"]')).toBeInViewport({
    ratio: 1,
  });
  await page.keyboard.type('echo b. c');
  await expect(page.locator('.q-screen:not([hidden])')).toContainText('echo b. c');
  await press(page, 'ArrowRight');
  await expect(forward(page)).toHaveText('Run kubectl get pods -o wide');
  await press(page, 'PageDown', 2);
  await expect(caption(page).locator('.is-right')).toContainText('It’s stored and sits idle');
  let shown = '';
  while ((await forward(page).textContent()) !== 'Next step') {
    await press(page, 'PageDown');
    shown += await caption(page).innerText();
  }
  expect(shown).toMatch(
    /The scheduler assigns[^]*without asking[^]*its job ends[^]*the scheduler’s reason/,
  );
  const exit = await page.getByRole('link', { name: 'Exit' }).getAttribute('href');
  expect(exit).toContain(STEP.replace('?present', ''));
  expect(await readStorage(page)).toBe(before);
});

sampled(test)(
  'the room sees a command run, and a picture that agrees with the text',
  async ({ page }) => {
    await page.goto('/essentials/control-plane/?present#the-api-server-handles-every-api-request');
    await expect(forward(page)).toContainText('kubectl run hello', { timeout: 60_000 });
    await press(page, 'PageDown', 4);
    await expect(caption(page).locator('.is-point')).toContainText('checks every change');
    await expect(page.locator('.q-api-dock')).toBeVisible();
    await press(page, 'PageDown');
    await expect(caption(page)).toContainText('none of the guest’s allows deleting pods');
    await expect(page.locator('.q-api-dock')).toBeHidden();

    await page.evaluate(() => (location.hash = 'when-the-control-plane-goes-down'));
    await expect(forward(page)).toHaveText('Ask the room');
    await press(page, 'PageDown', 2);
    await expect(caption(page)).toContainText('✓ Stop kube-apiserver on cp-1');
    await expect(diagram(page)).not.toContainText('shutting down');
    await expectOutage(page);
    expect(await page.evaluate(pressAgainWhileRunning)).toContain('$ kubectl get pods');
    await expectIdle(page);
    await expect(caption(page).locator('.is-error')).toContainText('EOF');
    await expectOutage(page);
    await expect(request(page)).toHaveCount(0);

    await press(page, 'PageDown');
    await expect(caption(page)).toContainText('Hello from shop-');
    await press(page, 'PageDown');
    await expect(caption(page)).toContainText('is right');
    await expectOutage(page);
    await expect(request(page)).toHaveCount(1);
    await expect(forward(page)).toHaveText('Start kube-apiserver on cp-1');
    await press(page, 'PageDown');
    await expect(diagram(page)).not.toContainText(/no API|stopped/, { timeout: 60_000 });
    await expect(request(page)).toHaveCount(0);

    let shown = '';
    while ((await forward(page).textContent()) !== 'Next step') {
      await press(page, 'PageDown');
      shown += await caption(page).innerText();
      await expectOutage(page);
      await expect(request(page)).toHaveCount(1);
    }
    expect(shown).toMatch(/^While the API server is down[^]*can’t work without[^]*still urgent/);
    await expect(diagram(page).locator('[data-target="host/worker-2"]')).toBeInViewport({
      ratio: 1,
    });
    await press(page, 'PageDown');
    await expect(page.locator('[data-looking-back]')).toHaveCount(0);
    await press(page, 'PageUp');
    await expectOutage(page);
  },
);

sampled(test)(
  'output takes the room that it needs, and a chapter says when it ends',
  async ({ page }) => {
    await page.goto('/stacked/?present');
    await expect(forward(page)).toHaveText('Start', { timeout: 60_000 });
    await expect(caption(page).getByRole('heading')).toHaveText('HA with stacked etcd');
    await press(page, 'PageDown');
    await expect(forward(page)).toContainText('kubectl get nodes');
    await press(page, 'PageDown');
    await expect(caption(page).getByText('worker-2')).toBeVisible();
    await expect(diagram(page)).toBeVisible();
    await press(page, 'PageDown');
    await expect(caption(page).getByText('kube-scheduler-cp-3')).toBeVisible();
    await page.setViewportSize({ width: 1280, height: 550 });
    await expect(forward(page)).toHaveText('More');
    await press(page, 'PageDown');
    await expect(caption(page).locator('.is-heading')).toBeVisible();
    expect(await caption(page).locator('.is-row:visible').count()).toBeGreaterThan(2);

    await page.evaluate(() => (location.hash = 'summary'));
    await expect(caption(page).getByRole('heading')).toHaveText('Summary');
    await expect(caption(page)).not.toContainText('Further reading');
    while ((await forward(page).count()) > 0) await press(page, 'PageDown');
    await expect(caption(page).getByRole('heading')).toHaveText('The end');
  },
);

test('a quick answer runs its demo, and an embed ignores ?present', async ({ page }) => {
  await page.goto('/answers/dead-node/');
  const before = await readStorage(page);
  await page.goto('/answers/dead-node/?present');
  await expect(caption(page)).toContainText('minutes');
  while ((await forward(page).textContent()) === 'More') await press(page, 'PageDown');
  await press(page, 'PageDown');
  await expect(page.getByRole('switch')).toHaveAttribute('aria-checked', 'false');
  expect(await page.locator('[data-demo][data-done]').count(), 'it waits for the goal').toBe(1);
  await page.keyboard.press('Tab');
  await page.getByRole('slider').press('ArrowLeft');
  await expect(page.getByText('Looking back')).toBeVisible();
  await expectIdle(page);
  await press(page, 'PageUp');
  await expect(page.getByRole('switch')).toHaveAttribute('aria-checked', 'true');
  await expect(page.getByText('Looking back')).toBeHidden();
  expect(await readStorage(page)).toBe(before);

  await page.goto('/answers/dead-node/?present&embed=chapter');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(page.locator('.q-present, [data-present-link]:visible')).toHaveCount(0);
});

sampled(test)(
  'a clicker reaches a demo’s last action, below its text, and survives a reload',
  async ({ page }) => {
    const demo = page.locator('.q-present [data-demo=controllers-off]');
    await page.goto('/start/?present#controllers-replace-whats-missing');
    await expect(caption(page)).toContainText('Instead of creating pods yourself');
    await expect(demo).toBeInViewport({ ratio: 1 });
    while ((await forward(page).textContent()) === 'More') await press(page, 'Space');
    await forward(page).click();
    await expectIdle(page);
    await press(page, 'Space');
    await expect(demo, 'Space doesn’t also click the focused button').toHaveAttribute('data-done');
    await expect(forward(page)).toHaveText('Next');
    await press(page, 'ArrowDown');
    await expect(caption(page)).toContainText('While the controller manager is stopped');

    await page.reload();
    await expect(caption(page)).toContainText('While the controller manager is stopped', {
      timeout: 60_000,
    });
    await expect(demo).toHaveAttribute('data-done');
    const text = await caption(page).innerText();
    await press(page, '.');
    await expect(page.locator('html')).toHaveAttribute('data-blank');
    await press(page, 'PageDown');
    await expect(page.locator('html')).not.toHaveAttribute('data-blank');
    expect(await caption(page).innerText()).toBe(text);
    while ((await forward(page).textContent()) === 'More') await press(page, 'ArrowRight');
    await expect(forward(page)).toHaveText('Start the controller manager');
    await press(page, 'ArrowRight');
    await expect(demo).toContainText('The Deployment has 2 pods again');
    await page.keyboard.press('Escape');
    await expect(page).toHaveURL('/start/#controllers-replace-whats-missing');
  },
);

sampled(test)(
  'in a chapter, a figure takes the lab’s place, and the keys press its button',
  async ({ page }) => {
    const demo = page.locator('.q-present [data-demo]');
    const lab = page.locator('.q-present .q-lab');
    await page.goto('/external/?present#compare-stacked-and-external-etcd');
    await expect(caption(page)).toContainText('runs the same failures', { timeout: 60_000 });
    await expect(page.locator('.q-present .primary:visible')).toHaveCount(1);
    await expect(demo).toBeInViewport({ ratio: 1 });
    await expect(lab).toBeHidden();
    while ((await forward(page).textContent()) === 'More') await press(page, 'PageDown');
    await expect(forward(page)).toHaveText('Stop one etcd member');
    await press(page, 'PageDown');
    await expect(demo).toHaveAttribute('data-done');
    await expect(forward(page)).toHaveText('Stop a second member');
    await press(page, 'PageUp');
    await expect(demo).toHaveAttribute('data-moves', '0');

    while (await demo.isVisible()) await press(page, 'PageUp');
    await expect(lab).toBeVisible();
  },
);

sampled(test)(
  'a clicker gets out of a terminal, and a chapter survives a reload',
  async ({ page }) => {
    const openTerminal = async (): Promise<void> => {
      await page.getByRole('button', { name: 'Terminal', exact: true }).click();
      await expect(page.locator('.q-screen:not([hidden]) textarea')).toBeFocused();
      await expect(page.locator('.q-screen:not([hidden])')).toContainText('root@workstation');
    };
    await page.goto(STEP);
    await expect(forward(page)).toHaveText('Ask the room', { timeout: 60_000 });
    await openTerminal();
    await press(page, 'ArrowRight');
    await expect(forward(page)).toHaveText('Find out');
    await press(page, 'Space', 2);
    await page.reload();
    await expect(caption(page)).toContainText('pod/test created', { timeout: 60_000 });
    await expectIdle(page);
    await diagram(page).locator('[data-target="component/cp-1/kube-scheduler"]').click();
    await press(page, 'ArrowRight');
    await expect(caption(page)).toContainText(/test +0\/1 +Pending/);
  },
);

sampled(test)(
  'Escape closes one thing at a time, and a playground keeps its cluster',
  async ({ page }) => {
    const terminal = page.locator('.q-screen:not([hidden])');
    const pod = diagram(page).locator('[data-target$="/kept"]');
    await page.goto('/playground/?present');
    await expect(diagram(page)).toBeVisible({ timeout: 60_000 });
    await page.getByRole('button', { name: 'Terminal', exact: true }).click();
    await expect(terminal).toContainText('root@workstation', { timeout: 60_000 });
    await page.keyboard.type('kubectl run kept --image=nginx\n');
    await pod.click({ timeout: 60_000 });
    await expect(page.locator('.q-inspector')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.locator('.q-inspector')).toBeHidden();
    await expect(terminal).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(terminal).toBeHidden();
    await page.keyboard.press('Escape');
    await expect(page).not.toHaveURL(/present/);
    await page.goBack();
    await page.reload();
    await expect(pod).toBeVisible({ timeout: 60_000 });
  },
);

test('a change of cluster stays in full screen, in both directions', async ({ page }) => {
  const host = (name: string) => diagram(page).locator(`[data-target="host/${name}"]`);
  const title = caption(page).getByRole('heading').first();
  await page.goto('/essentials/high-availability/?present#api-servers-share-the-load');
  await expect(host('cp-3')).toBeVisible({ timeout: 60_000 });
  await expectIdle(page);
  const introduction = await caption(page).innerText();
  await page.getByRole('button', { name: 'Full screen' }).click();
  await page.waitForFunction(() => document.fullscreenElement);

  await page.keyboard.press('PageUp');
  await expect(title).toContainText('High availability: stacked or external etcd');
  // The title screen has no diagram.
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(host('cp-1')).toBeVisible({ timeout: 60_000 });
  await expect(host('cp-3')).toHaveCount(0);
  expect(await page.evaluate(() => document.fullscreenElement !== null)).toBe(true);

  while (!(await forward(page).innerText()).includes('Next step')) await press(page, 'PageDown');
  await page.keyboard.press('PageDown');
  await expect(host('cp-3')).toBeVisible({ timeout: 60_000 });
  await expect(caption(page)).toHaveText(introduction, { useInnerText: true });
  await expect(page).toHaveURL(/\?present=?#api-servers-share-the-load$/);
  expect(await page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
});
