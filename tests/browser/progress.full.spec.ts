// The progress page, and progress on a learning path.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words } from '../../labs/lessons/kubelet/steps.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';

const SAMPLE = 'tests/host/stored/progress-file-1.json';

async function importFile(page: Page, buffer: Buffer): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Import progress' }).click();
  await (await chooser).setFiles({ name: 'p.json', mimeType: 'application/json', buffer });
}

test('progress is shown, exported, imported and printed', { tag: '@smoke' }, async ({ page }) => {
  await page.goto('/start/');
  const question = page.locator('q-quiz q-choice').first();
  const right = Number(await question.getAttribute('data-right'));
  const answer = async (option: number): Promise<void> => {
    await question.locator(`input[value="${option}"]`).check();
    await question.getByRole('button', { name: 'Check' }).click();
  };
  await answer(right === 0 ? 1 : 0);
  await answer(right);

  await page.goto('/progress/');
  const cells = page.locator('tr', { has: page.locator('[href="/start/"]') }).getByRole('cell');
  await expect(cells).toHaveText(['–', '–', '0 of 3', '1 of 3']);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export progress' }).click();
  const exported = readFileSync(await (await download).path());

  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(page.getByText('No progress in this browser yet.')).toBeVisible();
  await expect(page.getByRole('link', { name: /^Start:/ })).toHaveAttribute(
    'href',
    '/essentials/control-plane/',
  );
  const outcome = page.locator('[data-field=outcome]');
  const markup = { type: 'quorate-progress', format: 1, labs: { '<b>x</b>': 1 } };
  await importFile(page, Buffer.from(JSON.stringify(markup)));
  await expect(outcome).toContainText('The file is damaged: “<b>x</b>” in “labs” is invalid.');
  await importFile(page, exported);
  await expect(outcome).toHaveText('Added 1 answer.');
  await expect(cells).toHaveText(['–', '–', '0 of 3', '1 of 3']);
  await importFile(page, readFileSync(SAMPLE));
  await expect(page.locator('[data-incident-row=node-not-ready]')).toContainText('with 1 hint');
  await expect(page.getByRole('link', { name: /^Continue/ })).toHaveAttribute('href', /quorum\/$/);

  await page.getByLabel('Your name').fill('Test name');
  const pdf = await page.pdf({ format: 'Letter' });
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)!.length).toBeLessThanOrEqual(2);
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByText('Test name')).toBeVisible();
  await expect(page.getByText('Self-reported.', { exact: true })).toBeVisible();
  await expect(page.getByRole('button')).toHaveCount(0);
});

test('a rehearsal counts as progress', async ({ page, request }) => {
  const { labs, title } = (await (await request.get('/pages.json')).json())[
    '/rehearse/restore-etcd/'
  ];
  const { guided, id } = labs[0];
  const stored = { [`quorate:progress:1:${id}`]: JSON.stringify(guided.slice(0, 1)) };
  await page.addInitScript((values) => Object.assign(localStorage, values), stored);
  await page.goto('/progress/');
  await expect(page.locator('.q-other-labs tbody tr')).toHaveText([
    `${title}1 of ${guided.length}`,
  ]);
  await expect(page.getByText('No progress in this browser yet.')).toBeHidden();
});

test('a chapter stays complete when it gains a step, and full storage offers an export', async ({
  page,
}) => {
  await page.goto('/start/');
  await page.evaluate(() => {
    const passed = ['find', 'secret', 'delete-key', 'fill', 'delete-object', 'make-room'];
    localStorage.setItem('quorate:progress:1:etcd', JSON.stringify(passed));
    dispatchEvent(new Event('quorate:progress-changed'));
    for (let size = 2 ** 23, count = 0; size >= 1; count++) {
      try {
        localStorage.setItem(String(count), 'x'.repeat(size));
      } catch {
        size /= 2;
      }
    }
  });
  const chapter = page.locator('a[data-chapter-lab=etcd][data-new-step]');
  // The essay keeps its sidebar in the menu.
  const menu = page.locator('.sl-menu-button');
  await menu.click();
  await page.locator('#starlight__sidebar').getByText('Control plane', { exact: true }).click();
  await expect(chapter.getByRole('img', { name: 'Finished' })).toBeVisible();
  await menu.click();

  const question = page.locator('q-quiz q-choice').first();
  await question.getByRole('radio').first().check();
  await question.getByRole('button', { name: 'Check' }).click();
  const notice = page.getByRole('region', { name: 'Browser storage' });
  await expect(notice).toContainText('Your work isn’t being saved');
  expect(await findViolations(page, '.q-storage-notice')).toEqual([]);
  const wouldPrompt = (): Promise<boolean> =>
    page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  expect(await wouldPrompt()).toBe(true);
  const download = page.waitForEvent('download');
  await notice.getByRole('button', { name: 'Export progress' }).click();
  const { labs, pages } = JSON.parse(readFileSync(await (await download).path(), 'utf8'));
  expect(labs.etcd).toHaveLength(6);
  expect(Object.keys(pages['/start/'].answers)).toHaveLength(1);
  expect(await wouldPrompt()).toBe(false);
  await notice.getByRole('button', { name: 'Close' }).click();
  await expect(notice).toBeHidden();

  await page.evaluate(() => localStorage.clear());
  const readAnswers = () => page.evaluate(() => localStorage['quorate:answers:1:/start']);
  await expect.poll(readAnswers, { timeout: 15_000 }).toBeDefined();
});

test('a learning path shows lab, Your turn and incident progress separately', async ({ page }) => {
  const pass = (steps: typeof words.steps): Promise<void> =>
    page.evaluate(
      (text) => localStorage.setItem('quorate:progress:1:kubelet', text),
      JSON.stringify(steps.map(({ id }) => id)),
    );
  await page.goto('/progress/');
  await importFile(page, readFileSync(SAMPLE));
  await expect(page.locator('[data-field=outcome]')).toContainText('Added');
  await page.evaluate(() => localStorage.setItem('quorate:lab-edition:1:kubelet', '2'));
  await pass(words.steps.filter((step) => !step.isUnguided));
  await page.goto('/paths/on-call/');
  const items = page.locator('.q-path li');
  await expect(items.first()).toContainText(/Lab completed\s*Your turn: to do/);
  await expect(items.nth(-3)).toContainText('Resolved with 1 hint');
  await expect(items.last()).toContainText('Incident');
  await expect(items.last()).not.toContainText('Resolved');
  await pass(words.steps);
  await page.reload();
  await expect(items.first()).toContainText('Your turn: done');
});
