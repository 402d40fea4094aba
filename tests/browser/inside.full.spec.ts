// The Inside tab: reaching it, stepping through a story, and its figures on the reference pages.
import type { Locator } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const sentenceOf = (lab: LabPage): Locator => lab.stage.locator('.q-sentence');
const button = ({ lab }: LabPage, name: string): Locator =>
  lab.getByRole('button', { name, exact: true });

test('a trace goes into each component and out again, down to the container', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.showEverything();
  await lab.open('/wish/');
  await page.getByRole('button', { name: /^kubectl create deployment shop/ }).click();
  await page.keyboard.press('Enter');
  const hop = lab.lab.getByRole('region', { name: 'Trace' }).getByRole('status');
  await expect(hop).toContainText(/[2-8] of 8/);
  for (let at = 8; at > 1; at--) await button(lab, 'Previous hop').press('Enter');
  const visits = new Map([
    [2, 'etcd'],
    [3, 'the controllers'],
    [5, 'the scheduler'],
    [7, 'the kubelet'],
  ]);
  for (let at = 2; at <= 7; at++) {
    await button(lab, 'Next hop').click();
    if (!visits.has(at)) continue;
    await button(lab, 'Look inside').click();
    const view = lab.stage.getByRole('region', { name: `Inside ${visits.get(at)}` });
    await expect(view).toContainText('After kubectl create deployment shop');
    const conclusion = await sentenceOf(lab).innerText();
    if (at === 3) expect(conclusion).toContain('to create a ReplicaSet');
    await button(lab, 'Previous moment').click();
    await expect(sentenceOf(lab)).not.toHaveText(conclusion);
    await button(lab, 'Previous moment').press('ArrowRight');
    await expect(sentenceOf(lab)).toHaveText(conclusion);
    expect(await findViolations(page, '.q-inside')).toEqual([]);
    await button(lab, 'Back out').click();
    await expect(lab.machine('cp-1')).toBeVisible();
    await expect(hop).toContainText(`${at} of 8`);
  }

  await button(lab, 'Close trace').click();
  await lab.shape('component/cp-1/kube-scheduler').press('Enter');
  await button(lab, 'Look inside').press('Enter');
  await expect(lab.lab.getByRole('tab', { name: 'Inside' })).toBeFocused();
  await expect(lab.stage.getByRole('row', { name: /^cp-1/ })).toContainText(
    'rejected control-plane',
  );
  await lab.stage.getByRole('radio', { name: 'Scheduler' }).press('ArrowRight');
  await expect(sentenceOf(lab)).toContainText('The container started');
});

sampled(test)(
  'etcd’s view opens after the write, survives an undo, and fits a phone',
  async ({ page }) => {
    const lab = new LabPage(page);
    const openTab = (): Promise<void> => lab.lab.getByRole('tab', { name: 'Inside' }).click();
    await lab.open('/playground/?topology=etcd-5');
    await lab.terminal('workstation').focus();
    await lab.run('etcdctl put color blue');
    await lab.run('etcdctl put color red');
    await openTab();
    await expect(lab.stage.getByRole('cell', { name: /color=red.*committed/ })).toHaveCount(5);
    await button(lab, 'Replay slowly').click();
    await expect(sentenceOf(lab)).toContainText('The write reaches');
    await button(lab, 'Stop').click();
    await button(lab, 'Previous moment').press('Enter');
    await expect(sentenceOf(lab)).toContainText('just before your action');

    await lab.lab.getByRole('button', { name: /^Undo/ }).click();
    await expect(lab.stage).toContainText('After etcdctl put color blue');
    await expect(sentenceOf(lab)).toContainText('committed once 3 of 5 members');

    await page.setViewportSize({ width: 390, height: 844 });
    await button(lab, 'Open the lab').dispatchEvent('click');
    await lab.show('Diagram');
    await expect(lab.stage.getByRole('cell', { name: /color=blue/ }).last()).toBeInViewport({
      ratio: 0.9,
    });
    await expect(button(lab, 'Replay slowly')).toBeInViewport({ ratio: 1 });
    expect(await findViolations(page, '.q-inside')).toEqual([]);
  },
);

sampled(test)('Essentials offers a view only once its step has passed', async ({ page }) => {
  const lab = new LabPage(page);
  const offer = page.getByRole('button', { name: 'Look inside the kubelet' });
  await lab.open('/essentials/worker-nodes/');
  await lab.terminal('workstation').focus();
  await lab.run('kubectl run hello --image=nginx; sleep 10');
  await lab.run('kubectl exec hello -- nginx -s stop; sleep 5');
  await expect(offer).toHaveCount(0);
  await lab.run('kubectl get pods');
  await offer.click();
  await expect(sentenceOf(lab)).toContainText('restarted it in the same pod');
  await expect(lab.lab.getByRole('tab', { name: 'Network' })).toHaveCount(0);
  await lab.terminal('workstation').focus();
  await lab.run('kubectl taint node worker-1 a=b:NoSchedule');
  // The chapter hasn't introduced kube-proxy yet.
  await expect(lab.stage.getByRole('radio').last()).toHaveText('Kubelet');
  await lab.lab.getByRole('tab', { name: 'Architecture' }).click();
  await expect(lab.lab.getByRole('link', { name: 'tainted' })).toHaveAttribute('href', /#taint$/);
});

test('a view keeps the reader’s result, and offers the point that it undid', async ({ page }) => {
  const lab = new LabPage(page);
  await page.clock.install();
  await lab.open('/apiserver/#authentication-401-or-403');
  await lab.solve();
  await expect(page.locator('.q-page[data-shown] .q-point-note')).toContainText('has moved on');
  await page.clock.runFor(6_000);
  await expect(lab.stage).toContainText('The request was allowed');
  await page.getByRole('button', { name: 'Show the key moment' }).click();
  await expect(lab.lab).toContainText('Looking back at the key moment');
  await expect(lab.stage).toContainText('Invalid token');
  await button(lab, 'Back to now').click();
  await expect(lab.stage).toContainText('The request was allowed');
  await expect(lab.clock).toBeFocused();
});

test('a phone stays in the present until the reader asks for the point', async ({ page }) => {
  const lab = new LabPage(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.clock.install();
  await page.goto('/essentials/high-availability/');
  const step = page.locator('.q-page[data-shown]');
  await step.getByRole('radio').first().check();
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await lab.solve();
  const readWhy = button(lab, 'Read why');
  await expect(readWhy).toBeVisible({ timeout: 60_000 });
  await page.clock.runFor(3_000);
  await expect(lab.lab.locator('.q-look-back')).toHaveCount(0);
  await readWhy.click();
  await expect(step.locator('.q-point-note')).toContainText('has moved on');
  await page.clock.runFor(6_000);
  await expect(step.locator('.q-step-picture')).toContainText('Your cluster now');
  await step.getByRole('button', { name: 'Show the key moment' }).click();
  await expect(lab.lab.locator('.q-look-back')).toBeVisible();
  await expect(step.locator('.q-step-picture')).toContainText('Your cluster earlier');
});
