import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test('a link to a step opens a separate lab at that step, and keeps the reader’s own lab', async ({
  page,
}) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl put mine kept');

  await lab.expectProgress('Preparing the lab', () => page.goto('/quorum/#step-two-down'));
  await expect(page.locator('#step-one-down li.is-done')).toHaveCount(2, { timeout: 20_000 });
  await lab.solve();
  await lab.expectDone(4);

  await lab.lab.getByRole('link', { name: 'Back to my lab' }).click();
  await expect(page).toHaveURL(/\/quorum\/(#(?!step-)[\w-]+)?$/);
  // The chapter resumes after the passed step, on a page without the lab.
  await expect(page.getByRole('heading', { name: 'Quorum and split brain' })).toBeVisible();
  await lab.turn('Back');
  await lab.expectPrompt();
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl get mine');
  await expect(lab.screen).toContainText('kept');
  await expect(lab.progress).toHaveAccessibleName(/^[0-3] of/);
});
