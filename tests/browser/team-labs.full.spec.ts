// The built site with a team's Markdown labs added, as `quorate serve --labs` does it.
import { mkdirSync, writeFileSync } from 'node:fs';
import { readLabFolder } from '../../command/lab-folder.mjs';
import { publishLabs } from '../../command/lab-pages.mjs';
import { serveSite } from '../../command/serve.mjs';
import { listSitePages, openSite } from '../../command/site.mjs';
import * as reader from '../../labs/host/node/reader.ts';
import { dist } from '../../scripts/build/built-site.mjs';
import { fence, frontmatter } from '../markdown/lab-files.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const files = {
  'Schlüssel.md': [
    frontmatter('title: Keys & locks', 'cluster: stacked-1-2'),
    '![Map](map.svg) Read [the notes](notes.md).',
    '## Write a file',
    fence('sh solution', 'touch a'),
    fence('sh check', 'test -e a'),
  ].join('\n\n'),
  'notes.md': '# Notes',
  'map.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>',
};

test('a team’s lab opens from the sidebar, and counts as progress', async ({ page }, info) => {
  const folder = info.outputPath('labs');
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/${name}`, text);
  const site = { base: '/', pages: listSitePages(dist) };
  const labs = publishLabs(readLabFolder(folder, reader, console.warn), site, reader, console.warn);
  const { address, close } = await serveSite(openSite({}, { base: '/' }, dist, labs), 0);
  try {
    await page.goto(`${address}progress/`);
    const row = page.getByRole('row', { name: 'Keys & locks' });
    await expect(row).toContainText('0 of 1');
    const sidebar = page.locator('#starlight__sidebar');
    await sidebar.getByText('From your team').last().click();
    await sidebar.getByRole('link', { name: 'Keys & locks' }).click();

    const lab = new LabPage(page);
    await lab.expectPrompt();
    await expect(page).toHaveTitle(/^Keys & locks \|/);
    await expect(page.getByRole('img', { name: 'Map' })).toHaveJSProperty('naturalWidth', 40);
    const notes = page.getByRole('link', { name: 'the notes' });
    await expect(notes).toHaveAttribute('href', '/labs/notes/');

    // The team edits the file after the reader has started.
    await lab.terminal('workstation').focus();
    await lab.run('echo started');
    await page.route('**/labs/*/', async (route) => {
      const response = await route.fetch();
      await route.fulfill({
        response,
        body: (await response.text()).replace('## Write a', '## Make a'),
      });
    });
    await page.reload();
    await page.getByRole('button', { name: 'Continue the earlier version' }).click();
    await expect(lab.screen).toContainText(/echo started/, { timeout: 60_000 });
    await expect(page.locator('[data-lab-text]')).toContainText(
      /version that you started.*Write a file/s,
    );
    await lab.solve();
    await expect(sidebar.locator('[aria-current] .finished')).toBeAttached({ timeout: 30_000 });

    await page.goto(`${address}progress/`);
    await page.emulateMedia({ media: 'print' });
    await expect(row).toContainText('1 of 1');
    const stored = await page.evaluate(() => JSON.stringify(localStorage));
    expect(stored).toMatch(/progress:1:labs[^:]*:"[^\]]*make-a-file/);
  } finally {
    close();
  }
});
