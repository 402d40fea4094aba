// Breaking a stacked cluster through the inspector, on a laptop and on a phone.
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const address = '/stacked/';

test('the inspector is accessible, and injects faults', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.showEverything();
  await lab.open(address);

  // pages.full.spec.ts checks the lab with the inspector closed, and sheet.full.spec.ts on a phone.
  await test.step('passes axe with the inspector open', async () => {
    await expect(lab.picture).toContainText('3 of 3 API servers');
    await lab.pause();
    await lab.machine('cp-1').press('Enter');
    await lab.expectInspectorClearOf(lab.stage, lab.terminalPanel);
    expect(await findViolations(page, '#lab')).toEqual([]);
    await lab.inspector.getByRole('tab', { name: 'All actions' }).click();
    await expect(lab.inspector.getByRole('button', { name: 'Power off' })).toHaveCount(1);
    expect(await findViolations(page, '#lab .q-inspector')).toEqual([]);
    await lab.lab.getByRole('button', { name: 'Close inspector' }).click();
    await lab.lab.getByRole('button', { name: 'Resume' }).click();
  });

  await test.step('partitions and reconnects two hosts with no line between them', async () => {
    const worker = lab.machine('worker-1');
    await lab.perform(worker, 'Partition from worker-2');
    await worker.press('Enter');
    await expect(lab.inspector).toContainText('partitioned from worker-2');
    await lab.inspector.getByRole('button', { name: 'Reconnect to worker-2' }).click();
    await worker.press('Enter');
    await expect(lab.inspector).not.toContainText('partitioned');
    await lab.lab.getByRole('button', { name: 'Close inspector' }).click();
  });

  await test.step('stops a static pod by keyboard, and the load balancer notices', async () => {
    const member = lab.shape('component/cp-2/etcd');
    await expect(lab.picture).toContainText('3 of 3 API servers');
    await lab.setSpeed(10);

    await member.press('Enter');
    await lab.tabTo(lab.inspector.getByRole('button', { name: 'Stop etcd' }));
    await page.keyboard.press('Enter');
    await expect(member).toBeFocused();
    await expect(member).toHaveAccessibleName(/stopped/, { timeout: 15_000 });
    await expect(lab.picture).toContainText('2 of 3 API servers', { timeout: 15_000 });
  });
});

sampled(test)('fits a phone, with a terminal for each machine', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const lab = new LabPage(page);
  await lab.showEverything();
  await page.goto(address);
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await lab.show('Diagram');
  await expect(lab.machine('cp-3')).toBeVisible();
  await lab.shape('component/cp-3/kube-controller-manager').click();
  await expect(lab.inspector).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  const lowest = lab.shape('component/worker-2/kubelet');
  await lowest.click();
  await lab.expectInspectorClearOf(lowest);
  await page.keyboard.press('Escape');

  await lab.show('Terminal');
  await lab.openTerminal('worker-2');
  await expect(lab.lab.getByRole('tab', { name: 'worker-2' })).toBeInViewport({ ratio: 1 });
  await lab.expectPrompt('worker-2');
  const fits = await page.evaluate(
    () => document.documentElement.scrollWidth <= document.documentElement.clientWidth,
  );
  expect(fits).toBe(true);
});
