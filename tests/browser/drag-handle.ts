import type { Locator } from '@playwright/test';

/** Drags the strips' handle to a share of their width, from 0 to 1. */
export async function dragHandle(slider: Locator, share: number): Promise<void> {
  const { mouse } = slider.page();
  await slider.evaluate((one) => one.scrollIntoView({ block: 'center', behavior: 'instant' }));
  await slider.locator('.q-strip-handle').hover();
  await mouse.down();
  const { x, y, width } = (await slider.boundingBox())!;
  await mouse.move(x + share * width, y + 8, { steps: 4 });
  await mouse.up();
}
