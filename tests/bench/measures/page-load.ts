// What a text page costs a phone as it loads.
import { execFile } from 'node:child_process';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import {
  chromiumArgs,
  findChromium,
  howToInstall,
} from '../../../scripts/test/browsers/chromium.mjs';
import { newWindow, withCompressedSite, type BrowserSite } from './lab-in-chromium.ts';

/** npm fetches it on first use. As a dependency, it would add 185 MB to every install. */
const LIGHTHOUSE = 'lighthouse@12.8.2';
const LIGHTHOUSE_TIMEOUT_MS = 600_000;
const REPORT_BYTES_MAX = 50_000_000;
/** As in Lighthouse's phone settings. */
const PHONE = { viewport: { width: 412, height: 823 }, deviceScaleFactor: 1.75, isMobile: true };
const CPU_SLOWDOWN = 4;

interface Report {
  readonly categories: { readonly performance: { readonly score: number } };
  readonly audits: { readonly 'total-blocking-time': { readonly numericValue: number } };
}

/** One run of Lighthouse, whose default settings are a phone's. */
export async function runLighthouse(
  checkout: string,
  path: string,
): Promise<{ score: number; blocking: number }> {
  const chromium = findChromium();
  if (chromium === undefined) throw new Error(howToInstall);
  const { stdout } = await withCompressedSite(checkout, (origin) => {
    const args = [
      origin + path,
      '--only-categories=performance',
      '--output=json',
      '--quiet',
      '--disable-full-page-screenshot',
      '--no-enable-error-reporting',
      `--chrome-flags=--headless ${chromiumArgs.join(' ')}`,
    ];
    return promisify(execFile)('npx', ['--yes', '--prefer-offline', LIGHTHOUSE, ...args], {
      cwd: tmpdir(),
      env: { ...process.env, CHROME_PATH: chromium },
      maxBuffer: REPORT_BYTES_MAX,
      timeout: LIGHTHOUSE_TIMEOUT_MS,
    });
  });
  const { audits, categories } = JSON.parse(stdout) as Report;
  return {
    score: Math.round(categories.performance.score * 100),
    // Zero has no ratio, and the runner takes it for a broken meter.
    blocking: Math.max(1, Math.round(audits['total-blocking-time'].numericValue)),
  };
}

/** How long the main thread is busy, from navigation until the downloads have stopped. */
export async function loadTime(place: BrowserSite, path: string): Promise<number> {
  const page = await newWindow(place, PHONE);
  try {
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
    await session.send('Performance.enable');
    const response = await page.goto(place.origin + path, { waitUntil: 'networkidle' });
    if (!response?.ok()) throw new Error(`${path} answered with HTTP ${response?.status()}`);
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration')!.value * 1_000;
  } finally {
    await page.close();
  }
}
