// Restoring a lab and a reader's answers after a reload.
import { readFileSync } from 'node:fs';
import { formatProgressFile } from '../../src/progress/file/progress-file.ts';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';

test('a reload restores the lab', { tag: '@firefox' }, async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl endpoint status --cluster -w table');
  await lab.expectDone(1);
  await lab.run('etcdctl put course started; marker=kept');
  await lab.expectDone(2);
  await lab.perform(lab.machine('etcd-2'), 'Stop etcd');
  await lab.terminal('workstation').focus();
  await page.keyboard.type('echo half');
  await expect(lab.screen).toContainText('echo half');

  await page.reload();
  await expect(lab.screen).toContainText(/marker=kept.*OK.*echo half/s, { timeout: 20_000 });
  await lab.expectDone(2);
  await expect(lab.machine('etcd-2')).toHaveAccessibleName(/stopped/);
  await lab.terminal('workstation').focus();
  await lab.run(' $marker; etcdctl get course');
  await expect(lab.screen).toContainText(/half kept.*started/s);
  await page.keyboard.press('ArrowUp');
  await expect(lab.screen).toContainText(/started.*\$marker; etcdctl get course/s);
});

test('an import in another tab ticks an open lab, and Undo keeps that', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('ls');
  const other = await page.context().newPage();
  await other.goto('/progress/');
  const file = formatProgressFile(
    { labs: { quorum: ['leader'] }, pages: {}, incidents: {} },
    '2027-01-01',
  );
  await other
    .locator('input[type=file]')
    .setInputFiles({ name: 'progress.json', mimeType: 'text/plain', buffer: Buffer.from(file) });
  await lab.expectDone(1);
  await other.close();
  await lab.lab.getByRole('button', { name: 'Undo' }).click();
  await expect(lab.lab).toContainText('Undid ls');
  await lab.expectDone(1);
});

test('answers and predictions survive a reload', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  await page.goto('/quorum/');
  const prediction = page.locator('q-choice.predict').first();
  await prediction.getByRole('radio').first().check();
  const result = page.locator('.prediction-result').first();
  await result.getByRole('button', { name: 'Show it now' }).click();
  const verdict = await result.locator('.verdict').innerText();
  await page.reload();
  await expect(result.locator('.verdict')).toHaveText(verdict);
  await expect(prediction.getByRole('radio').first()).toBeChecked();

  await page.goto('/leases/#quiz');
  const quiz = page.locator('q-quiz');
  const questions = await quiz.locator('q-choice').all();
  for (const question of questions) {
    await question.getByRole('radio').last().check();
    await question.getByRole('button', { name: 'Check' }).click();
  }
  const score = await quiz.locator('.score').innerText();
  expect(score).toContain(`of ${questions.length} right`);

  await page.reload();
  await expect(quiz.locator('.score')).toHaveText(score);
});

sampled(test)('a long replay shows its progress, and offers to start over', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl endpoint status --cluster -w table');
  await lab.expectDone(1);
  // Two days of virtual time, which no machine can replay instantly.
  await page.evaluate(() => {
    const key = 'quorate:record:quorum';
    const head = JSON.parse(localStorage.getItem(key)!) as { endUs: number };
    addEventListener('pagehide', () => {
      localStorage.setItem(key, JSON.stringify({ ...head, endUs: 172_800_000_000 }));
    });
  });
  await page.reload();
  await expect(lab.lab.getByText('Restoring your lab')).toBeVisible({ timeout: 15_000 });
  await expect(lab.lab.getByRole('progressbar', { name: 'Restoring your lab' })).toBeVisible();
  await lab.lab.getByRole('button', { name: 'Start over instead' }).click();
  await lab.expectPrompt();
  await expect(lab.progress).toHaveAccessibleName(/^0 of/);
});

test('names the first saved command that replays differently', async ({ page }) => {
  const lab = new LabPage(page);
  const sample = readFileSync('tests/host/stored/record-2.json', 'utf8');
  await page.addInitScript(
    (stored) => {
      for (const [key, text] of Object.entries(stored)) {
        localStorage.setItem(key, text.replace('"code":0', '"code":7'));
      }
    },
    JSON.parse(sample) as Record<string, string>,
  );
  await lab.open();
  await expect(lab.lab.getByText('This lab replayed differently')).toContainText(
    /etcdctl endpoint status.*status 7; this time it exited with status 0/,
  );
});
