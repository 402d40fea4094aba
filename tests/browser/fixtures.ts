// The `test` that every Chromium and Firefox spec imports. It fails on any uncaught exception or
// unhandled rejection, because a lab can look fine to a test's assertions after a component threw.
import { expect, test as base, type BrowserContext } from '@playwright/test';

export { expect };

interface Fixtures {
  /** The errors so far. A test that provokes one removes it with `splice` and asserts on it. */
  pageErrors: string[];
  /**
   * Lets a page start labs in the background, such as the standby for Undo. Without it, the browser
   * reports little memory, because every test that acts would otherwise boot a second cluster.
   */
  hasSpareLabs: boolean;
  /**
   * Lets a lab download its remaining modules and the next chapter. Without it, the browser reports
   * `Save-Data`. Each test has an empty cache, and those files are a quarter of a lab's cost.
   */
  canPrefetch: boolean;
}

export const test = base.extend<Fixtures>({
  hasSpareLabs: [false, { option: true }],
  canPrefetch: [false, { option: true }],
  pageErrors: [
    async ({ browser, canPrefetch, context, hasSpareLabs }, use) => {
      const errors: string[] = [];
      const extraContexts: BrowserContext[] = [];
      const watch = (watched: BrowserContext): void => {
        watched.on('weberror', (event) => {
          const { message, stack } = event.error();
          errors.push(stack?.includes(message) ? stack : message);
        });
      };
      const device = { deviceMemory: hasSpareLabs ? 8 : 2, connection: { saveData: !canPrefetch } };
      const onContext = (extra: BrowserContext): void => {
        extraContexts.push(extra);
        watch(extra);
        void extra.addInitScript(reportDevice, device).catch(() => undefined);
      };
      watch(context);
      await context.addInitScript(reportDevice, device);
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

/** Runs in the page. */
function reportDevice(device: object): void {
  for (const [name, value] of Object.entries(device))
    Object.defineProperty(Navigator.prototype, name, { get: () => value, configurable: true });
}
