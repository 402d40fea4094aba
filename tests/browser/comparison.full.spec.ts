// The comparison of stacked and external etcd. On a phone, the chapter's own lab stays closed.
import type { Locator, Page } from '@playwright/test';
import { actionOf, chooseFromMenu, findPhoneFlaws, finishMove } from './demo-page.ts';
import { LAPTOP, PHONE, SHORT_PHONES, textOf } from './demo-page.ts';
import { expect, test } from './fixtures.ts';

const outagesOf = (figure: Locator): Locator => figure.locator('.q-demo-live .q-demo-outages dd');

async function open(page: Page, viewport = PHONE): Promise<Locator> {
  await page.setViewportSize(viewport);
  await page.clock.install();
  await page.goto('/external/#side-by-side');
  const figure = page.locator('#demo-same-failures');
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute('data-state', 'open');
  return figure;
}

test('the comparison shows how long each topology’s requests failed', async ({ page }) => {
  const figure = await open(page);
  await expect(outagesOf(figure)).toHaveText(['no errors', 'no errors']);

  await actionOf(figure).click();
  await finishMove(figure);
  await expect(textOf(figure)).toContainText('The stacked cluster has lost an API server too');
  await expect(outagesOf(figure)).toHaveText([/^errors for 1\d s$/, 'no errors']);
  await expect(figure.getByRole('img').last()).toHaveAccessibleName(/stopped.*kubectl works/);

  await actionOf(figure).click();
  await finishMove(figure);
  await expect(textOf(figure)).toContainText('Both APIs are down');
  await expect(outagesOf(figure)).toHaveText(['still failing', 'still failing']);
  const times = figure.locator('[data-part=times]');
  await expect(times).toContainText('Stop a second member');
  await expect(times, 'a control’s id isn’t in the picture').not.toContainText('member-2');
  expect(await findPhoneFlaws(figure)).toEqual([]);
});

test('the menu goes straight to any failure, and the button goes on from there', async ({
  page,
}) => {
  const figure = await open(page, SHORT_PHONES.at(-1));
  await chooseFromMenu(figure, 'Switch off a second node');
  await finishMove(figure);
  await expect(textOf(figure)).toContainText('Only the external cluster’s API survives');
  await expect(actionOf(figure)).toHaveText('Restore the power');

  await chooseFromMenu(figure, 'Stop a server, with 10 s checks');
  await finishMove(figure);
  await expect(outagesOf(figure)).toHaveText([/^errors for [23]\d s$/, /^errors for [23]\d s$/]);

  await figure.getByLabel('More').click();
  for (const viewport of [...SHORT_PHONES, LAPTOP]) {
    await page.setViewportSize(viewport);
    const menu = await figure.locator('.q-demo-foot').boundingBox();
    const { y } = (await figure.boundingBox())!;
    expect(menu!.y, 'the menu stays within the figure').toBeGreaterThanOrEqual(y);
  }
});
