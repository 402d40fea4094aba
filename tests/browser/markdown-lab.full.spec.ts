// A Markdown lab that arrives in a link. Most of these use etcd-only clusters, which boot quickly.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { encodeLabFile } from '../../labs/host/protocol/lab-file-link.ts';
import { fence, frontmatter } from '../markdown/lab-files.ts';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect } from './fixtures.ts';
import { ContainerPage, test } from './webcontainer/container-page.ts';
import { answerReview } from './review.ts';

const runbook = [
  frontmatter(
    'title: Keys <b onclick=x>& locks',
    'cluster: etcd-2',
    'setup:',
    '  - echo seeded >note',
  ),
  '[Later](#read-it) [run](javascript:alert(1)) ![map](http://127.0.0.1:9/map.png)',
  '<script>throw new Error("ran")</script>',
  '## Write a file',
  fence('sh', 'cat >a <<E', 'one\ttwo', 'E'),
  fence('sh check', '# There is no file yet.', 'cut -f2 a | grep -x two'),
  '## Read it',
  '> [!TIP]\n> Look in `note`.',
  fence('sh solution', 'cp note b'),
  fence('sh check', 'grep seeded b'),
  '## Lab',
  fence('sh on=etcd', 'touch c'),
  fence('sh check', 'ssh etcd-1 ls c', 'ssh etcd-2 ls c'),
  fence('sh', 'ls missing', 'echo unreached'),
].join('\n\n');

async function linkOf(text: string): Promise<string> {
  return `/lab/#md=${await encodeLabFile({ name: 'keys', text })}`;
}

function stepMarks(page: Page) {
  return page.locator('.q-step-mark.is-passed');
}

test('a link opens a lab that can be done, undone, reloaded, shared and reopened', async ({
  baseURL,
  browser,
  context,
  page,
}) => {
  test.slow();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const foreign: string[] = [];
  page.on(
    'request',
    (request) => request.url().startsWith(baseURL!) || foreign.push(request.url()),
  );
  const lab = new ContainerPage(page);
  const link = await linkOf(runbook);
  await lab.open(link);
  const text = page.locator('[data-lab-text]');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Keys <b onclick=x>& locks');
  await expect(text).toContainText(/isn’t part of the course.*\[Image: map\].*<script>/s);
  await expect(text.getByRole('link')).toHaveText(['Later', '[Image: map]']);
  await expect(text).not.toContainText(/grep|cp note|Look in/);
  await expect(lab.steps).toContainText('There is no file yet.');

  await text.getByRole('button', { name: 'Run cat' }).click();
  await lab.expectDone(1);
  await expect(lab.progress).toHaveAccessibleName('1 of 3 steps done');
  await lab.continueToNextStep();
  await lab.steps.getByRole('button', { name: 'Hint' }).click();
  await expect(lab.steps).toContainText('Hint 1 of 1: Look in note.');
  await lab.steps.getByRole('button', { name: 'Solve this step' }).click();
  await lab.expectDone(2);
  await lab.lab.getByRole('button', { name: /^Undo/ }).click();
  await expect(stepMarks(page)).toHaveCount(1);
  await lab.runHere('cat note | tee b');
  await lab.expectDone(2);
  await text.getByRole('link', { name: 'Later' }).click();
  await page.waitForFunction(() => scrollY > 0 && history.state?.readingY === scrollY);
  const readingY = await page.evaluate(() => scrollY);
  await page.reload();
  await expect(lab.screen).toContainText(/tee b.*seeded/s);
  await expect(stepMarks(page)).toHaveCount(2);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeCloseTo(readingY, -1);
  await lab.pause();
  expect(await findViolations(page)).toEqual([]);

  await lab.openMore();
  await lab.lab.getByRole('button', { name: /^Copy a link to this cluster/ }).click();
  await answerReview(page, 'Copy the link');
  await expect(lab.lab).toContainText('Copied.');
  const colleague = new ContainerPage(await (await browser.newContext()).newPage());
  await colleague.page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await colleague.lab.locator('.q-invitation .q-primary').click();
  await expect(colleague.screen).toContainText(/tee b.*seeded/s);
  await colleague.page.close();

  // The saved lab has its own copy of the file.
  await page.goto('/lab/');
  await page.getByRole('button', { name: /^Open Keys/ }).click();
  await expect(stepMarks(page)).toHaveCount(2);
  await text.getByRole('button', { name: 'Run all' }).first().click();
  await lab.expectDone(3);
  await text.getByRole('button', { name: 'Run all' }).last().click();
  await expect(text.getByRole('alert')).toHaveText('Stopped: “ls missing” failed on workstation.');
  await expect(lab.screen).not.toContainText('unreached');

  // Once Run all is cancelled, running its first line mustn't resume it.
  await lab.lab.getByRole('tab', { name: 'etcd-1' }).click();
  await lab.terminal('etcd-1').focus();
  await lab.type('clear; cat');
  await text.getByRole('button', { name: 'Run all' }).first().click();
  await lab.lab.getByRole('button', { name: 'Clear queue' }).click();
  await expect(text.getByRole('alert').first()).toContainText('because you cleared the queue');
  await lab.terminal('etcd-1').press('Control+c');
  await text.getByRole('button', { name: 'Run touch c' }).click();
  await expect(lab.screen).toContainText(/touch c\s*root@etcd-1/);
  await expect(text.getByRole('button', { name: 'etcd-1', pressed: true })).toBeVisible();

  await lab.terminal('etcd-1').focus();
  await lab.type('cat');
  await text.getByRole('button', { name: 'Run touch c' }).click();
  await page.reload();
  await expect(lab.lab).toContainText(/Not run, because the page reloaded.*: touch c\./);
  expect(foreign).toEqual([]);
});

sampled(test)(
  'a step’s link solves the earlier steps, and the lab moves to a WebContainer',
  async ({ double, page }) => {
    test.slow();
    const lab = new ContainerPage(page);
    await lab.open(`${await linkOf(runbook)}&step-read-it`);
    await lab.expectDone(1);
    await lab.ask();
    await lab.expectInside();
    expect(double.running).toContain('node');
    await lab.runHere('cp note b');
    await lab.expectDone(2);
  },
);

test('an incident hides its status and debrief until it’s fixed, and reports progress', async ({
  baseURL,
  page,
}) => {
  const link = await linkOf(readFileSync('tests/markdown/examples/checkout-down.md', 'utf8'));
  // A page of its own: the scripts of one of the site's pages would outlive `setContent`.
  const wiki = `<script>addEventListener('message', (e) => (window.last = e.data))</script>
    <iframe width="1200" height="700" src="${baseURL}${link.replace('#', '?embed=chapter#')}">`;
  await page.route('/wiki', (route) => route.fulfill({ contentType: 'text/html', body: wiki }));
  await page.goto('/wiki');
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('svg[data-view=topology]')).toBeVisible({ timeout: 60_000 });
  await expect(frame.getByRole('tab', { name: 'Requests' })).toHaveCount(0);
  await expect(frame.locator('[data-lab-text]')).not.toContainText(/selector|Debrief/);
  await expect(frame.getByRole('button', { name: 'Edit a copy' })).toBeHidden();
  const picture = frame.locator('.q-step-picture');
  const resize = (width: string) =>
    page.locator('iframe').evaluate((one, to) => one.setAttribute('width', to), width);
  await resize('390');
  await expect(picture).toContainText('The live status is hidden', { timeout: 60_000 });
  await expect(picture.locator('svg')).toHaveCount(0);
  await resize('1200');
  await frame.getByRole('button', { name: 'Hint', exact: true }).click();
  await expect(frame.locator('.q-time-strips')).toHaveCount(0);
  await frame.getByRole('button', { name: 'Solve this step' }).click();
  await expect(frame.getByRole('heading', { name: 'Debrief' })).toBeVisible({ timeout: 30_000 });
  await expect(frame.getByRole('tab', { name: 'Requests' })).toBeVisible();
  await expect(frame.locator('.q-time-strips')).toHaveCount(1);
  await expect
    .poll(() => page.evaluate(() => (globalThis as { last?: unknown }).last))
    .toMatchObject({ type: 'quorate:progress', steps: ['fix'], done: ['fix'] });
  await resize('390');
  await expect(picture.getByRole('img', { name: /cp-1/ })).toBeVisible();
});

sampled(test)(
  'explains a damaged link, a mistake, a newer link and a failed setup',
  async ({ page }) => {
    const alert = page.getByRole('alert').filter({ visible: true });
    await page.goto((await linkOf(runbook)).slice(0, -40));
    await expect(alert).toContainText('This link is damaged');
    await page.goto(await linkOf(frontmatter('setpu: []')));
    await expect(alert).toContainText(/^Line 2 .*Did you mean setup/);
    const newer = await encodeLabFile({ name: 'keys', text: runbook, generation: 999 });
    await page.goto(`/lab/#md=${newer}`);
    await expect(alert).toHaveText(
      /^This lab needs a cluster from a newer release.* upgrade it\.$/,
    );
    await page.goto(await linkOf(frontmatter('cluster: etcd-2', 'setup:', '  - ls missing')));
    await expect(alert).toContainText(/^Line 4 .*Setup failed.*cannot access/s);
  },
);

test('a lab that was saved in lab-file format 1 reopens', async ({ page }) => {
  const stored = readFileSync('tests/host/stored/lab-file-1.json', 'utf8');
  await page.goto('/lab/');
  await page.evaluate((json) => Object.assign(localStorage, JSON.parse(json)), stored);
  await page.reload();
  await page.getByRole('button', { name: 'Open Write a key' }).click();
  const lab = new ContainerPage(page);
  await expect(lab.screen).toContainText(/etcdctl put team platform.*OK/s);
  await lab.expectDone(1);

  const wide = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 844 });
  await page
    .locator('.q-step-picture')
    .getByRole('img', { name: /etcd-1/ })
    .click();
  await expect(page.locator('html')).toHaveAttribute('data-lab-sheet');
  await page.setViewportSize(wide);

  // Without its text, an embedded lab still says where it came from.
  await page.goto(page.url().replace('#', '?embed=lab#'));
  await expect(lab.lab).toContainText('isn’t part of the course');
});

sampled(test)(
  'a reload keeps the step when Next has stopped in the previous one’s text',
  async ({ page }) => {
    const text = [
      frontmatter('cluster: etcd-1'),
      '## Prepare',
      fence('sh', 'true'),
      '## Write',
      fence('sh', 'touch a'),
      fence('sh check', 'ls a'),
      ...Array.from({ length: 40 }, () => 'This explains the result.'),
      '## Read',
      fence('sh check', 'ls b'),
    ].join('\n\n');
    const lab = new ContainerPage(page);
    await lab.open(await linkOf(text));
    await (await lab.openStepMenu()).nth(1).click();
    await lab.runHere('touch a');
    await expect(stepMarks(page)).toHaveCount(1);
    await lab.foot.getByRole('button', { name: 'Next' }).click();
    await expect(lab.foot).toContainText('3 of 3');
    await page.waitForFunction(() => history.state?.readingY === scrollY && scrollY > 300);
    await expect(page.getByRole('heading', { name: 'Read', level: 2 })).not.toBeInViewport();
    await page.reload();
    await expect(lab.screen).toContainText('touch a');
    await expect(lab.foot).toContainText('3 of 3');
  },
);

test('a rehearsal’s sections without a check are steps too', async ({ page }) => {
  // At this width no lab boots until it's opened.
  await page.setViewportSize({ width: 390, height: 844 });
  const lab = new ContainerPage(page);
  await page.goto('/rehearse/restore-etcd/');
  await expect(lab.foot).toContainText('1 of 6');
  const items = await lab.openStepMenu();
  await expect(items.first()).toHaveText('Before you start');
  await items.last().click();
  await expect(page.getByRole('heading', { name: 'Verify the restore' })).toBeInViewport();
  await expect(lab.progress, 'skipped sections aren’t read').toHaveAccessibleName(/^1 of 6/);
  await expect(lab.foot.getByRole('link', { name: 'Next page' })).toHaveAttribute(
    'href',
    '/rehearse/',
  );

  // The sheet is still in the history entry after the window has widened.
  await page.route('**/*-worker-*.js', () => undefined);
  await lab.foot.getByRole('link', { name: 'Open the lab' }).click();
  await page.setViewportSize({ width: 1366, height: 768 });
  await (await lab.openStepMenu()).first().click();
  await expect(page.locator('#md-before-you-start')).toBeInViewport();
  const promptOffsets = await page
    .locator('q-run > code')
    .evaluateAll((all) =>
      all.map(
        (code) =>
          code.firstElementChild!.getBoundingClientRect().top - code.getBoundingClientRect().top,
      ),
    );
  expect(Math.max(...promptOffsets), 'the prompt is on a command’s first line').toBeLessThan(8);
});
