import { defineConfig, type Project } from '@playwright/test';
import { chromiumArgs, findChromium } from './scripts/test/browsers/chromium.mjs';
import { findFirefox, firefoxEnv } from './scripts/test/browsers/firefox.mjs';
import { QUICK } from './tests/browser/quick-set.ts';
import { policyServer, previewServer, staticServer } from './tests/browser/servers.ts';

const webkitTests = '**/webkit/*.spec.ts';
const paths = { chromium: findChromium(), firefox: findFirefox() };

/** A test's page lives for seconds, so optimizing any but its hottest code never pays off. */
const patientJit =
  '--js-flags=--invocation-count-for-maglev=3000 --invocation-count-for-turbofan=30000';

const chromium: Project = {
  testIgnore: webkitTests,
  use: {
    browserName: 'chromium',
    baseURL: staticServer.url,
    viewport: { width: 1400, height: 900 },
    // Animated dots cost a third of a core per open lab. motion.full.spec.ts tests them.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: {
      ...(paths.chromium && { executablePath: paths.chromium }),
      args: [...chromiumArgs, patientJit],
    },
  },
};

export default defineConfig({
  testDir: 'tests/browser',
  outputDir: 'test-results',
  // The Node tests run at the same time, and use the cores while these wait.
  workers: 2,
  fullyParallel: true,
  forbidOnly: true,
  // Patient, for machines with much else to do: a test that passes does not wait.
  timeout: 120_000,
  expect: { timeout: 20_000 },
  // Without a limit of its own, a click on a disabled button takes all of a slow test's time.
  use: { baseURL: previewServer.url, screenshot: 'only-on-failure', actionTimeout: 120_000 },
  webServer: [previewServer, staticServer, policyServer],
  // The slowest first, so that all workers have something to do until the end.
  projects: [
    // Safari's engine, over WebDriver: its tests start it themselves.
    {
      name: 'webkit',
      testMatch: webkitTests,
      // It draws by software, and a key takes as long as in Firefox.
      timeout: 300_000,
      expect: { timeout: 30_000 },
    },
    // A second engine, for what a second engine may do otherwise: the same trace, and the keyboard.
    {
      name: 'firefox',
      testIgnore: webkitTests,
      grep: /@firefox/,
      // Every worker would start its own Firefox, which costs as much as a test.
      workers: 1,
      // Under WebDriver BiDi a key takes several times as long as in Chromium.
      timeout: 240_000,
      use: {
        browserName: 'firefox',
        channel: 'moz-firefox',
        viewport: { width: 1400, height: 900 },
        launchOptions: {
          ...(paths.firefox && { executablePath: paths.firefox }),
          env: firefoxEnv(),
          // Playwright can't emulate reduced motion over BiDi.
          firefoxUserPrefs: { 'ui.prefersReducedMotion': 1 },
        },
      },
    },
    { ...chromium, name: 'chromium', grepInvert: QUICK },
    { ...chromium, name: 'quick', grep: QUICK },
  ],
});
