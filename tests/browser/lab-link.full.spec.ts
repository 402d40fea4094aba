import { readFileSync } from 'node:fs';
import { readLink, readMark } from '../../src/lab/session/records/lab-link.ts';
import type { Sample } from '../host/records/sample-files.ts';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { CREDENTIAL_FILES } from './credentials.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { answerReview, reviewOf } from './review.ts';

test('a shared link opens the same cluster, after a confirmation', async ({ browser, page }) => {
  // This test makes clipboard writes fail, so that the menu shows the link instead.
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl put colour blau');
  await page.getByRole('region', { name: 'Lab', exact: true }).getByText('More').click();
  await expect(lab.lab.getByText('downloaded or shared as a file')).toBeVisible();
  await page.evaluate(() => {
    Object.defineProperty(navigator, 'clipboard', {
      value: { writeText: () => Promise.reject(new Error('refused')) },
    });
  });
  await lab.lab.getByRole('button', { name: 'Copy a link to this cluster' }).click();
  await answerReview(page, 'Copy the link');
  const link = await lab.lab.getByRole('textbox', { name: 'Link to this cluster' }).inputValue();

  const other = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  await other.goto(link);
  const theirs = new LabPage(other);
  const card = other.getByRole('region', { name: 'Shared cluster' });
  await expect(card).toContainText('etcdctl put colour blau on workstation');
  await expect(theirs.screen).toBeHidden();
  expect(await findViolations(other)).toEqual([]);
  await card.getByRole('button', { name: 'Open it' }).click();
  await theirs.expectPrompt();
  await theirs.terminal('workstation').focus();
  await theirs.run('etcdctl get colour');
  await expect(theirs.screen).toContainText(/get colour\s*colour\s*blau/);

  // A reload keeps the shared lab, and the recipient's own lab is unaffected.
  await other.reload();
  await expect(theirs.screen).toContainText('etcdctl get colour');
  await theirs.lab.getByRole('link', { name: 'Back to my lab' }).click();
  await theirs.expectPrompt();
  await expect(theirs.screen).not.toContainText('colour');

  await other.goto(link);
  await expect(theirs.lab).toContainText('saved with it, not in your own lab');
  await theirs.lab.getByRole('button', { name: 'Make this my lab' }).click();
  await expect(other).toHaveURL(/\/quorum\/(#(?!step-)[\w-]+)?$/);
  await expect(theirs.screen).toContainText('etcdctl get colour');
  await expect(theirs.lab).toContainText('This is now your lab.');

  const setItem = await other.evaluateHandle(() => Storage.prototype.setItem);
  await other.evaluate(() => {
    Storage.prototype.setItem = (): never => {
      throw new DOMException('Full', 'QuotaExceededError');
    };
  });
  await theirs.terminal('workstation').focus();
  await theirs.run('echo while full');
  await expect(other.getByText('They’re separate downloads')).toBeVisible();

  // Saving resumes without another command.
  await setItem.evaluate((original) => void (Storage.prototype.setItem = original));
  await expect(other.getByText('Your work isn’t being saved')).toBeHidden({ timeout: 15_000 });
  await other.reload();
  await expect(theirs.screen).toContainText('echo while full');
});

test('the reader sees their credentials before they go out, and can delete them', async ({
  context,
  page,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const lab = new LabPage(page);
  const button = (name: string | RegExp) => lab.lab.getByRole('button', { name });
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await lab.open();
  await lab.solve();
  await lab.expectDone(1);
  await lab.openMore();
  await button(/^Copy a link/).click();
  await expect(lab.lab.locator('.q-copied')).toBeInViewport();
  await expect(page.locator('.q-announcer')).toContainText('Copied.');
  const harmless = await readClipboard();
  expect(harmless).toContain('#lab=');
  await page.keyboard.press('Escape');

  await button(/^Files/).click();
  const files = Object.entries(CREDENTIAL_FILES);
  for (const [name, text] of files) {
    const file = { name, mimeType: 'text/plain', buffer: Buffer.from(text) };
    await lab.lab.locator('.q-files input[type=file]').setInputFiles(file);
    await expect(lab.lab.locator('.q-file-list')).toContainText(name);
  }
  await button(/^Files/).click();
  await lab.openMore();
  for (const way of [/^Copy a link/, /^Copy the code/]) {
    await button(way).press('Enter');
    for (const [, text] of files) await expect(reviewOf(page)).toContainText(text);
    await expect(reviewOf(page).getByRole('listitem')).toHaveText([
      /kubeconfig on workstation: a kubeconfig’s client key/,
      /tls.key on workstation: a private key/,
      /db.yaml on workstation: a password/,
    ]);
    await page.keyboard.press('Enter');
    expect(await findViolations(page, '.q-outgoing')).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(button(way)).toBeFocused();
    expect(await readClipboard()).toBe(harmless);
  }
  await button(/^Copy a link/).click();
  await answerReview(page, 'Copy the link');
  await expect(lab.lab.locator('.q-copied')).toBeInViewport();
  expect(await readClipboard()).not.toBe(harmless);

  await button('Start over').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  const readStorage = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  expect(await readStorage()).toContain('hunter2');
  await lab.expectPrompt();
  await lab.openClock();
  await button('Previous runs').click();
  const other = new LabPage(await context.newPage());
  await other.open();
  await other.openClock();
  await other.lab.getByRole('button', { name: 'Previous runs' }).click();
  await button(/^Delete the run/).click();
  await button('Delete for good').click();
  expect(await readStorage()).not.toContain('hunter2');
  await expect(other.lab.getByText('There are no previous runs.')).toBeVisible();
});

test('erased text is scrubbed, and the rest can be left out', async ({ context, page }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const lab = new LabPage(page);
  const button = (name: RegExp) => lab.lab.getByRole('button', { name });
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText());
  const unpack = async (link: string) => JSON.stringify(await readLink('quorum', readMark(link)!));
  const noise = Buffer.from(crypto.getRandomValues(new Uint8Array(1_500))).toString('hex');
  await lab.open();
  await lab.terminal('workstation').focus();
  await page.keyboard.insertText('hunter2');
  await page.keyboard.press('Control+u');
  await lab.run('echo first');
  await page.keyboard.insertText(`export PASSWORD=${noise}`);
  await lab.run('');

  await lab.openMore();
  await button(/^Copy a link/).click();
  await expect(reviewOf(page)).toContainText('you erased is masked', { timeout: 60_000 });
  await expect(reviewOf(page)).not.toContainText('hunter2');
  await answerReview(page, 'Copy the link');
  const download = page.waitForEvent('download');
  await button(/^Download it as a file/).click();
  const link = await readClipboard();
  expect(readFileSync(await (await download).path(), 'utf8').trim()).toBe(link);
  expect(await unpack(link)).toContain(noise);
  expect(await unpack(link)).not.toContain('hunter2');

  await button(/^Copy the code/).click();
  await reviewOf(page)
    .getByRole('button', { name: /^Share from before/ })
    .click({ timeout: 60_000 });
  await expect(reviewOf(page).locator('pre')).toHaveText('echo first');
  await answerReview(page, 'Copy the code');
  await expect.poll(readClipboard).toContain('<iframe');
  const embedded = await unpack(/src="([^"]+)/.exec(await readClipboard())![1]!);
  expect(embedded).toContain('echo first');
  expect(embedded).not.toMatch(/hunter2|PASSWORD/);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).toContain('hunter2');
});

sampled(test)(
  'a link’s failures are shown under its button, and only while they hold',
  async ({ page }) => {
    const lab = new LabPage(page);
    const copy = lab.lab.getByRole('button', { name: /^Copy a link/ });
    await lab.open();
    await lab.solve();
    await lab.expectDone(1);
    await lab.openMore();
    await copy.click();
    await expect(copy.locator('+ p')).toContainText('Your browser blocked clipboard access');
    await page.keyboard.press('Escape');

    await lab.terminal('workstation').focus();
    await lab.run('echo my own command');
    await page.route('**/ReviewDialog.*', (route) => route.fulfill({ status: 503 }));
    await lab.openMore();
    await copy.click();
    await expect(page.locator('.q-load-notice')).toContainText('The preview of what you share');
    await expect(lab.lab.locator('.q-copied')).toBeHidden();
    await page.unroute('**/ReviewDialog.*');
    await copy.click();
    await expect(reviewOf(page)).toContainText('echo my own command');
    await expect(page.locator('.q-load-notice')).toBeHidden();
  },
);

test('a link from the first release opens with the pod IPs that its commands use', async ({
  page,
}) => {
  const sample = readFileSync('tests/host/records/samples/49e033c/pod-ips.json', 'utf8');
  const { answers, link } = JSON.parse(sample) as Sample;
  await page.goto(link);
  await page.getByRole('button', { name: 'Open it' }).click();
  const lab = new LabPage(page);
  await expect(lab.screen).toContainText('k8s-app=kube-dns', { timeout: 60_000 });
  await lab.expectPrompt();
  await lab.terminal('workstation').focus();
  await lab.run(`echo visits=$(${answers[0]!.ask})`);
  await expect(lab.screen).toContainText(`visits=${answers[0]!.answer}`);
  await expect(lab.lab).not.toContainText(/details may differ|replayed differently/);
});

sampled(test)('a truncated link shows an error and a link back to the lab', async ({ page }) => {
  await page.goto('/quorum/#lab=nothing');
  const lab = new LabPage(page);
  await expect(lab.lab.getByRole('alert')).toContainText('This link is damaged');
  await lab.lab.getByRole('link', { name: 'Back to my lab' }).click();
  await lab.expectPrompt();
});

test('a shared lab opens at its own step, and a reload keeps the page', async ({ page }) => {
  const sample = readFileSync('tests/host/records/samples/aca8c186/halfway-stacked.json', 'utf8');
  const shown = page.locator('.q-page[data-shown]');
  const pages = page.locator('.q-page[data-page-step]');
  const expectStep = async (at: number): Promise<void> =>
    expect(shown).toHaveId((await pages.nth(at).getAttribute('id'))!);
  await page.goto((JSON.parse(sample) as Sample).link);
  await page.getByRole('button', { name: 'Open it' }).click();
  await expect(new LabPage(page).screen).toContainText('sleep 40', { timeout: 60_000 });
  await expectStep(4);
  expect(await page.evaluate(() => localStorage.getItem('quorate:progress:1:stacked'))).toBeNull();

  await page.getByRole('button', { name: /^Back/ }).first().click();
  await expectStep(3);
  await page.reload();
  await expectStep(3);
});
