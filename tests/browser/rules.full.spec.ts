// A figure with a rule, on /rules/. tests/demos/claims/ checks what the figures show.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { ruleCatalogue, withReturn } from '../../labs/rules/catalogue.ts';
import { readRuleFiles } from '../../labs/rules/files.ts';
import { writeRuleLink } from '../../src/demos/rule/rule-link.ts';
import { readLink, readMark } from '../../src/lab/session/records/lab-link.ts';
import { sampled } from '../sampling.ts';
import { actionOf, BOOT, chooseFromMenu, findPhoneFlaws, finishMove } from './demo-page.ts';
import { LAPTOP, PHONE, SHORT_PHONES, textOf, watchSimulator } from './demo-page.ts';
import { expect, test } from './fixtures.ts';

const ID = 'demo-rule-quorum';
const returning = (expression: string): string => withReturn(readRuleFiles().quorum, expression);
const paneOf = (figure: Locator): Locator => figure.locator('.q-demo-live .q-rule');
const buttonOf = (figure: Locator, name: string): Locator =>
  figure.getByRole('button', { name, exact: true });
const editorOf = (figure: Locator): Locator => paneOf(figure).getByRole('textbox');

async function replaceText(page: Page, figure: Locator, text: string): Promise<void> {
  await expect(editorOf(figure)).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

async function share(figure: Locator, name: string): Promise<string> {
  await chooseFromMenu(figure, name);
  const text = figure.getByLabel('Text to copy');
  await expect(text).toBeVisible();
  const value = await text.inputValue();
  await figure.page().keyboard.press('Escape');
  return value;
}

test('the button shows the change and its damage, with no simulator or editor', async ({
  page,
}) => {
  const simulator = watchSimulator(page);
  page.on('request', (request) => request.url().includes('editor') && simulator.push('editor'));
  await page.setViewportSize(PHONE);
  await page.clock.install();
  await page.goto(`/rules/#${ID}`);
  const figure = page.locator(`#${ID}`);
  const pane = paneOf(figure);
  await expect(figure).toHaveAttribute('data-state', 'open');
  await page.evaluate(() => document.fonts.ready);
  await expect(pane.locator('samp')).toHaveText('quorum(3) → 2');
  const { height } = (await pane.boundingBox())!;

  const actions = JSON.parse((await figure.getAttribute('data-actions'))!);
  for (const { meetsGoal } of actions as { meetsGoal: boolean }[]) {
    await actionOf(figure).click();
    await finishMove(figure);
    if (meetsGoal) break;
  }
  await expect(figure).toHaveAttribute('data-done');
  await expect(pane.locator('del')).toContainText('Math.floor');
  await expect(pane.locator('[data-deciding]')).toHaveText(
    `return ${ruleCatalogue.quorum.change.returns};`,
  );
  await expect(pane.locator('samp')).toHaveText('quorum(3) → 1');
  expect((await pane.boundingBox())!.height).toBe(height);
  expect(await findPhoneFlaws(figure)).toEqual([]);

  await buttonOf(figure, 'Restore the original').click();
  await expect(figure).toHaveAttribute('data-moves', '0');
  await expect(pane.locator('ins, del')).toHaveCount(0);
  expect(simulator).toEqual([]);
});

test('an edit gets its error at its line, runs, and outlives a reload and a restore', async ({
  page,
}) => {
  await page.goto(`/rules/#${ID}`);
  const figure = page.locator(`#${ID}`);
  const pane = paneOf(figure);
  await buttonOf(figure, 'Edit').click();
  await replaceText(page, figure, returning('members -'));
  await page.reload();
  await expect(editorOf(figure)).toContainText('return members -;');
  await editorOf(figure).press('ControlOrMeta+Enter');
  const faulty = editorOf(figure).locator('.cm-problem-line');
  await expect(faulty).toHaveText('return members -;', BOOT);
  await expect(faulty).toHaveAttribute('data-problem', /^Not applied/);
  await expect(page.locator('.q-announcer')).toContainText('Line 4. Not applied');

  await faulty.click();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.type('return members;');
  await expect(figure, 'it keeps its line break').toHaveAttribute(
    'data-edit',
    returning('members'),
  );
  await buttonOf(figure, 'Run').click();
  const call = pane.locator('samp');
  await expect(call).toHaveText('quorum(3) → 3');
  await expect(actionOf(figure)).toBeFocused();
  const before = await actionOf(figure).textContent();
  await actionOf(figure).click();
  await expect(actionOf(figure)).not.toHaveText(before!);
  await chooseFromMenu(figure, 'Reset');
  await expect(actionOf(figure)).toHaveText(before!);
  await expect(call).toHaveText('quorum(3) → 3', BOOT);

  await expect(figure).not.toHaveAttribute('data-linking');
  const href = (await figure.locator('[data-playground]').getAttribute('href'))!;
  const lesson = `playground/${new URL(href).searchParams.get('topology')}`;
  expect(await readLink(lesson, readMark(href)!)).toMatchObject({
    inputs: expect.arrayContaining([
      expect.objectContaining({ input: expect.objectContaining({ text: returning('members') }) }),
    ]),
  });

  await page.reload();
  await expect(call).toHaveText('quorum(3) → 3', BOOT);
  await buttonOf(figure, 'Restore the original').click();
  await expect(call).toHaveText('quorum(3) → 2');
  await buttonOf(figure, 'Bring back my edit').click();
  await expect(editorOf(figure)).toContainText('return members;');
});

test('a link and an embed run their edit, and leave the reader’s own alone', async ({ page }) => {
  await page.goto(`/rules/#${ID}`);
  const figure = page.locator(`#${ID}`);
  const pane = paneOf(figure);
  await buttonOf(figure, 'Edit').click();
  await replaceText(page, figure, returning('members /* <b>sent</b> */'));
  const link = await share(figure, 'Copy link');
  const embed = /src="([^"]+)"/.exec(await share(figure, 'Embed'))![1]!.replaceAll('&amp;', '&');
  await editorOf(figure).focus();
  await replaceText(page, figure, returning('2 /* mine */'));

  for (const url of [embed, link]) {
    await page.goto(url);
    await expect(pane).toBeInViewport();
    await expect(pane).toContainText('This edit came with the link');
    await expect(pane.locator('ins')).toContainText('<b>sent</b>');
    await expect(pane.locator('samp')).toHaveText('quorum(3) → 3', BOOT);
    await expect(page.getByRole('banner')).toHaveCount(url === embed ? 0 : 1);
  }
  await buttonOf(figure, 'Restore the original').click();
  await expect(page).toHaveURL(`/rules/#${ID}`);
  await buttonOf(figure, 'Bring back my edit').click();
  await expect(editorOf(figure)).toContainText('mine');

  await page.goto(link.slice(0, -9));
  await expect(pane).toContainText('The edit in this link is damaged');
  await expect(editorOf(figure)).toContainText('mine');
});

test('on a phone, a call leaves a one-line rule its width', async ({ page }) => {
  const source = 'export function quorum(n) { return n; }';
  const link = await writeRuleLink('/rules/', ID, source);
  await page.setViewportSize(SHORT_PHONES[0]!);
  await page.goto('text' in link ? link.text : link.error);
  const figure = page.locator(`#${ID}`);
  await expect(paneOf(figure).locator('samp')).toHaveText('quorum(3) → 3', BOOT);
  const line = (await paneOf(figure).locator('ins').boundingBox())!;
  const call = (await paneOf(figure).locator('samp').boundingBox())!;
  expect(line.height, 'both have one line').toBeCloseTo(call.height, 0);
});

test('on a phone, a link’s edit opens with its button in view', async ({ page }) => {
  const source = withReturn(readRuleFiles().backends, 'true');
  const link = await writeRuleLink('/rules/', 'demo-rule-backends', source);
  await page.route(/kubernetes-worker/, () => undefined);
  await page.setViewportSize(SHORT_PHONES[1]!);
  await page.goto('text' in link ? link.text : link.error);
  const figure = page.locator('#demo-rule-backends');
  await expect(paneOf(figure).locator('ins')).toBeInViewport();
  await expect(actionOf(figure)).toBeInViewport({ ratio: 1 });
});

sampled(test)(
  'a rule is presented from its recording, whatever the presenter has edited',
  async ({ page }) => {
    await page.setViewportSize(LAPTOP);
    await page.addInitScript(() => {
      localStorage.setItem('quorate:rule-edits:1:quorum', '{"running":"mine"}');
    });
    await page.goto(`/rules/?present#${ID}`);
    const figure = page.locator(`.q-present #${ID}`);
    await expect(figure).toHaveAttribute('data-moves', '0');
    for (const part of [paneOf(figure), figure.getByRole('img'), textOf(figure)])
      await expect(part).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.q-present [aria-busy=true]')).toHaveCount(0);
    await page.keyboard.press('PageDown');
    await expect(figure).toHaveAttribute('data-moves', '1');
  },
);

test('until the live cluster answers, the old sentence gives way', async ({ page }) => {
  await page.route(/kubernetes-worker/, () => undefined);
  await page.goto(readFileSync('tests/host/stored/rule-link-1.txt', 'utf8').trim());
  const figure = page.locator(`#${ID}`);
  await expect(paneOf(figure).locator('ins').last()).toHaveText('return members;');
  await expect(figure.getByText('The cluster is catching up')).toBeVisible();
  await expect(textOf(figure)).toBeHidden();
});
