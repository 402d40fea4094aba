import type { Locator, Page } from '@playwright/test';

/** The dialog that shows the reader's own input before it's copied or downloaded. */
export function reviewOf(page: Page): Locator {
  return page.getByRole('dialog', { name: /^Review what’s in the/ });
}

export async function answerReview(page: Page, name: string): Promise<void> {
  await reviewOf(page).getByRole('button', { name, exact: true }).click();
}
