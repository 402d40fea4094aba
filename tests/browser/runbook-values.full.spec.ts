import type { Locator, Page } from '@playwright/test';
import { readRehearsals } from '../../src/runbooks/compose-rehearsal.ts';
import { expect, test } from './fixtures.ts';

const REPLACE = '/reference/runbooks/replace-member/stacked/';
const PEERS = [1, 2, 3].map((n) => `cp-${n}=https://10.0.0.2${n}:2380`).join();
const TOKEN = 'abcdef.0123456789abcdef';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

const field = (page: Page, variable: string): Locator =>
  page.locator(`[data-field="${variable}"] :is(input, textarea)`).first();
const block = (page: Page, text: string): Locator =>
  page.locator('.expressive-code figure', { hasText: text }).first();
const readClipboard = (page: Page): Promise<string> =>
  page.evaluate(() => navigator.clipboard.readText());
const readStorage = (page: Page): Promise<string> =>
  page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href]));

async function copy(page: Page, figure: Locator): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await figure.locator('.copy button').click();
  await expect.poll(() => readClipboard(page)).not.toBe('');
  return readClipboard(page);
}

test('with the lab’s values, each block copies what the rehearsal runs', async ({ page }) => {
  await page.goto(REPLACE);
  const removal = block(page, 'check_quorum_without "$ID"');
  await expect(removal.locator('.copy button')).toBeHidden();
  await removal.getByRole('button', { name: 'Not ready to copy. Enter FAILED first.' }).click();
  await expect(page.getByLabel('The member to remove')).toBeFocused();

  await field(page, 'PEERS').fill(PEERS.replaceAll(',', '\n'));
  await field(page, 'DATA').fill('/var/lib/etcd');
  await field(page, 'CLUSTER').fill(`ETCD_INITIAL_CLUSTER="${PEERS}"`);
  await field(page, 'FAILED').fill('cp-3; reboot');
  await expect(field(page, 'FAILED')).toHaveAccessibleDescription('A name can’t contain “;”.');
  await expect(removal).toContainText('Correct FAILED first.');
  await field(page, 'FAILED').fill('cp-3');
  await expect(page.locator('.q-lacking').filter({ visible: true })).toHaveCount(0);
  await page.getByRole('button', { name: /^Copy grep -B2/ }).click();
  await expect.poll(() => readClipboard(page)).toMatch(/^grep -B2 'name: etcd-data' .*\/\/p'$/);
  await expect(removal.locator('.title')).toHaveText(
    'One healthy control-plane node (cp-1 or cp-2)',
  );

  await page
    .locator('details')
    .evaluateAll((all) => all.map((fold) => fold.toggleAttribute('open')));
  const { text } = readRehearsals().find(({ name }) => name === 'replace-etcd-member')!;
  const rehearsed = text.match(/(?<=^```sh title.*\n)[^]*?(?=\n```)/gm)!;
  const figures = await page.locator('figure:has(pre[data-language="sh"])').all();
  // The last two blocks are the way back.
  expect(figures).toHaveLength(rehearsed.length + 2);
  for (const [at, code] of rehearsed.entries()) {
    expect(await copy(page, figures[at]!)).toBe(code);
    const shown = await figures[at]!.locator('pre').innerText();
    expect(shown.split(/\s+/).filter(Boolean)).toEqual(code.split(/\s+/));
  }
});

test('a run survives a reload, and its victim doesn’t reach the next one', async ({ page }) => {
  await page.goto(REPLACE);
  const tick = page.getByRole('checkbox', { name: '1. Enter your values' });
  await field(page, 'PEERS').fill(PEERS);
  await field(page, 'FAILED').fill('cp-3');
  await tick.check();
  await page.reload();
  await expect(tick).toBeChecked();
  await expect(field(page, 'FAILED')).toHaveValue('cp-3');

  await page.getByRole('button', { name: 'Copy as Markdown' }).click();
  await expect.poll(() => readClipboard(page)).toContain('### 1. Enter your values (done)');
  await expect(page.locator('.q-runbook-toolbar')).toContainText('It lacks DATA and CLUSTER.');
  expect(await readClipboard(page)).toContain('The failed host (cp-3)\n\n```sh\nFAILED=cp-3\n');

  await page.goto('/reference/runbooks/back-up/stacked/');
  await expect(field(page, 'PEERS')).toHaveValue('');
  await page.getByRole('button', { name: /^Use the list .*: cp-1 \(10\.0\.0\.21\), cp-2/ }).click();
  await expect(field(page, 'PEERS')).toHaveValue(PEERS.replaceAll(',', '\n'));
  await page.goto(REPLACE);
  await expect(field(page, 'FAILED')).toHaveAccessibleDescription(/^This was cleared when you/);
  await expect(field(page, 'PEERS')).toHaveValue(PEERS);
  await page.reload();
  await expect(field(page, 'PEERS')).toHaveValue(PEERS);
  await expect(field(page, 'FAILED')).toHaveValue('');

  await page.getByRole('button', { name: 'Clear all runbooks' }).click();
  await expect(tick).not.toBeChecked();
  await expect(block(page, 'ETCDCTL_CACERT=')).not.toContainText('cp-1');
  expect(await readStorage(page)).not.toContain('runbook-run');
  await page.getByRole('button', { name: 'Undo' }).click();
  expect(await readStorage(page)).toContain('back-up');
  await expect(field(page, 'PEERS')).toHaveValue(PEERS);
});

test('after Back, no block names a host from the victim that was cleared', async ({ page }) => {
  await page.goto(REPLACE);
  const title = block(page, 'etcdctl member promote').locator('.title');
  await field(page, 'PEERS').fill(PEERS);
  await field(page, 'FAILED').fill('cp-3');
  await page.goto('/reference/runbooks/restore/stacked/');
  await expect(page.getByRole('link', { name: 'rehearse its main steps' })).toBeVisible();
  await page.goBack();
  await expect(field(page, 'PEERS')).toHaveValue(PEERS);
  await expect(title).toHaveText('One healthy control-plane node');

  // Playwright turns the back/forward cache off, so this is the event that it would send.
  await field(page, 'FAILED').fill('cp-3');
  await expect(title).toContainText('(cp-1 or cp-2)');
  await page.evaluate(() =>
    dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })),
  );
  await expect(field(page, 'FAILED')).toHaveValue('');
  await expect(title).toHaveText('One healthy control-plane node');
});

test('each node of an upgrade has its own name and ticks', async ({ page }) => {
  await page.goto('/reference/kubeadm-runbooks/upgrade/');
  const worker = page.getByLabel('The worker that you’re upgrading now');
  const drain = page.locator('.expressive-code figure', { hasText: 'kubectl drain' }).last();
  const tick = page.getByRole('checkbox', { name: /Drain the worker/ });
  const press = (name: string): Promise<void> => page.getByRole('button', { name }).click();
  await page.getByLabel('whose kubelet you’re upgrading now').fill('cp-3');
  await expect(drain).toContainText('Enter NODE first.');
  await tick.click();
  await expect(tick).not.toBeChecked();
  await expect(worker).toBeFocused();

  const firstTick = page.getByRole('checkbox', { name: /Upgrade kubeadm on the worker/ });
  await worker.fill('wroker-1');
  await firstTick.check();
  await worker.fill('worker-1');
  await expect(firstTick).not.toBeChecked();
  await press('Fix a typo');
  await expect(page.getByText('The checkmarks of wroker-1 now belong to worker-1.')).toBeVisible();
  await press('Undo that');
  await press('Fix a typo');
  await expect(firstTick).toBeChecked();

  const warning = page.getByText('worker-1 may still be cordoned').last();
  await tick.check();
  await worker.fill('worker-2');
  await expect(warning).toBeVisible();
  await expect(page.getByRole('button', { name: 'Fix a typo' })).toBeHidden();
  await press('Go back to worker-1');
  await press('Mark worker-1 as done');
  await expect(warning).toBeHidden();
  await press('Start the next worker');
  await expect(worker).toBeFocused();
  await expect(drain.locator('.copy button')).toBeHidden();

  await page.keyboard.type('worker-2');
  await page.goto('/reference/kubeadm-runbooks/');
  await page.goBack();
  await expect(page.locator('.outline')).toContainText('worker-1: done worker-2: not started');
  await expect(tick).not.toBeChecked();
  expect(await copy(page, drain)).toMatch(/^NODE=worker-2\n/);
  await field(page, 'VERSION').fill('1.36.3');
  await expect(
    page.getByRole('button', { name: /^Copy.*Upgrade kubeadm on the worker.*worker-2/ }),
  ).toBeVisible();
  await press('worker-1: done');
  await expect(tick).toBeChecked();
  await press('Clear the checkmarks of worker-1');
  await expect(tick).not.toBeChecked();
});

test('a join command is copied, but never stored, printed or exported', async ({ page }) => {
  await page.goto('/reference/kubeadm-runbooks/add-worker/');
  const hash = `sha256:${'12'.repeat(32)}`;
  const join = `kubeadm join lb:6443 --token ${TOKEN} --discovery-token-ca-cert-hash ${hash}`;
  await field(page, 'PATCHES').fill('none');
  await field(page, 'JOIN').fill(join);
  expect(await copy(page, block(page, 'check_join_command &&'))).toContain(`JOIN='${join}'\n`);
  await page.getByRole('button', { name: 'Copy as Markdown' }).click();
  await expect.poll(() => readClipboard(page)).toContain('# Add a worker');
  expect(await readClipboard(page)).not.toContain(TOKEN);
  expect(await readStorage(page)).not.toContain(TOKEN);

  await page.emulateMedia({ media: 'print' });
  await expect(field(page, 'JOIN')).toBeHidden();
  await expect(block(page, 'check_join_command &&')).toContainText('PATCHES=none');
  await expect(page.locator('main')).not.toContainText(TOKEN);
});

test('naming another node takes back the confirmation that it’s off', async ({ page }) => {
  await page.goto('/reference/kubeadm-runbooks/remove-dead-worker/');
  const deletion = block(page, 'kubectl delete node');
  await field(page, 'NODE').fill('worker-1');
  await field(page, 'POWERED_OFF').check();
  expect(await copy(page, deletion)).toMatch(/^NODE=worker-1\nPOWERED_OFF=yes\n/);
  await field(page, 'NODE').fill('worker-2');
  await expect(field(page, 'POWERED_OFF')).not.toBeChecked();
  await expect(deletion).toContainText('Confirm POWERED_OFF first.');
});

test('a rehearsal has the runbook’s folds, and leaves the runbook empty', async ({ page }) => {
  await page.goto('/rehearse/replace-etcd-member/');
  const checks = page.locator('details', { hasText: 'Required: paste the checks' });
  await expect(checks.locator('q-run').first()).toBeHidden();
  await checks.locator('summary').click();
  await expect(checks.locator('q-run').first()).toBeVisible();
  await page.goto(REPLACE);
  await expect(block(page, 'ETCDCTL_CACERT=')).toContainText('Enter PEERS first.');
});
