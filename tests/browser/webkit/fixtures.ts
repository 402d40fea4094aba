// The `test` that WebKit specs import. Like ../fixtures.ts, it fails on any page error.
import { expect, test as base } from '@playwright/test';
import { startDriver, Window, type Driver } from './web-driver.ts';

export { expect };

export const test = base.extend<{ window: Window }, { driver: Driver }>({
  driver: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright requires a destructuring pattern.
    async ({}, use) => {
      const driver = await startDriver();
      await use(driver);
      driver.stop();
    },
    { scope: 'worker' },
  ],
  window: async ({ baseURL, driver }, use, testInfo) => {
    const window = await Window.open(driver, baseURL ?? '');
    await use(window);
    if (testInfo.status !== 'passed') {
      const body = await window.picture();
      await testInfo.attach('page', { body, contentType: 'image/png' });
    }
    const errors = await window.pageErrors().finally(() => window.close());
    expect(errors, 'uncaught page errors').toEqual([]);
  },
});
