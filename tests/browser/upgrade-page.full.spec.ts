// A team's page on one of the course's labs, as a reader goes through it.
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';

test('a team’s page is finished with its own steps and its older commands', async ({ page }) => {
  // This page marks only the first two steps and the one about a member.
  const unmarked = /<div id="step-(two-members|back|your-turn)"[^>]*><\/div>/g;
  await useTeamPage(page, 'external', (html) => html.replace(unmarked, ''));
  await page.addInitScript(() => {
    localStorage.setItem('quorate:progress:1:external', '["look","two-planes"]');
  });
  const lab = new LabPage(page);
  await lab.open('/external/');
  // The course's own chapter leaves these out.
  await expect(lab.shape('component/worker-1/kubelet')).toBeVisible();
  await expect(lab.lab.locator('.q-view-tabs').getByRole('tab')).toHaveCount(5);
  await lab.terminal('workstation').focus();
  // Today's step also has the reader wait, and read the API server's flags.
  await lab.run('ssh etcd-3 systemctl stop etcd; kubectl get nodes');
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
