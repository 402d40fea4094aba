// Labs, search and themes must work under the Content Security Policy in dist/nginx.conf.
import { enforcePolicy } from './content-policy.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test('the Content Security Policy blocks nothing that a page needs', async ({ page }) => {
  const errors = await enforcePolicy(page);
  const lab = new LabPage(page);
  await lab.open();
  await lab.solve();
  await lab.expectDone(1);
  await page.getByRole('combobox', { name: 'Select theme' }).first().selectOption('dark');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByPlaceholder('Search').fill('quorum');
  await expect(
    page
      .getByRole('dialog')
      .getByRole('link', { name: /Quorum/ })
      .first(),
  ).toBeVisible();
  expect(errors).toEqual([]);
  // Search may still be fetching its index, and that response would arrive after the page closes.
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});
