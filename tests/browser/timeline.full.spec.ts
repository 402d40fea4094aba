// Rewinding a lab to before an earlier input, and returning to the previous run.
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { recordAnnouncements } from './announcements.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test('rewinds to before a fault and returns, by keyboard', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('marker=kept');
  await lab.perform(lab.machine('etcd-2'), 'Stop etcd');
  const line = lab.lab.getByRole('button', { name: 'Rewind to here' });
  await expect(lab.machine('etcd-2')).toHaveAccessibleName(/stopped/);
  await expect(lab.handle).toHaveAttribute('tabindex', '0');
  // The mark comes later than the diagram's change, and looking back pauses the lab.
  await expect(lab.lab.getByRole('list', { name: 'What happened' })).toContainText(
    'etcd-2 stopped',
  );
  await lab.lookBackAt('marker=kept');
  await expect(lab.machine('etcd-2')).not.toHaveAccessibleName(/stopped/);
  await expect(line).toBeVisible();
  expect(await findViolations(page, '.q-history')).toEqual([]);
  await lab.lookBackAt('etcd on etcd-2 stopped');
  await expect(lab.machine('etcd-2')).toHaveAccessibleName(/stopped/);
  // The rewind goes to the moment on the screen, so it keeps the command of that moment.
  await lab.lookBackAt('marker=kept');
  await lab.tabTo(line);
  await page.keyboard.press('Enter');

  const ways = lab.lab.getByRole('button', { name: 'Previous runs' });
  await expect(lab.clock).toBeFocused();
  await expect(line).toBeHidden();
  await expect(lab.machine('etcd-2')).not.toHaveAccessibleName(/stopped/);
  // Typing goes to the terminal without a click.
  await lab.expectPrompt();
  await lab.run('echo $marker');
  await expect(lab.screen).toContainText(/echo \$marker\s*kept/);

  await page.reload();
  await lab.clock.press('Enter');
  await ways.focus();
  await page.keyboard.press('Enter');
  const menu = lab.lab.getByRole('dialog', { name: 'Previous runs' });
  await expect(menu.getByRole('list')).toHaveCSS('display', 'grid');
  await expect(menu).toBeInViewport({ ratio: 1 });
  expect(await findViolations(page, '.q-timeline')).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(lab.machine('etcd-2')).toHaveAccessibleName(/stopped/);
  await expect(lab.clock).toHaveAttribute('aria-expanded', 'false');
  await lab.lookBackAt('Stop etcd on etcd-2');
  await lab.handle.press('ArrowLeft');
  await expect(lab.screen).not.toContainText('echo');

  // Hold back the worker's download to stall the rewind. Half of the line is then typed during the
  // rewind, and half after it.
  const download = Promise.withResolvers<void>();
  await page.route(/etcd-worker/, (route) => download.promise.then(() => route.continue()));
  await line.click();
  await lab.terminal('workstation').focus();
  await page.keyboard.type('echo $((40 ');
  await expect(lab.lab.locator('.q-wait, .q-input-note')).toHaveText([
    'Rewinding the lab… Your input will run afterwards.',
  ]);
  await expect(lab.lab.getByRole('progressbar', { name: 'Rewinding the lab' })).toBeVisible();
  download.resolve();
  await expect(lab.machine('etcd-2')).not.toHaveAccessibleName(/stopped/);
  await page.keyboard.type('+ 2))\n');
  await expect(lab.screen).toContainText(/\+ 2\)\)\s*42/);
});

test('saving a new file during a rewind completes after the rewind', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.perform(lab.machine('etcd-2'), 'Stop etcd');
  const toggle = lab.lab.getByRole('button', { name: /^Files/ });
  const pane = lab.lab.getByRole('region', { name: 'Files' });
  await toggle.click();
  await pane.getByRole('button', { name: 'New file' }).click();
  await pane.getByLabel('File name').fill('a.txt');
  await pane.getByRole('button', { name: 'Create' }).click();
  await pane.getByRole('textbox', { name: /^Contents/ }).fill('draft');

  const download = Promise.withResolvers<void>();
  await page.route(/etcd-worker/, (route) => download.promise.then(() => route.continue()));
  await lab.rewindBefore('Stop etcd on etcd-2');
  await pane.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(pane.getByRole('status')).toContainText('will be saved when it’s ready');
  download.resolve();
  await expect(pane.getByRole('status')).toContainText('Saved /root/a.txt');
  await expect(toggle).toHaveText('Files');
});

test('an outage can be dragged through, and its key moment survives a reload', async ({ page }) => {
  const heard = await recordAnnouncements(page);
  const lab = new LabPage(page);
  await page.setViewportSize({ width: 1366, height: 768 });
  await lab.open('/essentials/control-plane/#applications-outlive-the-control-plane');
  const step = page.locator('.q-page[data-shown]');
  const server = lab.shape('component/cp-1/kube-apiserver');
  const keyMoment = step.getByRole('button', { name: 'Show the key moment' });
  await step.getByRole('radio').first().check();
  await lab.perform(server, 'Stop kube-apiserver');
  await expect(lab.handle).toHaveAttribute('aria-valuetext', 'Now. API: Down. shop: Up');
  const sentence = lab.lab.locator('.q-narration strong');
  await expect(sentence).toContainText('The API is down: ');
  await expect.poll(() => heard.join(), { timeout: 30_000 }).toContain('The shop still serves.');
  await lab.terminal('workstation').focus();
  await lab.run('sleep 40');
  await expect(server).toContainText('stopped');
  await lab.run('kubectl get pods');
  await expect(step.locator('.verdict')).toHaveText('Now find out.');
  await lab.run('curl worker-1:30080');
  await expect(step.locator('.predict')).toHaveAttribute('data-verdict');
  await expect(lab.lab.locator('.q-output-mark').last()).toBeVisible();
  await expect(keyMoment).toBeHidden();

  await lab.lab.locator('.q-strip-handle').hover();
  await page.mouse.down();
  await page.mouse.move(0, 0, { steps: 8 });
  await page.mouse.up();
  await expect(server).not.toContainText('stopped');
  await expect(lab.lab).toContainText('Looking back at');
  await expect(sentence).not.toContainText('The API is down');
  await lab.run('true');
  await expect(server).toContainText('stopped');

  await lab.perform(server, 'Start kube-apiserver');
  await expect(step.locator('.q-point-note')).toHaveText(/^Your lab has moved on.*\d:\d\d/);
  await expect(keyMoment).toBeInViewport({ ratio: 1 });
  await keyMoment.click();
  await expect(keyMoment).toHaveAttribute('aria-pressed', 'true');
  await expect(lab.lab).toContainText('Looking back at the key moment');
  await expect(lab.lab).toContainText('Nothing was undone.');
  await expect(lab.stage).toHaveAttribute('data-earlier', /^Earlier, before “Start API server/);
  const labelsUnderTag = await lab.stage.evaluate((stage) => {
    const { top, height } = getComputedStyle(stage, '::before');
    const tagBottom = stage.getBoundingClientRect().y + parseFloat(top) + parseFloat(height);
    return [...stage.querySelectorAll('svg text')]
      .filter((label) => label.getBoundingClientRect().top < tagBottom)
      .map((label) => label.textContent);
  });
  expect(labelsUnderTag).toEqual([]);
  // The strip ends green, so “Down” belongs beside the handle.
  const leftOf = async (selector: string): Promise<number> =>
    (await lab.lab.locator(selector).first().boundingBox())!.x;
  expect(await leftOf('.q-strip-levels > [data-level=down]')).toBeLessThan(
    (await leftOf('.q-strip-handle')) + 30,
  );
  await expect(server).toContainText('stopped');
  await lab.terminal('workstation').focus();
  await lab.run('true');
  await expect(keyMoment).toHaveAttribute('aria-pressed', 'false');
  await expect(step.locator('> p').first(), 'the introduction').toBeHidden();
  await expect(step.locator('.q-point')).toBeInViewport({ ratio: 1 });
  const label = await keyMoment.textContent();
  await page.reload();
  await expect(keyMoment).toHaveText(label!);
  await expect(lab.lab.locator('.q-output-mark').last()).toBeVisible();
  await keyMoment.click();
  await expect(page.locator('.q-announcer')).toContainText('Looking back at');
  await expect(server).toContainText('stopped');
  await expect(lab.lab.locator('.q-status')).toContainText('The API is down');
  await lab.lab.getByRole('button', { name: 'Back to now' }).click();
  await expect(server).not.toContainText('stopped');
});

sampled(test)('the look-back badge leaves the Inside tabs uncovered', async ({ page }) => {
  const lab = new LabPage(page);
  await page.setViewportSize({ width: 1366, height: 768 });
  await lab.open('/webhooks/');
  const step = page.locator('.q-page[data-shown]');
  const solve = async () => {
    for (const prediction of await step.locator('.predict:visible').all())
      await prediction.getByRole('radio').first().check();
    await step.getByRole('button', { name: 'Hint', exact: true }).click();
    await step.getByRole('button', { name: 'Solve this step' }).click();
    await expect(step).toHaveAttribute('data-revealed', { timeout: 60_000 });
  };
  await solve();
  await page.getByRole('button', { name: /^Next/ }).first().click();
  await expect(step).toHaveAttribute('data-page-step', 'mutate');
  await solve();
  await step.getByRole('button', { name: 'Show the key moment' }).click();
  await expect(lab.stage).toHaveAttribute('data-earlier');
  const badgeTop = await lab.stage.evaluate(
    (stage) =>
      stage.getBoundingClientRect().y + parseFloat(getComputedStyle(stage, '::before').top),
  );
  const tabs = (await lab.stage.locator('.q-inside-views').boundingBox())!;
  expect(badgeTop).toBeGreaterThanOrEqual(tabs.y + tabs.height);
});
