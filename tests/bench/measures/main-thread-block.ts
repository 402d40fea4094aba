import { openLab, withChromium } from './lab-in-chromium.ts';
import { longestTask, startTracing } from './longest-task.ts';

/** Uses Chromium's trace to find the longest main-thread task after the lab starts opening. */
export function mainThreadBlock(): Promise<number> {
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
