// Shuffled options, a checkpoint, review, the drill and the on-call check.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { hostIndexOf } from '../../labs/host/protocol/attempt.ts';
import type { Course } from '../../src/progress/course.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';
import { answerReview, reviewOf } from './review.ts';

const SEED: object = JSON.parse(readFileSync('tests/host/stored/option-seed-1.json', 'utf8'));
const SLOW = { timeout: 60_000 };
const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });
const nextStep = (page: Page): Locator =>
  page.getByRole('navigation', { name: 'Recommended next' }).getByRole('link');
const store = (page: Page, texts: object): Promise<void> =>
  page.evaluate((all) => void Object.assign(localStorage, all), texts);

test.describe.configure({ timeout: 180_000 });

test('the course’s options are shuffled for each reader, and a team’s aren’t', async ({ page }) => {
  // A phone doesn't boot the labs.
  await page.setViewportSize({ width: 390, height: 844 });
  const orders = (): Promise<string[]> =>
    page
      .locator('q-choice:defined')
      .evaluateAll((all) =>
        all.map((one) => [...one.querySelectorAll('input')].map(({ value }) => value).join('')),
      );
  await page.goto('/scheduler/');
  const own = await orders();
  await page.reload();
  expect(await orders()).toEqual(own);
  await store(page, SEED);
  await page.reload();
  expect((await orders()).join(' ')).toBe('201 01 012 201 201 021 102 102');
  await expect(page.locator('#step-full label')).toHaveText(['Five', 'Four', 'Two']);
  await useTeamPage(page, 'quorum');
  await page.goto('/quorum/');
  expect((await orders()).join(' ')).toMatch(/^(012?3? ?)+$/);
});

test('Essentials leads through its checkpoint and a review to its ending', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const { parts } = (await (await page.request.get('/course.json')).json()) as Course;
  await page.goto('/essentials/finish/');
  await expect(page.getByRole('heading', { name: /haven’t finished/ })).toBeVisible();
  await expect(page.locator('.q-practice li')).toHaveCount(4);
  await page.goto('/review/');
  await expect(page.getByRole('heading', { name: 'Nothing is due' })).toBeVisible();
  for (const { guided, id } of parts[0]!.chapters.flatMap(({ labs }) => labs)) {
    await store(page, { [`quorate:progress:1:${id}`]: JSON.stringify(guided) });
  }
  await page.goto('/essentials/high-availability/#what-you-can-now-explain');
  await nextStep(page).click();
  await button(page, 'Start the checkpoint').click();
  let diagrams = 0;
  for (let number = 1; number <= 8; number++) {
    await expect(page.locator('.q-position')).toContainText(`${number} of 9`);
    await expect(page.getByText('Loading the diagram')).toHaveCount(0);
    await button(page, 'I don’t know').click();
    await expect(page.locator('.verdict')).toContainText('Answer:');
    diagrams += await page.locator('.q-scene svg').count();
    if (number === 4) await page.reload();
    await button(page, 'Next').click();
  }
  expect(diagrams).toBe(2);
  await button(page, 'I don’t know').click();
  await button(page, 'See your result').click();
  await expect(page.getByRole('heading', { name: '0 of 9 right' })).toBeInViewport();
  await expect(page.locator('.q-marked a[href^="/essentials/"][href*="#"]')).toHaveCount(9);
  await expect(nextStep(page)).toHaveAttribute('href', /^\/essentials\/.*#/);

  await page.goto('/progress/');
  await expect(page.getByRole('heading', { name: 'You’ve completed Essentials' })).toBeInViewport();
  const row = page.locator('.q-part-table tr', { hasText: 'Essentials Completed' });
  await expect(row.getByRole('cell')).toHaveText(['3 of 3', '0 of 9', '0 of 1 right']);
  await expect(page.getByText('8 questions are due for review.')).toBeVisible();
  await expect(page.getByText('Questions you missed (8)')).toBeVisible();
  await expect(page.getByRole('link', { name: /^Continue/ })).toHaveAttribute(
    'href',
    '/essentials/finish/',
  );
  await expect(page.locator('a[href="/checkpoints/essentials/"] .finished')).toHaveCount(1);
  await page.getByRole('link', { name: 'Review now' }).click();
  for (let number = 1; number <= 8; number++) {
    await page.getByRole('radio').first().check();
    await button(page, 'Check').click();
    const isRight =
      (await page.locator('.q-options label').first().getAttribute('data-mark')) === 'right';
    await expect(page.locator('.verdict strong')).toHaveText(isRight ? 'Right.' : 'No.');
    await button(page, number < 8 ? 'Next' : 'Finish').click();
  }
  await expect(nextStep(page)).toHaveAttribute('href', '/essentials/finish/');
  await page.goto('/progress/');
  await expect(page.getByText('Nothing is due for review.')).toBeVisible();
  await page.goBack();
  await expect(page.getByRole('heading', { name: /of 8 right/ })).toBeVisible();
  await nextStep(page).click();
  await expect(page.getByRole('heading', { name: 'You’ve finished Essentials' })).toBeInViewport();
  await expect(nextStep(page)).toHaveAttribute('href', '/designer/');
  await expect(page.locator('figure .q-diagram:visible')).toHaveCount(1);
  await expect(page.locator('.pagination-links')).toBeHidden();
  expect(await findViolations(page)).toEqual([]);
});

test('the drill hides the cause until it’s named, then breaks another', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/essentials/control-plane/#your-turn-which-component-is-down');
  await store(page, SEED);
  await page.getByRole('button', { name: 'Show the explanation now' }).click();
  await page.getByRole('link', { name: 'Break another' }).click();
  await expect(page.getByRole('link', { name: /^Ask me about all/ })).toHaveAttribute(
    'href',
    '?from=all',
  );
  await store(page, {
    'quorate:progress:1:essentials-control-plane': '["scheduler","controllers","outage"]',
  });
  await page.reload();
  await button(page, 'kubectl get nodes').click();
  await expect(page.locator('.xterm-rows')).toContainText(/get nodes.*(worker-1|EOF|rror)/s, SLOW);
  await expect(page.locator('.q-screens')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.q-scene')).toHaveCount(0);
  const cause = page.locator('label[data-mark=right]');
  await button(page, 'I don’t know').click();
  await expect(page.locator('.q-scene svg')).toHaveAccessibleName(/stopped/);
  await expect(button(page, 'Break another')).toBeInViewport();
  expect(await findViolations(page, 'main')).toEqual([]);
  const first = await cause.innerText();
  const closed = page
    .workers()
    .find((one) => one.url().includes('kubernetes'))!
    .waitForEvent('close');
  await button(page, 'Break another').click();
  await closed;
  await button(page, 'I don’t know').click();
  await expect(cause).not.toHaveText(first);
});

test('an on-call check has no hints, survives a reload, and its result can be sent', async ({
  page,
  browser,
}) => {
  const lab = new LabPage(page);
  const fix = `ssh worker-${hostIndexOf('1aaaaa', 2) + 1} systemctl enable --now kubelet`;
  await page.goto('/on-call-check/');
  await page.getByRole('link', { name: 'Take it yourself' }).click();
  await expect(button(page, 'Start the clock')).toBeVisible();
  await page.goto(
    '/on-call-check/?attempts=node-not-ready.1aaaaa,no-room.1aaaaa,drain-stuck.1aaaaa',
  );
  await button(page, 'Start the clock').click();
  await page.getByRole('link', { name: /NotReady/ }).click();
  await expect(button(page, 'Check my fix')).toBeEnabled(SLOW);
  await expect(page.getByRole('button', { name: /hint|live status|solution/i })).toHaveCount(0);
  await lab.terminal('workstation').focus();
  await lab.run('incident solution # <b>x</b>');
  await expect(lab.screen).toContainText('on-call check');
  await lab.run('hostname');
  await button(page, 'Undo').click();
  await expect(lab.lab).toContainText('Undid', SLOW);
  await lab.terminal('workstation').focus();
  await lab.run(fix);
  await page.reload();
  await expect(page.locator('.q-check-clock')).toContainText(/4[2-4]:\d\d left/);
  await button(page, 'Check my fix').click(SLOW);
  const result = page.locator('.q-debrief .q-result');
  await expect(result).toContainText('after opening the ticket, with no hints', SLOW);
  const [timing] = (await result.innerText()).split(',');
  await expect(lab.screen).not.toContainText('cluster time');
  await nextStep(page).click(SLOW);
  page.once('dialog', (dialog) => void dialog.accept());
  await button(page, 'End the check now').click();
  const link = page.getByLabel('Link to this result');
  await button(page, 'Copy link').click();
  await expect(reviewOf(page)).toContainText('incident solution # <b>x</b>');
  await expect(link).toHaveCount(0);
  await answerReview(page, 'Copy the link');
  await expect(link).toHaveValue(/#result=/);

  const other = await (await browser.newContext()).newPage();
  await other.goto(await link.inputValue());
  await expect(other.getByRole('heading', { name: '1 of 3 incidents fixed' })).toBeVisible();
  await expect(other.getByText('Self-reported:')).toBeVisible();
  const outcome = other.locator('.q-outcome').first();
  await expect(outcome).toContainText(/Fixed \d.*was disabled.*0 s for customers/s);
  await expect(outcome).toContainText(timing!);
  await expect(outcome.locator('kbd')).toHaveText([
    'incident solution # <b>x</b>',
    'hostname',
    fix,
  ]);
  await expect(outcome.locator('li', { hasText: 'undone' })).toHaveText([/hostname/]);
  await expect(outcome).not.toContainText(/outside the check|resolved this cause/);
});
