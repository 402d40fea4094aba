// The content policy that dist/nginx.conf sends: a lab, the search and the themes work under it.
import { enforcePolicy } from './content-policy.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test('nothing that a page needs is against its content policy', async ({ page }) => {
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
  // The search may still load a part of its index, and its answer then finds no page.
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});
