import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test('a cluster built with kubeadm survives a reload, and Start over empties it', async ({
  page,
}) => {
  const lab = new LabPage(page);
  const first = lab.machine('cp-1');
  await lab.showEverything();
  await lab.open('/build-stacked/');
  await expect(first).toHaveAccessibleName(/empty host/);
  await lab.setSpeed(10);

  for (const done of [1, 2, 3, 4]) {
    await lab.solve();
    await lab.expectDone(done, 60_000);
    await lab.continueToNextStep();
  }
  await expect(first).toHaveAccessibleName(/control plane, Ready/);

  await page.reload();
  await lab.expectPrompt();
  // The prompt and the diagram also appear while the replay is still running.
  await expect(lab.lab.getByText('Restoring your lab')).toHaveCount(0, { timeout: 60_000 });
  await expect(first).toHaveAccessibleName(/control plane, Ready/, { timeout: 60_000 });

  await lab.openMore();
  await lab.lab.getByRole('button', { name: 'Start over' }).click();
  await lab.lab.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  await expect(first).toHaveAccessibleName(/empty host/);
});
