// The web servers that playwright.config.ts starts. All serve the build, because `astro dev`
// drops requests while it optimises dependencies.
import process from 'node:process';
import { freePort } from '../../scripts/test/runner/free-port.mjs';

// Playwright's workers load this file again, and inherit the ports through the environment.
const previewPort = (process.env['QUORATE_TEST_PORT'] ??= String(await freePort()));
const staticPort = (process.env['QUORATE_TEST_STATIC_PORT'] ??= String(await freePort()));
const policyPort = (process.env['QUORATE_TEST_POLICY_PORT'] ??= String(await freePort()));

/** `astro preview`, as `npm start` runs it. Browsers must revalidate every response. */
export const previewServer = {
  command: `"${process.execPath}" scripts/build/astro.mjs preview --port ${previewPort}`,
  url: `http://127.0.0.1:${previewPort}`,
};

/** The server of `quorate serve`, which costs less CPU and lets browsers cache the scripts. */
export const staticServer = {
  command: `"${process.execPath}" tests/browser/serve-dist.ts ${staticPort}`,
  url: `http://127.0.0.1:${staticPort}`,
};

/** Sends the Content Security Policy. Adding it with `page.route` would delay every download. */
export const policyServer = {
  command: `"${process.execPath}" tests/browser/serve-dist.ts ${policyPort} --policy`,
  url: `http://127.0.0.1:${policyPort}`,
};
