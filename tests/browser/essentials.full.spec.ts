// Goes through Essentials like a reader: types commands, injects faults and turns the pages.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const CONTROL_PLANE = '/essentials/control-plane/';
const HA = '/essentials/high-availability/';

const shown = (page: Page): Locator => page.locator('.q-page:visible');
const heading = (page: Page): Locator => shown(page).getByRole('heading', { level: 2 });
const picture = (page: Page): Locator => shown(page).locator('.q-step-picture');
const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

const viewTabs = (page: Page): Locator =>
  page.getByRole('tablist', { name: 'Cluster views' }).getByRole('tab');

function readSample(format: string): Record<string, string> {
  return JSON.parse(readFileSync(`tests/host/stored/${format}-1.json`, 'utf8'));
}

/** Every saved run, without its clock, which keeps going. */
async function readSavedInputs(page: Page): Promise<Record<string, string>> {
  const items = await page.evaluate(() => Object.entries<string>(localStorage));
  const records = items.filter(([key]) => key.startsWith('quorate:record'));
  return Object.fromEntries(records.map(([key, text]) => [key, text.replace(/"endUs":\d+/, '')]));
}

async function expectTicks(page: Page, count: number): Promise<void> {
  const ticks = page.locator('.q-page[data-shown] li.is-done');
  await expect(ticks).toHaveCount(count, { timeout: 60_000 });
}

async function run(lab: LabPage, line: string): Promise<void> {
  await lab.terminal('workstation').focus();
  await lab.run(line);
}

async function openLab(page: Page, address: string): Promise<LabPage> {
  const lab = new LabPage(page);
  await lab.open(address);
  await expect(lab.machine('cp-1')).toBeVisible({ timeout: 60_000 });
  return lab;
}

test(
  'tasks get ticked off, the diagram grows, and a reload keeps the page',
  { tag: sampled(['@firefox']) },
  async ({ page }) => {
    const lab = await openLab(page, CONTROL_PLANE);
    await expect(lab.stage.locator('[data-target^="component/cp-1"]')).toHaveCount(0);
    await expect(shown(page).locator('.q-why')).toBeHidden();
    await expect(viewTabs(page)).toHaveText(['Architecture']);
    for (const name of ['Trace', 'Files']) await expect(button(page, name)).toHaveCount(0);
    await run(lab, 'k get nodes');
    await expectTicks(page, 1);
    await button(page, 'Hint').click();
    // Tasks don't fold while one of them has the focus.
    const command = shown(page).locator('.q-command').first();
    await command.focus();
    await page
      .locator('.q-task-hint')
      .getByRole('button', { name: 'Run', exact: true })
      .dispatchEvent('click');
    await expect(shown(page).locator('.q-why')).toBeVisible();
    await expect(shown(page).locator('.q-checklist-title')).toHaveText('2 tasks done');
    await expect(command).toBeFocused();
    await button(page, 'Hide tasks').press('Enter');
    await expect(button(page, 'Show tasks')).toBeFocused();
    await expect(command).toBeHidden();
    await shown(page).locator('.q-why .q-name', { hasText: 'cp-1' }).hover();
    await expect(lab.stage.locator('.q-pointed')).toHaveCount(1);
    await heading(page).hover();
    await expect(lab.stage.locator('.q-pointed')).toHaveCount(0);

    await button(page, 'Next').press('Enter');
    await expect(heading(page)).toBeFocused();
    await expect(lab.stage.locator('[data-target^="component/cp-1"]')).toHaveCount(1);
    // Typing goes to the terminal without a click.
    await lab.run('kubectl run hello --image=nginx');
    await run(lab, 'kubectl delete pod hello --as=guest');
    const stages = lab.stage.getByRole('region', { name: 'Inside the API server' });
    await expect(stages.locator('[data-outcome=refused]')).toContainText('Authorization');
    await expect(stages).toContainText('403 Forbidden');
    await expectTicks(page, 2);

    await page.evaluate((items) => Object.assign(localStorage, items), readSample('all-views'));

    await page.reload();
    await expect(heading(page)).toContainText('API server');
    await expectTicks(page, 2);
    await expect(viewTabs(page)).toHaveCount(5);
    for (const name of ['Trace', 'Files']) await expect(button(page, name)).toBeVisible();
    await expect(lab.stage.locator('[data-target^="component/cp-1"]')).toHaveCount(1);

    await lab.expectPrompt();
    await run(lab, 'ssh cp-1 pkill -STOP kube-scheduler');
    await lab.shape('badge/host/cp-1').click();
    await expect(lab.shape('component/cp-1/kube-scheduler')).toContainText('frozen');
    await expect(page.getByRole('checkbox', { name: 'Show everything' })).toBeChecked();
    expect(await page.evaluate(() => ({ ...localStorage }))).toMatchObject(
      readSample('show-everything'),
    );
    await run(lab, 'ssh cp-1 pkill -CONT kube-scheduler');
    await run(lab, 'kubectl run typo --image=ngnix; sleep 20');
    await expect(lab.lab).toContainText('can’t pull its image', { timeout: 30_000 });
    await expect(lab.lab.locator('.q-record')).toHaveCount(0);
    await expect(button(page, 'Run as placeholders')).toHaveCount(0);
  },
);

sampled(test)('steps can be skipped, and the last step hides the diagram', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const lab = await openLab(page, `${CONTROL_PLANE}#the-scheduler-picks-a-node`);
  // The task is to select the scheduler, so long output leaves the diagram its room.
  await run(lab, 'seq 100');
  await expect(lab.lab.locator('.q-workspace')).not.toHaveAttribute('data-terminal');
  await lab.shape('component/cp-1/kube-apiserver').press('ArrowDown');
  await expect(lab.machine('worker-1')).toBeFocused();
  const scale = await lab.machine('cp-1').evaluate((shape: SVGGElement) => shape.getScreenCTM()!.a);
  expect(12 * scale).toBeGreaterThanOrEqual(13);
  await lab.perform(lab.shape('component/cp-1/kube-scheduler'), 'Stop kube-scheduler');
  await expectTicks(page, 1);
  await button(page, 'Next').click();
  await expect(shown(page)).toContainText('kube-scheduler on cp-1 is stopped');
  await button(page, 'Undo').click();
  await expect(shown(page)).not.toContainText('is stopped');

  await (await lab.openStepMenu()).nth(6).click();
  await expect(lab.machine('cp-1')).toBeVisible({ timeout: 60_000 });
  await button(page, 'Break something').click();
  await expect(page.locator('.q-announcer')).toContainText('One component is now down');
  await expect(lab.machine('cp-1')).toBeHidden();
  await expect(page.locator('.q-history')).toBeEmpty();
  await expect(button(page, 'Undo')).toHaveAttribute('title', 'Undo Break something');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(picture(page).locator('svg')).toBeAttached();
  await expect(picture(page).locator('svg')).toBeHidden();
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.keyboard.press('Alt+Shift+D');
  await expect(page.locator('.q-announcer')).toContainText('No diagram is shown.');
  await expect(page.locator('.q-announcer')).not.toContainText(/controller.manager/);
  await run(lab, 'sleep 5; kubectl scale deployment shop --replicas=4');
  await run(lab, 'kubectl get pods');
  await button(page, 'etcd').click();
  await expect(shown(page)).toContainText('It isn’t etcd.');
  await lab.pause();
  expect(await findViolations(page, 'main')).toEqual([]);
  await button(page, 'Resume').click();
  const isPending = (await lab.screen.innerText()).includes('Pending');
  await button(page, isPending ? 'kube-scheduler' : 'kube-controller-manager').click();
  await expectTicks(page, 3);
  await expect(lab.machine('cp-1')).toBeVisible();
  await page.keyboard.press('Alt+Shift+J');
  await expect(page.locator('.q-frame-onward')).toBeFocused();
});

sampled(test)('“Break something” waits for a cluster that’s still recovering', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const lab = await openLab(page, `${CONTROL_PLANE}#step-your-turn`);
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
  await run(lab, `ssh cp-1 'mv ${manifest} .; sleep 60; mv kube-apiserver.yaml ${manifest}'`);
  await run(lab, 'until kubectl get nodes; do sleep 1; done');
  // The first suspect that can fail is the scheduler.
  await page.evaluate(() => void (Math.random = () => 0));
  await button(page, 'Break something').click();
  await expect(lab.machine('cp-1')).toBeHidden({ timeout: 60_000 });
  await run(lab, 'sleep 3; kubectl scale deployment shop --replicas=4; sleep 1; kubectl get pods');
  await expect(lab.screen).toContainText('Pending');
});

test('a reload in Your turn doesn’t offer to break something again', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const lab = await openLab(page, `${CONTROL_PLANE}#your-turn-which-component-is-down`);
  await button(page, 'Break something').click();
  await expect(lab.machine('cp-1')).toBeHidden({ timeout: 60_000 });
  // The lab never gets its cluster back, so all that the page has is the record.
  await page.addInitScript('window.Worker = class { postMessage() {} terminate() {} }');
  await page.reload();
  await expect(shown(page).locator('li[aria-current]')).toContainText('Ask for four replicas');
  await expect(button(page, 'Break something')).toHaveCount(0);
  await expect(page.locator('html')).toHaveAttribute('data-diagram-hidden');
});

test('a phone shows all of the API server’s stages above the terminal', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${CONTROL_PLANE}#the-api-server-handles-every-api-request`);
  await page.locator('.q-frame-open').click();
  const card = page.locator('.q-page-card');
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(card).toContainText('Task 2 of 3', { timeout: 60_000 });
  await expect(card).toContainText('201 Created');
  await expect(card.locator('.q-api-stages')).toBeInViewport({ ratio: 1 });
  await expect(new LabPage(page).terminalPanel).toBeInViewport({ ratio: 1 });
});

test('the HA chapter switches to the cluster that each page needs', async ({ page }) => {
  // With `hasSpareLabs`, the next cluster would be running already: see look-ahead.full.spec.ts.
  const lab = await openLab(page, HA);
  await expect(lab.machine('cp-2')).toHaveCount(0);
  await expect(viewTabs(page)).toHaveText(['Architecture']);
  await lab.expectPrompt();
  await run(lab, 'echo one; echo two');
  await run(lab, 'hostname');
  await lab.expectLastLine(/workstation\s+root@workstation:~#$/);
  const download = Promise.withResolvers<void>();
  await page.route(/-worker[^/]*\.js$/, (route) => download.promise.then(() => route.continue()));
  await button(page, 'Next').click();
  await expect(lab.stage.locator('.q-stand-in')).toContainText('cp-3');
  download.resolve();
  await expect(lab.machine('cp-3')).toBeVisible({ timeout: 60_000 });
  await expect(lab.stage.locator('.q-stand-in')).toHaveCount(0);
  await page.unrouteAll();
  await lab.expectPrompt();
  await run(lab, 'pwd');
  await lab.expectLastLine(/root\s+root@workstation:~#$/);
  for (const line of ['pwd', 'hostname', 'echo one; echo two']) {
    await page.keyboard.press('ArrowUp');
    await lab.expectLastLine(new RegExp(`~# ${line}$`));
  }
  await expect(shown(page).locator('.q-why')).toBeHidden();

  await button(page, 'Next').click();
  await page.getByRole('slider', { name: 'Members' }).fill('4');
  for (const member of [1, 2]) await button(page, `Fail member ${member}`).click();
  await expect(shown(page)).toContainText('If 2 of 4 failed, etcd would stop accepting writes.');

  // A search result or a wiki links to a heading without naming the cluster.
  await page.goto(`${HA}#external-etcd-the-same-failures`);
  await expect(heading(page)).toHaveText(/^External etcd/);
  await button(page, 'Show the explanation now').click();
  await expect(shown(page).locator('.q-why')).toBeVisible();
  await expect(lab.machine('etcd-3')).toBeVisible({ timeout: 60_000 });
  await button(page, 'Next').click();
  await expect(lab.lab).toBeHidden();
  await button(page, 'Next').click();
  await expect((await lab.openStepMenu()).nth(6)).toHaveAccessibleName(/done/);
  await page.keyboard.press('Escape');
  await page.goBack();
  await page.goBack();
  await expect(lab.machine('etcd-3')).toBeVisible();
});

sampled(test)(
  'the reader’s own design is the one that runs, and a wrong one leads on',
  async ({ page }) => {
    await page.goto(`${HA}#your-turn-choose-a-topology`);
    await page.getByRole('radio', { name: 'Four stacked nodes' }).check();
    await expect(page.locator('#step-your-turn')).toContainText('this design: Five stacked nodes.');
    // The first click records the answer, which the next step grades.
    await button(page, 'Next').click();
    await expect(shown(page).locator('.verdict')).toContainText('The next step builds');
    await expect(shown(page).locator('.score')).toBeHidden();
    await button(page, 'Next').click();
    const lab = new LabPage(page);
    await expect(lab.machine('cp-4')).toBeVisible({ timeout: 60_000 });
    await expect(lab.machine('cp-5')).toHaveCount(0);
    await expect(shown(page)).toContainText('your design: Four stacked nodes');
    await expect((await lab.openStepMenu()).nth(7)).toHaveAccessibleName(/done/);
    await page.keyboard.press('Escape');
    await run(lab, 'for n in 3 4; do ssh cp-$n poweroff; done; sleep 30');
    await expectTicks(page, 1);
    await run(lab, 'kubectl scale deployment shop --replicas=3');
    await expect(shown(page)).toContainText('This design failed.', { timeout: 60_000 });
    await shown(page).getByRole('link', { name: 'Try five stacked nodes' }).click();
    await expect(lab.machine('cp-5')).toBeVisible({ timeout: 60_000 });
  },
);

sampled(test)('a phone and an embed show the current task in the lab', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(CONTROL_PLANE);
  await expect(picture(page).getByRole('img', { name: /cp-1/ })).toBeInViewport();
  await shown(page).getByText('Worker nodes', { exact: true }).click();
  await expect(picture(page).locator('.q-pointed')).toHaveCount(2);
  await expect(picture(page)).toContainText('An example cluster. Tap to open yours.');
  expect(page.workers(), 'a picture starts no lab').toEqual([]);
  await page.getByRole('link', { name: 'Open the lab' }).click();
  const card = page.getByRole('region', { name: 'Current task' });
  for (const task of ['1 of 2', '2 of 2']) {
    await expect(card).toContainText(task, { timeout: 60_000 });
    await button(page, 'Run').click();
  }
  const lab = new LabPage(page);
  await expect(lab.screen).toContainText('READINESS GATES');
  await lab.expectLastLine(/~#$/);
  expect(await lab.terminalPanel.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  await button(page, 'Read why').click();
  await expect(shown(page).locator('.q-why')).toBeFocused();
  await expect(picture(page)).toContainText('Your cluster now');
  await expect(shown(page).locator('.q-checklist ol')).toBeHidden();
  await expect(shown(page).locator('.q-why')).toBeVisible();

  await page.getByRole('link', { name: 'Open the lab' }).click();
  await run(lab, 'seq 100');
  await lab.show('Diagram');
  const pod = lab.picture.locator('[data-target^="pod/default/shop-"]').first();
  const deleted = lab.shape((await pod.getAttribute('data-target'))!);
  await lab.perform(deleted, 'Delete pod');
  await expect(deleted).toHaveCount(0);
  await expect(lab.picture).toBeVisible();

  // The terminal is resized while it's hidden, and must still show the output from that time.
  await page.setViewportSize({ width: 360, height: 640 });
  await lab.show('Terminal');
  await lab.expectLastLine(/deleted[^#]*~#$/);

  await run(lab, 'kubectl run mine --image=nginx; sleep 10');
  await lab.expectLastLine(/mine created[^#]*~#$/);

  await page.goto('/essentials/');
  const saved = await readSavedInputs(page);
  expect(saved).not.toEqual({});
  const download = Promise.withResolvers<void>();
  await page.route(/mount-lab[^/]*\.js$/, (route) => download.promise.then(() => route.continue()));
  await page.goto(`${CONTROL_PLANE}#a-cluster-has-a-control-plane-and-workers`, {
    waitUntil: 'commit',
  });
  await expect(shown(page).locator('.q-checklist-static li.is-done')).toHaveCount(2);
  await expect(button(page, 'Show tasks')).toBeVisible();
  await expect(picture(page)).toContainText('An example cluster. Restoring yours…');
  download.resolve();
  await expect(picture(page)).toContainText(/mine.*Your cluster now/, { timeout: 60_000 });
  await expect(picture(page)).toBeInViewport();
  await page.goto('/essentials/');
  expect(await readSavedInputs(page)).toEqual(saved);

  // Without an anchor in the URL, the embedded lab resumes after the last finished step.
  await page.goto(`${CONTROL_PLANE}?embed=lab`);
  await expect(card).toContainText('Create a pod', { timeout: 60_000 });
  await button(page, 'Next').click();
  await expect(card).toContainText('List etcd’s keys');
  await lab.show('Diagram');
  await expect(viewTabs(page), 'an embed hides nothing').toHaveCount(5);
});

test('a chapter leads to its article and back, as does a stored mode', async ({
  page,
  context,
}) => {
  // At this width no lab boots until it's opened.
  await page.setViewportSize({ width: 390, height: 844 });
  const lab = new LabPage(page);
  await page.goto(`${HA}#one-node-is-a-single-point-of-failure`);
  await button(page, 'Show the explanation now').click();
  await context.route(/^https:/, (route) => route.fulfill({ body: '' }));
  await Promise.all([
    context.waitForEvent('page'),
    page.locator('main a[href^=https]').first().dispatchEvent('click'),
  ]);

  await page.evaluate(
    (items) => void Object.assign(localStorage, items),
    readSample('reading-mode'),
  );
  await page.evaluate((url) => location.assign(url), HA);
  await expect(page).toHaveURL(`${HA}read/`);
  const external = page.locator('#step-external');
  await expect(external).toBeVisible();
  await expect(page.locator('.q-section').filter({ visible: false })).toHaveCount(0);
  expect(await findViolations(page)).toEqual([]);
  await page.getByRole('link', { name: 'Open this chapter in the lab' }).click();
  await expect(lab.foot).toContainText('1 of');
  await (await lab.openStepMenu()).nth(5).click();
  await expect(page).toHaveURL(/lab=essentials-external#/);
  await expect(lab.foot).toContainText('6 of');
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('reading-mode');
  await page.reload();
  await expect(heading(page)).toHaveText(/^External etcd/);

  await expect(lab.foot).toContainText('6 of');
  await page.getByRole('link', { name: 'Read without the lab' }).click();
  await expect(page).toHaveURL(/read\/#external-etcd/);
  await expect(external.getByRole('heading')).toBeInViewport();
});

test('?read keeps the rest of its URL, and Back skips it', async ({ page }) => {
  await page.goto('/essentials/');
  const link = page.locator('main p a').last();
  await link.evaluate((one) => one.setAttribute('href', '/stacked/?read&embed=chapter#quiz'));
  await link.click();
  await expect(page).toHaveURL('/stacked/read/?embed=chapter#quiz');
  await expect(page.locator('#quiz')).toBeInViewport();
  await page.goBack();
  await expect(page).toHaveURL('/essentials/');
});

test('a chapter prints whole, and the summary prints on one page', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 900 });
  await page.goto(HA);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.q-page, .q-why').filter({ visible: false })).toHaveCount(0);
  await page.goto('/essentials/finish/');
  await expect(page.locator('a', { hasText: 'Start the incident' })).toHaveAttribute(
    'href',
    /incidents\/node-not-ready/,
  );
  await page.goto('/start/');
  await page.evaluate(() => void (window.print = () => undefined));
  await expect(page.locator('.q-topologies svg')).toHaveCount(2);
  const margin = { top: '1cm', right: '1cm', bottom: '1cm', left: '1cm' };
  for (const format of ['A4', 'Letter']) {
    await page.locator('[data-print]').dispatchEvent('click');
    const pdf = (await page.pdf({ format, margin })).toString('latin1');
    expect(pdf.match(/\/Type \/Page\b/g), format).toHaveLength(1);
  }
});

sampled(test)('a step that’s skipped to is set up, even across a reload', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open('/controllers/');
  await lab.expectPrompt();
  await (await lab.openStepMenu()).nth(1).click();
  await expect(shown(page).getByText('1 more task follows.')).toBeVisible();
  await (await lab.openStepMenu()).nth(4).click();
  const note = shown(page).locator('.q-setup-note');
  await expect(note).toContainText(/This step starts with.*worker-1/);

  await button(page, 'Set up this step').click();
  await expect(lab.screen).toContainText('kubectl create deployment shop');
  await page.reload();
  await expect(note).toHaveText('The cluster is ready for this step.', { timeout: 100_000 });
  await expectTicks(page, 0);
});

sampled(test)('a reader comes back from the article to their own lab', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open('/quorum/');
  await lab.terminal('workstation').focus();
  await lab.run('echo still-$((6 * 7))');
  await page.getByRole('link', { name: 'Read without the lab' }).click();
  await expect(page.locator('.q-article')).toBeVisible();
  await expect(button(page, 'Set up this step')).toHaveCount(0);
  await page.getByRole('link', { name: 'Try this in the lab' }).nth(1).click();
  await expect(lab.foot).toContainText('2 of');
  await expect(lab.screen).toContainText('still-42');
  await expect(shown(page).locator('.q-why')).toBeHidden();
});

// A phone opens no lab until it's asked to, so this boots none.
sampled(test)(
  'a reader who did an experiment in Essentials can skip its repeat',
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const note = shown(page).locator('.q-repeat');
    const open = async (address: string, passed: readonly string[]): Promise<void> => {
      await page.goto('/essentials/');
      await page.evaluate((ids) => {
        localStorage.setItem('quorate:progress:1:essentials-control-plane', JSON.stringify(ids));
      }, passed);
      await page.goto(address);
      await expect(page.locator('.q-frame-count')).toContainText('2 of');
    };
    const step = '/wish/#stop-the-scheduler';
    await open(step, ['nodes']);
    await expect(note).toBeHidden();

    await open(step, ['scheduler']);
    await expect(note).toContainText('New here: static pod manifests');
    await expect(note.getByText('The next step builds on this one')).toBeVisible();
    await expect(button(page, 'Skip repeat'), 'it would end among the outages').toBeHidden();

    const all = ['scheduler', 'controllers', 'outage'];
    await open(step, all);
    expect(await findViolations(page, 'main')).toEqual([]);
    await button(page, 'Skip 4 repeats').click();
    await expect(heading(page)).toHaveText('Edit and apply a YAML manifest');
    await expect(heading(page)).toBeFocused();
    await expect(new LabPage(page).progress).toHaveAccessibleName(/^4 of/);

    for (const address of ['/wish/?embed=chapter#stop-the-scheduler', '/wish/#step-no-node']) {
      await open(address, all);
      await expect(page.locator('.q-repeat:not([hidden])'), address).toHaveCount(0);
    }

    await page.evaluate(() => localStorage.setItem('quorate:progress:1:wish', '["no-node"]'));
    await open(step, all);
    await expect(note, 'once the step is passed').toBeHidden();

    await page.evaluate(() => localStorage.setItem('quorate:progress:1:wish', '["wish"]'));
    await page.goto('/wish/');
    await expect(heading(page), 'on return').toHaveText('Edit and apply a YAML manifest');
    const tick = page.locator('a[data-chapter-lab=wish] .finished');
    await page.goto('/essentials/');
    await expect(tick).toHaveCount(0);
    await page.evaluate(() =>
      localStorage.setItem('quorate:progress:1:wish', '["wish","manifest"]'),
    );
    await page.reload();
    await expect(tick).toHaveCount(1);
  },
);

test('a link shows a step’s explanation, unless it answers an open prediction', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const explanation = shown(page).locator('.q-why');
  await page.goto('/wish/#stop-the-scheduler');
  await expect(page.locator('.q-frame-count')).toContainText('2 of');
  await expect(explanation).toBeHidden();
  await page.goto('/wish/#edit-and-apply-a-yaml-manifest');
  await expect(explanation).toContainText('came back with more than the file contained');
  await expect(explanation).toBeVisible();

  // A picture that would answer it is covered too, before any lab has started.
  await page.goto('/proxy/');
  await (await new LabPage(page).openStepMenu()).nth(1).click();
  await expect(picture(page).locator('svg')).toBeAttached();
  await expect(picture(page).locator('svg')).toBeHidden();
  await shown(page).getByRole('radio').first().check();
  await expect(picture(page).locator('svg')).toBeVisible();
});
