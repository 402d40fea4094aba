import type { Page } from '@playwright/test';

/** A scan would miss the blocks that a text page skips: see src/styles/offscreen.css. */
export async function layOutWholePage(page: Page): Promise<void> {
  await page.evaluate(() => delete document.documentElement.dataset['skipsOffscreen']);
}
