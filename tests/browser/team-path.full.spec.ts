// A team's path, from its Markdown file to the lead's table: published with --labs, or as a link.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { readLabFolder } from '../../command/lab-folder.mjs';
import { publishLabs } from '../../command/lab-pages.mjs';
import { serveSite } from '../../command/serve.mjs';
import { listSitePages, openSite } from '../../command/site.mjs';
import * as reader from '../../labs/host/node/reader.ts';
import { encodeLabFile } from '../../labs/host/protocol/lab-file-link.ts';
import { dist } from '../../scripts/build/built-site.mjs';
import { fence, frontmatter } from '../markdown/lab-files.ts';
import { findViolations } from './accessibility.ts';
import { expect, test as base } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const task = [fence('sh solution', 'touch a'), fence('sh check', 'test -e a')];
const lab = [frontmatter('title: Keys', 'cluster: etcd-3'), '## Write a file', ...task].join(
  '\n\n',
);
const files = {
  'keys.md': lab,
  'notes.md': '# Notes\n\nRead [the overview](/start/).',
  'outage.md': [
    frontmatter('title: The file is gone', 'type: incident', 'cluster: etcd-3'),
    'Bring it back.\n\n> Hint: Use touch.',
    ...task,
  ].join('\n\n'),
  'week.md': [
    '# First week',
    '1. [Overview](/start/), with no typing\n2. [Our keys](keys.md) (5 min)',
    'Then, from the wiki:',
    '- [Handbook](https://wiki.example/handbook)\n- [An outage](outage.md)',
  ].join('\n\n'),
};

const test = base.extend<{ home: string }>({
  // oxlint-disable-next-line no-empty-pattern
  async home({}, use, info) {
    const folder = info.outputPath('labs');
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/${name}`, text);
    const site = { base: '/', pages: listSitePages(dist) };
    const found = readLabFolder(folder, reader, console.warn);
    const labs = publishLabs(found, site, reader, console.warn);
    const { address, close } = await serveSite(openSite({}, site, dist, labs), 0);
    await use(address);
    close();
  },
});

async function writeTheFile(page: Page): Promise<void> {
  const opened = new LabPage(page);
  await opened.expectPrompt();
  await opened.terminal('workstation').focus();
  await opened.run('touch a');
  await opened.expectDone(1, 30_000);
}

test('a colleague follows a published path, and the lead sees it', async ({ home, page }) => {
  await page.goto(home);
  const cards = page.getByRole('navigation', { name: 'From your team' }).locator('li a');
  await expect(cards).toHaveText(['First week', 'Notes', 'Keys', 'The file is gone']);
  await expect(cards.first()).toBeInViewport();
  await page.goto(`${home}learn/`);
  await cards.first().click();

  const summary = page.locator('.q-path-summary');
  await expect(summary).toContainText('0 of 4 done, with about 35 minutes left, plus 1 item');
  await expect(page.locator('[data-lab-text]')).toContainText(/no typing.*from the wiki/s);
  await expect(page.locator('.q-lab')).toHaveCount(0);
  await summary.getByRole('link', { name: 'Overview' }).click();
  await page.getByRole('link', { name: 'Back to your path: First week' }).last().click();
  await page.getByRole('checkbox', { name: 'Done: Overview' }).check();
  await summary.getByRole('link', { name: 'Our keys' }).click();
  await writeTheFile(page);
  await page.locator('.q-frame-onward', { hasText: 'Back to your path' }).click();
  await expect(summary).toContainText(/2 of 4 done.*15 minutes left.*Next: Handbook/s);

  const name = '<img src=x onerror=alert(1)>';
  await page.getByText('Send your progress').click();
  await page.getByLabel('Your name').fill(name);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export progress' }).click();
  const exported = readFileSync(await (await download).path(), 'utf8');

  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await expect(summary).toContainText('0 of 4 done');
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], 'one.json'));
    transfer.items.add(new File([text.slice(0, 50)], 'cut.json'));
    return transfer;
  }, exported);
  await summary.dispatchEvent('drop', { dataTransfer });
  const report = page.getByRole('region', { name: 'Your team’s progress' });
  await expect(report.getByRole('columnheader').last()).toContainText(`${name}2 of 4 done`);
  await expect(report.locator('tbody td')).toHaveText(['Done', 'Lab completed', 'To do', 'To do']);
  await expect(page.locator('.q-path-problems')).toContainText('cut.json: The file is truncated');
  await expect(summary).toContainText('0 of 4 done');
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('progress:1');

  // The same file, as colleagues with that name would export it from their browsers.
  const namesakes = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map((browser) => ({
    name: `${browser}.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(exported.replace(/"browser": "\w+"/, `"browser": "${browser}"`)),
  }));
  await page.getByLabel('Progress files').setInputFiles(namesakes);
  await expect(page.getByText('Finished this path: 0 of 8.')).toBeVisible();
  await report.evaluate((region) => region.scrollTo(region.scrollWidth, 0));
  await expect(report.getByRole('columnheader').last()).toBeInViewport();
  await expect(report.getByRole('rowheader', { name: 'Overview' })).toBeInViewport({ ratio: 0.9 });
  expect(await findViolations(page, '[data-lab-text]')).toEqual([]);
});

test('a team’s incident is in the list and the on-call check', async ({ home, page }) => {
  await page.goto(`${home}incidents/`);
  const card = page.locator('[data-markdown-incident]');
  await card.getByRole('link', { name: 'The file is gone' }).click();
  await writeTheFile(page);
  await page.goto(`${home}incidents/`);
  await expect(card).toContainText('1 of 1 resolved');

  await page.goto(`${home}on-call-check/`);
  await page.getByRole('link', { name: 'Take it yourself' }).click();
  await page.getByRole('button', { name: 'Start the clock' }).click();
  await page.getByRole('link', { name: 'The file is gone' }).last().click();
  const opened = new LabPage(page);
  await opened.expectPrompt();
  await expect(page.getByRole('timer')).toBeVisible();
  await expect(opened.stage).toContainText('etcd-1, etcd-2, etcd-3');
  await expect(opened.screen, 'the earlier run isn’t reused').not.toContainText('touch a');
  await expect(opened.lab.getByRole('button', { name: /hint|live status/i })).toHaveCount(0);
  await writeTheFile(page);
  await page.locator('.q-check-clock').getByRole('link').click();
  await expect(page.locator('.q-tickets [data-fixed]')).toContainText('The file is gone');
  page.once('dialog', (dialog) => dialog.accept());
  await page.getByRole('button', { name: 'End the check now' }).click();
  const outcome = page.locator('.q-outcome[data-fixed]');
  await expect(outcome).toContainText(/Had resolved this cause before.*touch a/s);
  await expect(outcome).not.toContainText('Downtime');
});

test('a path written in the editor works as a link, with a lab in it', async ({ page }) => {
  await page.goto('/lab/');
  const labLink = `${page.url()}#md=${await encodeLabFile({ name: 'keys', text: lab })}`;
  const text = `# Ours\n\n1. [Keys](${labLink})\n2. [Scheduling](/schedular/)`;
  await page.goto(`/create/#md=${await encodeLabFile({ name: 'ours', text })}`);
  await expect(page.getByRole('list', { name: 'Problems' })).toContainText(
    /Line 4: .*Did you mean \/scheduler\/\?/,
  );

  await page
    .locator('input[type=file]')
    .first()
    .setInputFiles('tests/host/stored/progress-file-1.json');
  await expect(page.getByText('progress-file-1.json is a progress file.')).toBeVisible();
  await expect(page.locator('.cm-content')).toContainText('schedular');

  await page.locator('.cm-content').fill(text.replace('schedular', 'scheduler'));
  await page.getByRole('tab', { name: 'Preview' }).click();
  await expect(page.locator('.q-path-summary')).toContainText('0 of 2 done');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  const link = (await page
    .getByRole('link', { name: 'Open it in a new tab' })
    .getAttribute('href'))!;
  expect(link).toContain('/page/#md=');

  // A link to the page of labs leads there too, without a cluster.
  await page.goto(link.replace('/page/', '/lab/'));
  await expect(page).toHaveURL(link);
  await expect(page.locator('h1')).toHaveText('Ours');
  await expect(page.getByRole('link', { name: 'Scheduling' })).toHaveAttribute(
    'href',
    '/scheduler/',
  );
  await page.locator('.q-path-summary').getByRole('link', { name: 'Keys' }).click();
  await writeTheFile(page);
  await page.goto(link);
  await expect(page.locator('.q-path-summary')).toContainText(/1 of 2 done.*Next: Scheduling/s);

  // The lead corrects a heading, which changes the lab's id and its step's.
  const corrected = await encodeLabFile({ name: 'keys', text: lab.replace('Write', 'Create') });
  const newPath = `1. [Keys](/lab/#md=${corrected})`;
  await page.goto('/progress/');
  await expect(page.locator('.q-other-labs tbody tr')).toHaveText(['Keys1 step']);
  await expect(page.getByText('No progress in this browser yet.')).toBeHidden();
  // Release 0.5.0 didn't store the steps by position.
  const removed = await page.evaluate(() => {
    const keys = Object.keys(localStorage).filter((key) => /:markdown\/\w+\/1\./.test(key));
    for (const key of keys) localStorage.removeItem(key);
    return keys;
  });
  expect(removed).toHaveLength(1);
  await page.goto(`/page/#md=${await encodeLabFile({ name: 'ours', text: newPath })}`);
  await expect(page.locator('.q-path-summary')).toContainText('1 of 1 done');
});
