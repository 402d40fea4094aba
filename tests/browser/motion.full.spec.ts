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
