// The lab's layouts: beside the text, below it, and at full width.
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { chapter, LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';

test('toggles full width by keyboard', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  await lab.open();
  const text = page.locator('main');
  const terminal = lab.terminalPanel;
  const widthOf = async (): Promise<number> => (await terminal.boundingBox())?.width ?? 0;
  await page.evaluate(() => window.scrollTo({ top: 600, behavior: 'instant' }));
  const full = lab.lab.getByRole('button', { name: 'Full width', includeHidden: true });
  await lab.openMore();
  await full.focus();
  const narrow = await widthOf();
  const scrolledTo = await page.evaluate(() => window.scrollY);
  expect(scrolledTo).toBeGreaterThan(500);

  await page.keyboard.press('Enter');
  await expect(full).toHaveAttribute('aria-pressed', 'true');
  await expect(text).toBeHidden();
  await expect(page.getByRole('navigation', { name: 'Main' })).toBeHidden();
  expect(await widthOf()).toBeGreaterThan(1_300);
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl endpoint status --cluster -w table');
  // At full width, the table's header fits on one line.
  await expect(lab.screen.locator('div', { hasText: /ENDPOINT.*ERRORS/ })).toHaveCount(1);

  await lab.openMore();
  await full.focus();
  await page.keyboard.press('Enter');
  await expect(text).toBeVisible();
  expect(await widthOf()).toBe(narrow);
  expect(await page.evaluate(() => window.scrollY)).toBe(scrolledTo);
});

test('in a narrow window, the lab sits between the text and the footer', async ({ page }) => {
  await page.setViewportSize({ width: 1_000, height: 800 });
  await page.goto(chapter);
  const topOf = async (selector: string): Promise<number> =>
    (await page.locator(selector).boundingBox())?.y ?? 0;
  expect(await topOf('main')).toBeLessThan(await topOf('#lab'));
  expect(await topOf('#lab')).toBeLessThan(await topOf('footer'));
  await expect(page.locator('footer')).toHaveCount(1);
});

sampled(test)(
  'every terminal tab of the largest cluster is reachable on a laptop',
  async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    const lab = new LabPage(page);
    await lab.open('/external/');
    await expect(lab.lab.getByRole('tab', { name: 'Workloads' })).toHaveCount(0);
    await lab.lab.getByRole('checkbox', { name: 'Show everything' }).check();
    const hosts = [
      'lb',
      'cp-1',
      'cp-2',
      'cp-3',
      'worker-1',
      'worker-2',
      'etcd-1',
      'etcd-2',
      'etcd-3',
    ];
    for (const host of hosts) await lab.openTerminal(host);
    const tabs = lab.lab.getByRole('tablist', { name: 'Terminals' });
    await expect(tabs.getByRole('tab', { name: 'etcd-3' })).toBeInViewport({ ratio: 0.95 });
    await tabs.getByRole('tab', { name: 'etcd-1' }).click();
    await lab.expectPrompt('etcd-1');

    // The diagram has more room than usual, and keeps it through commands and changes of view.
    const diagramHeight = async (): Promise<number> => (await lab.stage.boundingBox())!.height;
    const height = await diagramHeight();
    expect(height).toBeGreaterThanOrEqual(400);
    await lab.terminal('etcd-1').focus();
    await lab.run('true');
    expect(await diagramHeight()).toBe(height);
    await lab.run('seq 12');
    await expect.poll(diagramHeight).toBeLessThan(height);
    const shrunk = await diagramHeight();
    const terminals = lab.lab.getByRole('region', { name: 'Terminals' });
    const box = await terminals.boundingBox();
    for (const name of ['Workloads', 'Inside', 'Requests', 'Architecture']) {
      await lab.lab.getByRole('tab', { name }).click();
      expect(await terminals.boundingBox(), name).toEqual(box);
      // Inside has its own time axis, so it also takes the strips' 48 pixels.
      expect(await diagramHeight(), name).toBe(name === 'Inside' ? shrunk + 48 : shrunk);
    }
    // After very long output, a view would have no room.
    await lab.terminal('etcd-1').focus();
    await lab.run('seq 100');
    await expect.poll(diagramHeight).toBeLessThan(200);
    await lab.lab.getByRole('tab', { name: 'Workloads' }).click();
    await expect.poll(diagramHeight).toBe(height);
  },
);

sampled(test)('typing in a resized terminal doesn’t scroll the chapter text', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const lab = new LabPage(page);
  await lab.open('/leases/');
  await lab.terminal('workstation').focus();
  await lab.run('seq 60');
  const scrolledTo = await page.evaluate(() => window.scrollY);
  const maximize = lab.lab.getByRole('button', { name: 'Maximize terminal' });
  const countRows = (): Promise<number> => lab.screen.locator('> div').count();
  await maximize.click();
  await expect.poll(countRows).toBeGreaterThan(30);
  await lab.run('echo tall');
  await maximize.click();
  await expect.poll(countRows).toBeLessThan(30);
  await lab.run('pwd');
  expect(await page.evaluate(() => window.scrollY)).toBe(scrolledTo);

  // A click in the empty space below the last row must also focus the terminal.
  await lab.terminal('workstation').blur();
  const box = (await lab.lab.locator('.q-screens').boundingBox())!;
  await page.mouse.click(box.x + 100, box.y + box.height - 4);
  await expect(lab.terminal('workstation')).toBeFocused();
  await lab.run('echo a b');
  expect(await page.evaluate(() => window.scrollY)).toBe(scrolledTo);
});
