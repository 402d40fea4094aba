// The other tests ask for reduced motion, because the diagram's animated dots are costly to draw.
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test.use({
  contextOptions: { reducedMotion: 'no-preference' },
  launchOptions: [
    ({ launchOptions }, use) =>
      use({ ...launchOptions, firefoxUserPrefs: { 'ui.prefersReducedMotion': 0 } }),
    { scope: 'worker' },
  ],
});

test(
  'makes no third-party requests and logs no errors while it animates',
  { tag: sampled(['@firefox']) },
  async ({ page, baseURL }) => {
    const foreignRequests: string[] = [];
    const errors: string[] = [];
    page.on('request', (request) => {
      const url = new URL(request.url());
      const isInside = ['data:', 'blob:'].includes(url.protocol) || url.origin === baseURL;
      if (!isInside) foreignRequests.push(request.url());
    });
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(message.text());
    });
    const lab = new LabPage(page);
    await lab.open();
    await lab.solve();
    await lab.expectDone(1);
    await expect(lab.picture.locator('.q-msg[style]').first()).toBeAttached();
    expect(foreignRequests).toEqual([]);
    expect(errors).toEqual([]);
  },
);

const DOT = '.q-dots > .q-dot';
const PLAYGROUND = '/playground/?topology=stacked-1-2';

test('a command travels to where it fails, and stops for a look back', async ({ page }) => {
  const lab = new LabPage(page);
  const dots = lab.stage.locator(DOT);
  await lab.open(PLAYGROUND);
  await lab.terminal('workstation').focus();
  await lab.type('kubectl delete pod missing');
  // `expect` polls too rarely for something that's there for only a second.
  await lab.stage.locator('.q-crosses > .q-cross').waitFor({ state: 'attached' });
  await expect(dots).toHaveCount(0);

  await lab.type('kubectl create configmap next');
  await dots.first().waitFor({ state: 'attached' });
  await lab.handle.press('Home');
  await expect(lab.stage.locator('.q-dots')).toHaveCount(0);
  await lab.handle.press('End');
  await expect(lab.stage.locator('.q-dots')).toBeAttached();
  expect(await dots.count()).toBe(0);

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(lab.stage.locator('.q-dots')).toHaveCount(0);
});

sampled(test)('on a phone, a command travels when the diagram is opened', async ({ page }) => {
  const lab = new LabPage(page);
  const dots = lab.stage.locator(DOT);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${PLAYGROUND}&embed=lab`);
  await lab.show('Terminal');
  await lab.expectPrompt();
  await lab.terminal('workstation').focus();
  await lab.run('kubectl get nodes');
  expect(await dots.count()).toBe(0);
  await lab.show('Diagram');
  await dots.first().waitFor({ state: 'attached' });
});
