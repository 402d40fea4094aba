// A team's page beside its lab: predictions, step sync and progress in the sidebar.
import type { Locator, Page } from '@playwright/test';
import { words as leases } from '../../labs/lessons/leases/steps.ts';
import { words } from '../../labs/lessons/quorum/steps.ts';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';
import { recordAnnouncements } from './announcements.ts';

function scrollTo(element: Locator, share: number): Promise<void> {
  return element.evaluate(
    (one, at) => scrollBy(0, one.getBoundingClientRect().top - innerHeight * at),
    share,
  );
}

function runButton(page: Page, command: string): Locator {
  return page.getByRole('button', { name: `Run ${command}`, exact: true });
}

test('a prediction’s answer appears once its command is run or typed', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  await lab.open();
  const [questions, results] = [page.locator('.predict'), page.locator('.prediction-result')];
  const explanation = page.getByText('Two of three members are left').locator('visible=true');
  const textAfter = page.locator('.prediction-result + *').first();
  // Every member is up, so this write succeeds, although the chapter expects a timeout.
  await runButton(page, 'etcdctl put course two-down').click();
  await expect(results.nth(1)).toContainText('didn’t run as expected');
  await expect(results.nth(1).getByRole('button', { name: 'Show it now' })).toBeVisible();
  await scrollTo(results.first(), 0.8);
  await expect(textAfter).toHaveCSS('filter', /blur/);
  await expect(results.first()).toContainText('Make a prediction, then run the experiment.');
  await questions.first().getByRole('radio', { name: 'Yes.' }).check();
  await expect(results.first()).toContainText('Run the experiment to see the answer.');
  await runButton(page, 'ssh etcd-2 systemctl stop etcd').click();
  await lab.expectLastLine(/stop etcd\s+root@workstation:~#$/);
  await expect(explanation).toHaveCount(0);
  await runButton(page, 'etcdctl put course one-down').click();
  await expect(results.first()).toContainText('You predicted it.');
  await expect(explanation).toBeInViewport();
  await expect(textAfter).toHaveCSS('filter', 'none');
  await expect(questions.first().getByRole('radio').last()).toBeDisabled();
  expect(await findViolations(page)).toEqual([]);

  await questions.nth(1).getByRole('radio', { name: 'Fail at once.' }).check();
  await page.reload();
  await lab.expectPrompt();
  await expect(results.first()).toContainText('You predicted it.');
  await expect(questions.nth(1)).toContainText('Locked in.');
  await lab.terminal('workstation').focus();
  await lab.run('ssh etcd-3 systemctl stop etcd');
  await expect(results.nth(1)).not.toContainText('Not this time.');
  // This time the command fails, but not with the error that the chapter expects.
  await lab.run('path=$PATH; PATH=/nowhere');
  await lab.run('etcdctl put course two-down');
  await expect(results.nth(1)).toContainText('didn’t run as expected');
  await lab.run('PATH=$path');
  await lab.run('etcdctl put course two-down');
  await expect(results.nth(1)).toContainText('Not this time.');
});

test('a reader can continue through the chapter without running the lab', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/quorum/');
  const results = page.locator('.prediction-result');
  await scrollTo(results.first(), 0.8);
  await expect(results.first()).toHaveClass(/is-guarding/);
  await scrollTo(results.first(), 0.1);
  await expect(results.first()).not.toHaveClass(/is-guarding/);
  await scrollTo(results.nth(1), 0.8);
  await results.nth(1).getByRole('button', { name: 'Show it now' }).click();
  await expect(results.nth(1)).toContainText('Wait, and then fail.');
  expect(page.workers()).toHaveLength(0);
});

test('a goal’s commands are collapsed, except in print or when they answer a prediction', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await useTeamPage(page, 'external');
  await page.goto('/external/');
  const goal = page.locator('.try').first();
  const command = goal.locator('q-run');
  await expect(page.locator('.try + .prediction-result')).toBeVisible();
  await expect(command).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(command.getByText('Prints:')).toBeVisible();
  await page.emulateMedia({ media: 'screen' });
  await goal.getByText('Show the command').press('Enter');
  await expect(runButton(page, 'kubectl create configmap still-here')).toBeVisible();
  expect(await findViolations(page)).toEqual([]);
});

sampled(test)(
  'a team’s page keeps its step card on a lab that has checklists',
  async ({ page }) => {
    const lab = new LabPage(page);
    await useTeamPage(page, 'external');
    await lab.open('/external/');
    await expect(lab.foot).toContainText('1 of 6');
    await lab.terminal('workstation').focus();
    await lab.run('kubectl get nodes; etcdctl member list');
    await lab.expectDone(1);
    await lab.run('true');
    await expect(lab.steps.getByRole('heading')).toContainText('Power off two control-plane nodes');
  },
);

test('a prediction stored by an earlier release keeps its answer', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const stored = JSON.stringify({ 'choice-you-stop-etcd-2-can-you-still-write-': ['Yes.'] });
  await page.addInitScript(
    (text) => localStorage.setItem('quorate:answers:1:/quorum', text),
    stored,
  );
  await page.goto('/quorum/');
  await expect(page.locator('.prediction-result').first()).toContainText('You predicted it.');
});

test('a prediction with nothing to run is checked at once', async ({ page }) => {
  await useTeamPage(page, 'quorum', (html) => html.replace(/<q-run\b.*?<\/q-run>/gs, ''));
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/quorum/');
  const question = page.locator('.predict').first();
  await question.getByRole('radio', { name: 'Yes.' }).check();
  await question.getByRole('button', { name: 'Check my prediction' }).click();
  await expect(question.locator('[aria-live=polite]')).toHaveText('You predicted it.');
});

sampled(test)(
  'Next brings the text along for a reader who has typed ahead of it',
  async ({ page }) => {
    await useTeamPage(page, 'quorum');
    const lab = new LabPage(page);
    await lab.open();
    await lab.terminal('workstation').focus();
    await lab.run('etcdctl endpoint status --cluster');
    await lab.expectDone(1);
    await lab.run('etcdctl put course started');
    await lab.expectDone(2);
    await lab.turn('Next');
    await expect(lab.foot).toContainText('3 of 8');
    await expect(page.locator('.predict').first()).toBeInViewport();
  },
);

test('the chapter text, the frame and the step card stay in sync', async ({ page }) => {
  // This page's closing sections are so short that one click on Next would reach both, and
  // the page would end before the last one had scrolled up.
  const gaps = '<style>#in-production, #quiz { margin-block: 100vh 4rem !important }</style>';
  await useTeamPage(page, 'leases', (html) => html.replace('</head>', `${gaps}</head>`));
  const lab = new LabPage(page);
  const heading = (name: string): Locator => page.getByRole('main').getByRole('heading', { name });
  const expectStep = async (step: number): Promise<void> => {
    await expect(lab.foot).toContainText(`${step} of 6`);
    await expect(lab.steps.getByRole('heading')).toContainText(leases.steps[step - 1]!.title);
  };
  await lab.open('/leases/#step-cannot-renew');
  await lab.expectDone(2);
  await expectStep(3);
  await expect(heading('Freeze the leader')).toBeInViewport();
  await lab.turn('Back');
  await expect(heading('The etcd leader and the Lease')).toBeInViewport({ ratio: 1 });
  await expectStep(2);
  await scrollTo(heading('Lease objects'), 0.2);
  await expectStep(1);

  // The solution runs different commands from the text, so the answer can only be revealed by
  // passing the step.
  await page.getByRole('radio', { name: 'It exits.', exact: true }).check();
  await scrollTo(heading('Freeze the leader'), 0.2);
  await expectStep(3);
  await lab.solve();
  await expect(page.locator('.prediction-result').nth(1)).toContainText('You predicted it.');
  await lab.turn('Next');
  await lab.solve();
  await lab.expectDone(4, 60_000);
  await page.locator('q-run [data-do=run]').last().dispatchEvent('click');
  await expectStep(5);

  // After a step passes, Next scrolls only as far as the first unread text.
  await lab.solve();
  await lab.expectDone(5, 60_000);
  await lab.turn('Back');
  await lab.turn('Next');
  const marker = page.locator('main #step-holder-off');
  await expect.poll(async () => (await marker.boundingBox())!.y).toBeLessThan(150);
  const before = await page.evaluate(() => scrollY);
  await lab.continueToNextStep();
  await expectStep(6);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(before);
  const readable = (await lab.steps.boundingBox())!.y;
  expect(await page.evaluate(() => scrollY)).toBeLessThan(before + readable);
  // The chapter doesn't end with its last step.
  for (const heading of ['#in-production', '#quiz']) {
    await lab.turn('Next');
    await expect(page.locator(heading)).toBeInViewport();
    await expect.poll(async () => (await page.locator(heading).boundingBox())!.y).toBeLessThan(350);
  }
  const nextPage = lab.foot.getByRole('link', { name: 'Next page' });
  await expect(nextPage).toBeVisible();

  const items = await lab.openStepMenu();
  await expect(items).toHaveCount(6);
  await expect(items.nth(1)).toHaveAccessibleName(/\(done\)$/);
  await expect(items.last()).toHaveAttribute('aria-current', 'step');
  await items.nth(1).click();
  await expect(heading('The etcd leader and the Lease')).toBeInViewport({ ratio: 1 });
  await expectStep(2);
  await expect(lab.steps.getByRole('button', { name: /^(Next|Previous)/ })).toHaveCount(0);

  // The course's own chapter leads on to the next one.
  await page.unrouteAll();
  await page.goto('/leases/?again#summary');
  await expect(nextPage).toHaveAttribute('href', '/balancer/');
});

sampled(test)(
  'the sidebar ticks a chapter as soon as its last guided step passes',
  async ({ page }) => {
    const ids = words.steps.filter((step) => !step.isUnguided).map(({ id }) => id);
    await page.addInitScript(
      (text) => localStorage.setItem('quorate:progress:1:quorum', text),
      JSON.stringify(ids.slice(0, -1)),
    );
    // Store the lab's edition. Otherwise the reader counts as having finished an older edition,
    // which lacked the last step.
    await page.addInitScript(() => localStorage.setItem('quorate:lab-edition:1:quorum', '3'));
    const lab = new LabPage(page);
    await lab.open(`/quorum/#step-${ids.at(-1)}`);
    const ticks = page.locator('#starlight__sidebar [role=img]');
    await expect(ticks).toHaveCount(0);
    await lab.solve();
    await expect(ticks).toHaveCount(1, { timeout: 30_000 });
    await page.locator('.sl-menu-button').click();
    await expect(page.getByRole('link', { name: /Quorum.* Finished/ })).toBeVisible();
  },
);

test('an answer revealed without a guess survives a reload', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/quorum/');
  const results = page.locator('.prediction-result');
  await results.first().getByRole('button', { name: 'Show it now' }).click();
  await page.reload();
  await expect(results.first()).toHaveClass(/is-revealed/);
  await expect(results.nth(1)).not.toHaveClass(/is-revealed/);
  const passed = JSON.stringify(words.steps.map(({ id }) => id));
  await page.evaluate((text) => localStorage.setItem('quorate:progress:1:quorum', text), passed);
  await page.reload();
  await expect(results.nth(1)).toHaveClass(/is-revealed/);
});

sampled(test)(
  'a typed command is traced, and the next action replaces the trace',
  async ({ page }) => {
    const lab = new LabPage(page);
    await lab.showEverything();
    await lab.open('/wish/');
    const bar = lab.lab.getByRole('region', { name: 'Trace' });
    await lab.terminal('workstation').focus();
    await lab.type('kubectl create deployment shop --image=nginx --replicas=3; cat');
    await expect(bar).toContainText(/\d of 8/);
    await lab.pause();
    await expect(lab.lab.getByText('Time is paused:')).toBeVisible();
    await expect(bar).toBeHidden();
    await lab.lab.getByRole('button', { name: /^Resume/ }).click();
    await expect(bar).toBeVisible();
    await lab.perform(lab.machine('worker-2'), 'Power off');
    await expect(bar).toBeHidden();
    await expect(lab.lab.getByRole('tab', { name: 'Workloads', selected: true })).toBeVisible();
  },
);

sampled(test)(
  'the step card stays quiet until the reader acts, and after a restart',
  async ({ page }) => {
    const heard = await recordAnnouncements(page);
    await useTeamPage(page, 'leases');
    const lab = new LabPage(page);
    await lab.open('/leases/');
    await lab.steps.getByRole('button', { name: 'Hint', exact: true }).click();
    const status = lab.steps.getByText(leases.steps[0]!.tasks![0]!.text.replaceAll('`', ''), {
      exact: true,
    });
    await expect(status).toBeHidden();
    await lab.terminal('workstation').focus();
    await lab.run('true');
    await expect(status).toBeVisible();
    await lab.solve();
    const countNews = (): number => heard.filter((one) => one.startsWith('Step 1 is done')).length;
    await expect.poll(countNews).toBe(1);
    await lab.openMore();
    await lab.lab.getByRole('button', { name: /^Start over/ }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
    await lab.expectPrompt();
    expect(countNews()).toBe(1);
  },
);

sampled(test)(
  'inline output shows a scroll hint, and offers to resume a paused lab',
  async ({ page }) => {
    await useTeamPage(page, 'write-operator');
    await page.setViewportSize({ width: 390, height: 844 });
    const lab = new LabPage(page);
    await page.goto('/write-operator/');
    const run = page.locator('q-run').first();
    const command = 'kubectl get pods -A -o wide; sleep 9999';
    await run.evaluate((one, text) => one.setAttribute('data-command', text), command);
    await run.getByRole('button', { name: /^Run/ }).click();
    await expect(run).toContainText('Scroll for more →', { timeout: 60_000 });
    await run.getByRole('button', { name: 'Open the terminal' }).click();
    await expect(lab.screen).toContainText('kube-scheduler');
    await expect(lab.lab.locator('.q-members li')).toHaveCount(0);
    await lab.show('Diagram');
    await lab.pause();
    await page.goBack();
    await run.getByRole('button', { name: 'Resume' }).click();
    await run.getByRole('button', { name: 'Stop' }).click();
    await expect(run).toContainText('Stopped');
  },
);
