// The `test` that WebKit specs import. Like ../fixtures.ts, it fails on any page error.
import { expect, test as base } from '@playwright/test';
import { openGate, type Gate } from './gate.ts';
import { startDriver, Window, type Driver } from './web-driver.ts';

export { expect };

interface Fixtures {
  /** Whether to draw the diagram's animated dots, which are costly. */
  isAnimated: boolean;
  driver: Driver;
  window: Window;
  gate: Gate;
}

export const test = base.extend<Fixtures>({
  isAnimated: [false, { option: true }],
  driver: async ({ isAnimated }, use) => {
    const driver = await startDriver({ isAnimated });
    await use(driver);
    driver.stop();
  },
  gate: async ({ baseURL }, use) => {
    const gate = await openGate(baseURL ?? '');
    await use(gate);
    gate.close();
  },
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
