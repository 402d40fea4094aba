import { openLab, withChromium } from './measures/lab-in-chromium.ts';
import { longestTask, startTracing } from './measures/longest-task.ts';

export const name = 'longest block of the main thread, while a lab opens and for ten seconds after';
export const unit = 'ms';
export const limit = 50;

/** Uses Chromium's trace to find the longest main-thread task after the lab starts opening. */
export function measure(): Promise<number> {
  return withChromium(async (place) => {
    const { browser } = place;
    const first = await openLab(place, 'quorum');
    await first.close();
    await startTracing(browser);
    const page = await openLab(place, 'quorum');
    await page.locator('.xterm-screen').first().click();
    await page.keyboard.type('etcdctl endpoint status --cluster -w table\n', { delay: 20 });
    await page.waitForTimeout(10_000);
    return longestTask(browser, page, 'lab-opens');
  });
}
