// The `test` that every Chromium and Firefox spec imports. It fails on any uncaught exception or
// unhandled rejection, because a lab can look fine to a test's assertions after a component threw.
import { expect, test as base, type BrowserContext } from '@playwright/test';

export { expect };

interface Fixtures {
  /** The errors so far. A test that provokes one removes it with `splice` and asserts on it. */
  pageErrors: string[];
}

export const test = base.extend<Fixtures>({
  pageErrors: [
    async ({ browser, context }, use) => {
      const errors: string[] = [];
      const extraContexts: BrowserContext[] = [];
      const watch = (watched: BrowserContext): void => {
        watched.on('weberror', (event) => {
          const { message, stack } = event.error();
          errors.push(stack?.includes(message) ? stack : message);
        });
      };
      const onContext = (extra: BrowserContext): void => {
        extraContexts.push(extra);
        watch(extra);
      };
      watch(context);
      browser.on('context', onContext);
      await use(errors);
      browser.off('context', onContext);
      // Playwright leaves these open, and their labs would keep running during later tests.
      await Promise.all(extraContexts.map((extra) => extra.close()));
      expect(errors, 'uncaught page errors').toEqual([]);
    },
    { auto: true },
  ],
});
