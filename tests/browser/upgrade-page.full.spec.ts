// A team's page on one of the course's labs, and an old link, as a reader goes through them.
import { readFileSync } from 'node:fs';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';

test('a team’s page is finished with its own steps, once each task is done', async ({ page }) => {
  // This page marks only the first two steps and the one about a member.
  const unmarked = /<div id="step-(two-members|back|your-turn)"[^>]*><\/div>/g;
  await useTeamPage(page, 'external', (html) => html.replace(unmarked, ''));
  await page.addInitScript(() => {
    localStorage.setItem('quorate:progress:1:external', '["two-planes","one-member"]');
  });
  const lab = new LabPage(page);
  await lab.open('/external/');
  // The course's own chapter leaves these out.
  await expect(lab.shape('component/worker-1/kubelet')).toBeVisible();
  await expect(lab.lab.locator('.q-view-tabs').getByRole('tab')).toHaveCount(5);
  await lab.terminal('workstation').focus();
  await lab.run('kubectl get nodes');
  await expect(lab.screen).toContainText('control-plane');
  await lab.expectDone(2);
  await lab.run('etcdctl member list');
  await lab.expectDone(3);
  await expect(lab.steps.getByRole('heading')).toHaveText('All 3 steps are done.');
});

test('a team’s page from 0.3.0 points at each kind of subject in the diagram', async ({ page }) => {
  await useTeamPage(page, 'stacked');
  await page.goto('/stacked/');
  const text = page.locator('.sl-markdown-content');
  for (const [subject, words] of [
    ['control-plane', 'The top row'],
    ['etcd', 'the database'],
    ['cp-3', 'the last host'],
    ['cp-3/etcd', 'its third member'],
    ['haproxy', 'The front door'],
    ['workers', 'The bottom row'],
    ['pods', 'everything else'],
    ['Deployment/shop', 'our store'],
  ] as const) {
    await expect(text.getByText(words, { exact: true })).toHaveAttribute('data-subject', subject);
  }
  await expect(text.locator('a[href*="#diagram:"], :text-is("the load balancers")')).toHaveCount(0);
});

test('Undo keeps the steps that an old link passed without today’s tasks', async ({ page }) => {
  const sample = 'tests/host/records/samples/aca8c186/halfway-stacked.json';
  const { link } = JSON.parse(readFileSync(sample, 'utf8')) as { link: string };
  const lab = new LabPage(page);
  await page.goto(link);
  await page.getByRole('button', { name: 'Open it' }).click();
  await expect(lab.screen).toContainText('sleep 40', { timeout: 60_000 });
  await lab.expectDone(4);

  const undo = lab.lab.getByRole('button', { name: 'Undo' });
  await undo.click();
  await expect(undo).toHaveAttribute('title', /kube-apiserver\.yaml/, { timeout: 60_000 });
  await lab.terminal('workstation').focus();
  await lab.run('echo $((6 * 7))');
  await expect(lab.screen).toContainText(/\)\)\s*42/);
  await lab.expectDone(4);
});
