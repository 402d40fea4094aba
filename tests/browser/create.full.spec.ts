// Tests /create/ the way a team meets it: paste a runbook, run it, test it and share it.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { decodeLabFileLink } from '../../labs/host/protocol/lab-file-link.ts';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { answerReview, reviewOf } from './review.ts';

const RUNBOOK = `# Cordon [one] node

\`\`\`sh
kubectl cordon worker-1
kubectl get node worker-9
\`\`\`
`;

const TEAM_RUNBOOK = `# Replace a node

\`\`\`bash
kubectl cordon <node-name>
terraform apply
\`\`\`
`;

function locate(page: Page) {
  const text = page.locator('.q-create');
  return {
    text,
    editor: text.getByRole('textbox', { name: 'The lab’s Markdown' }),
    results: text.getByRole('region', { name: 'Results' }),
    click: (name: string | RegExp) => text.getByRole('button', { name, exact: true }).click(),
  };
}

test('pastes, tests, runs and shares a runbook, and keeps every draft', async ({ page }) => {
  test.slow();
  const lab = new LabPage(page);
  const { click, editor, results, text } = locate(page);
  await lab.open('/create/');
  await expect(editor).toContainText('Take a worker out');
  const [frame, card] = [page.locator('.q-create-editor'), page.locator('.q-dock.is-docked')];
  await expect(async () => {
    const [above, below] = [await frame.boundingBox(), await card.boundingBox()];
    expect(above!.y + above!.height).toBeLessThanOrEqual(below!.y);
  }).toPass();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();

  await paste(page, RUNBOOK);
  await expect(editor).not.toContainText('Take a worker out');
  await expect(text).toContainText('The lab is running a different text.');

  await click('Test');
  await expect(results).toContainText('The test failed.', { timeout: 60_000 });
  await expect(results).toContainText('nodes "worker-9" not found');
  await expect(page.locator('.cm-lint-marker-error')).toHaveCount(1);
  expect(await findViolations(page, '.q-create')).toEqual([]);
  await click(/^Line 5:/);
  await expect(editor).toBeFocused();
  for (const key of ['End', 'Backspace', '2']) await page.keyboard.press(key);
  await page.keyboard.press('Tab');
  await expect(editor).not.toBeFocused();
  await click('Test');
  await expect(results).toContainText('✓ 2 commands without a check', { timeout: 60_000 });
  await expect(results).toContainText('The test passed.');

  await Promise.all([page.waitForEvent('load'), click('Run')]);
  await expect(text).toContainText('The lab is running this text.');
  await lab.expectPrompt();
  await expect(editor).toBeFocused();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(editor).not.toContainText('worker-2');
  await editor.fill(RUNBOOK.replace('-9', '-2'));
  await text.getByRole('tab', { name: 'Preview' }).click();
  await expect(text).toContainText('The lab is running this text. Readers also get');
  await click('Run kubectl cordon worker-1');
  await expect(lab.screen).toContainText('node/worker-1 cordoned', { timeout: 30_000 });

  await share(page);
  await openOtherFiles(page);
});

sampled(test)(
  'makes a draft from a playground, and points at a failing setup command',
  async ({ page }) => {
    const lab = new LabPage(page);
    const { click, editor, results } = locate(page);
    await lab.open('/playground/?topology=stacked-1-2');
    await lab.terminal('workstation').focus();
    await lab.run('kubectl cordon worker-2');
    await expect(lab.screen).toContainText('cordoned');
    await lab.openMore();
    await lab.lab.getByRole('button', { name: 'Make a lab from this cluster' }).click();
    await expect(editor).toContainText('cluster: stacked-1-2');
    await expect(editor).toContainText('- kubectl cordon worker-2');
    await expect(page).toHaveURL(/\/create\/$/);

    // Run reloads the page only if a lab is already running.
    await lab.expectPrompt();
    await editor.fill('---\ncluster: stacked-1-2\nsetup:\n- ls missing\n---\n');
    await Promise.all([page.waitForEvent('load'), click('Run')]);
    await expect(results).toContainText('Line 4: Setup failed.', { timeout: 60_000 });
  },
);

test('adapts a runbook, and shows its reader the value and the manual step', async ({ page }) => {
  test.slow();
  const lab = new LabPage(page);
  const { click, editor, results, text } = locate(page);
  await lab.open('/create/');
  await paste(page, TEAM_RUNBOOK);
  await click('Test');
  await expect(results).toContainText('0 of 2 commands passed. 2 errors', { timeout: 60_000 });
  await expect(results).toContainText('put it in a ```sh skip block.');
  expect(page.workers().filter((worker) => worker.url().includes('adapt'))).toEqual([]);

  const dialog = page.getByRole('dialog', { name: 'Adapt this runbook' });
  const node = dialog.getByLabel('<node-name>');
  await click('Adapt this runbook');
  await expect(node).toHaveValue('worker-1');
  await expect(node).toHaveAccessibleName('Line 4: <node-name>');
  expect(await findViolations(page, '.q-create-dialog')).toEqual([]);
  await node.press('Enter');
  await expect(editor).toContainText('worker-1');
  await expect(editor).toBeFocused();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(editor).toHaveText(TEAM_RUNBOOK.replaceAll('\n', ''));

  await click('Adapt');
  // A refused value survives an accidental close, and can still be corrected.
  await node.fill('x'.repeat(501));
  await click('Close');
  await expect(page.locator('.q-create-dialog')).toHaveCount(0);
  await click('Adapt');
  await expect(dialog.getByRole('alert')).toContainText('at most 500');
  await node.fill('worker-2');
  // The buttons move when the error clears.
  await expect(dialog).not.toContainText('at most 500');
  await click('Apply and test');
  await expect(results).toContainText('The procedure wasn’t tested', { timeout: 60_000 });
  await expect(results).toContainText('The test failed.');
  await expect(results).toContainText('1 is manual');
  await expect(results).toContainText('terraform apply is a manual step.');
  await expect(results).toContainText('add the line <!-- skip: REASON --> to its section.');

  await Promise.all([page.waitForEvent('load'), click('Run')]);
  await lab.expectPrompt();
  await click('Adapt');
  await expect(node).toHaveValue('worker-2');
  await expect(node).toHaveAccessibleName(/^Line 1\d: /);
  await click('Close');
  await text.getByRole('tab', { name: 'Preview' }).click();
  const preview = text.getByRole('tabpanel', { name: 'Preview' });
  await expect(preview).toContainText(/<node-name>.*worker-2/);
  await expect(preview).toContainText(/manual step/i);
  await expect(preview.getByRole('button', { name: 'Run terraform apply' })).toHaveCount(0);
  await click('Run kubectl cordon worker-2');
  await expect(lab.screen).toContainText('node/worker-2 cordoned', { timeout: 30_000 });
});

async function paste(page: Page, text: string): Promise<void> {
  await locate(page).editor.evaluate((element, pasted) => {
    const event = new Event('paste', { bubbles: true, cancelable: true });
    element.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => pasted } }));
  }, text);
}

async function share(page: Page): Promise<void> {
  const { click, text } = locate(page);
  await click('Share');
  await expect(reviewOf(page)).toContainText('worker-2');
  await expect(text.getByRole('textbox', { name: 'Link', exact: true })).toHaveCount(0);
  await answerReview(page, 'Continue');
  const field = (name: string) => text.getByRole('textbox', { name, exact: true }).inputValue();
  const link = await field('Link');
  const source = await decodeLabFileLink(link.split('/lab/#md=')[1]!);
  expect(source).toMatchObject({ text: RUNBOOK.replace('-9', '-2') });
  expect(await field('Iframe')).toContain('/lab/?embed=chapter#md=');
  await expect(text).toContainText('works only on this computer');
  expect(await findViolations(page, '.q-create-dialog')).toEqual([]);
  const [image] = await Promise.all([page.waitForEvent('download'), click('Download PNG')]);
  expect(readFileSync(await image.path(), 'latin1')).toMatch(/^\x89PNG/);
  expect(await field('Markdown with a diagram')).toBe(
    `[![Cordon \\[one\\] node](${image.suggestedFilename()})](${link})`,
  );
  await click('Close');
}

async function openOtherFiles(page: Page): Promise<void> {
  const { click, editor, results, text } = locate(page);
  const open = (name: string, buffer: Buffer) =>
    text.locator('[type=file]').setInputFiles({ name, mimeType: 'text/markdown', buffer });
  await open('huge.md', Buffer.alloc(100_001, 'a'));
  await expect(text).toContainText('huge.md is over 100 kB.');
  await open(
    'deep.md',
    Buffer.from(`${'*'.repeat(20_000)}a${'*'.repeat(20_000)}\n\n${'>'.repeat(9_000)}`),
  );
  await expect(results).toContainText('Line 3: Blocks can’t be nested');
  await open('typo.md', Buffer.from('\ufeff---\r\nsetpu: []\r\n---\r\n', 'utf16le'));
  await expect(results).toContainText('Line 2: Unknown key setpu.');
  await click('Share');
  await expect(text).toContainText('Fix line 2 before you share it.');
  await open('long.md', Buffer.from(crypto.getRandomValues(Buffer.alloc(7_000)).toString('hex')));
  await expect(results).not.toContainText('setpu');
  await click('Share');
  await answerReview(page, 'Continue');
  await expect(text).toContainText('This file is too long for a link.');
  await click('Close');
  await click('Drafts');
  await expect(page.locator('.q-create-choice')).toHaveText([/^long/, /^typo/, /^deep/, /^Cordon/]);
  await click(/^Cordon/);
  await expect(editor).toContainText('worker-2');
}
