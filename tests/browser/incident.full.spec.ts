import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { hostIndexOf } from '../../labs/host/protocol/attempt.ts';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { dragHandle } from './drag-handle.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { answerReview, reviewOf } from './review.ts';

/** The leading 1 selects the first cause, however many the incident has. */
const ATTEMPT = '1aaaaa';
const ADDRESS = `/incidents/node-not-ready/?attempt=${ATTEMPT}`;
const HOST = `worker-${hostIndexOf(ATTEMPT, 2) + 1}`;
const FIX = `ssh ${HOST} systemctl enable --now kubelet`;
const SLOW = { timeout: 60_000 };

test.describe.configure({ timeout: 180_000 });

test('an incident is played from the ticket to the debrief', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const lab = new LabPage(page);
  const button = (name: string | RegExp) => page.getByRole('button', { name });
  const card = page.getByRole('region', { name: 'Incident status' });
  await lab.open(ADDRESS);
  await expect(card).toContainText(/Customer requests: Some fail\. .+ \(\d+\/30\)/, SLOW);
  await expect(lab.stage.getByRole('img')).toHaveAccessibleName(/without status/);
  expect(await page.locator('main').textContent()).not.toMatch(/disabled|patch script/);
  expect(await lab.stage.innerHTML()).not.toMatch(/Ready|stopped|is-fault/);
  await expect(lab.lab.getByRole('tab', { name: 'Workloads' })).toHaveCount(0);
  await expect(button('Trace')).toHaveCount(0);

  await expect(lab.foot).toContainText('1 of 3');
  await lab.turn('Next');
  await expect(page.getByRole('heading', { name: 'The cluster' })).toBeInViewport();
  await card.getByRole('button', { name: 'Hint' }).click();
  await expect(page.getByRole('region', { name: 'Hints' }).getByRole('listitem')).toBeInViewport();
  await expect(lab.foot).toContainText('2 of 3');
  await button('Check my fix').click();
  await expect(card).toContainText('Not fixed yet.', SLOW);
  // Typing goes to the terminal without a click.
  await page.keyboard.type('cat\n');
  await expect(lab.screen).toContainText('~# cat');
  await button('Check my fix').click();
  await expect(card.locator('.q-verdict')).toHaveText('Checking…');
  await lab.terminal('workstation').press('Control+c');
  await expect(card).toContainText('Not fixed yet.', SLOW);
  await button('Rewind…').click();
  await button(/^incident check on workstation/)
    .last()
    .click();
  await expect(lab.lab).toContainText('Restored to before', SLOW);
  await expect(card).not.toContainText('Not fixed yet.');

  await lab.lab.getByRole('button', { name: 'Show live status' }).click();
  await expect(lab.lab.getByRole('tab', { name: 'Architecture' })).toBeFocused();
  const inside = lab.lab.getByRole('tab', { name: 'Inside' });
  await expect(inside).toHaveCount(0);
  await expect(page.locator('.q-strip-mark, .q-strip-handle')).toHaveCount(0);
  for (const told of ['.q-incident > .q-status', '.q-announcer'])
    await expect(page.locator(told)).not.toContainText(`${HOST} is`);
  await lab.machine(HOST).press('Enter');
  await lab.inspector.getByRole('tab', { name: 'All actions' }).click();
  await expect(
    lab.inspector.locator(':is(.q-inspector-main, .q-inspector-actions) button'),
  ).toHaveText(['Power off', 'Reboot']);
  await expect(button('Why?')).toHaveCount(0);
  await lab.terminal('workstation').focus();
  await lab.run(FIX);
  await page.reload();
  await expect(button('Next hint')).toBeEnabled(SLOW);
  await button('Check my fix').click(SLOW);
  const debrief = page.getByRole('region', { name: 'Debrief' });
  await expect(debrief).toContainText(/Resolved in .* with 2 hints/, SLOW);
  await expect(inside).toBeVisible();
  await expect(lab.progress).toHaveAccessibleName('3 of 3 steps done');
  await expect(lab.foot).toContainText('3 of 3');
  await expect(debrief.locator('.is-command p')).toHaveText([`You ran ${FIX} on workstation`]);
  await expect(debrief.getByRole('img')).toHaveAccessibleName(/kubelet on worker-\d: stopped/);
  const chain = debrief.locator('.q-why-details');
  await expect(chain.getByRole('list', { name: 'From symptom to cause' })).toBeVisible();
  await expect(chain).toContainText(`disabled kubelet on ${HOST}`);
  await expect(chain.getByRole('button', { name: /Rewind/ })).toHaveCount(0);
  await expect(debrief.locator('.q-why-mark.is-cause')).toBeVisible();
  await expect(debrief.locator('.q-highlight')).toHaveCount(0);
  await button('Copy as Markdown').click();
  await expect(reviewOf(page)).toContainText(FIX);
  await answerReview(page, 'Copy the debrief');
  const markdown = await page.evaluate(() => navigator.clipboard.readText());
  expect(markdown).toContain(`## Cause: The kubelet on ${HOST} was disabled`);
  await lab.pause();
  await expect(debrief.getByRole('list', { name: 'What happened' })).toContainText(
    /You’re paged.*systemctl enable.*The check passes/,
  );
  await dragHandle(debrief.getByRole('slider'), 0);
  await expect(lab.lab).toContainText('Looking back at +0:00');
  await expect(lab.stage).toContainText('NotReady');
  expect(await findViolations(page)).toEqual([]);
  await lab.terminal('workstation').press('x');
  await expect(lab.stage).not.toContainText('NotReady');
  await expect(lab.lab).not.toContainText('Looking back');

  await page.goto('/incidents/');
  await expect(page.locator('[data-id=node-not-ready]')).toContainText(/1 of \d+ resolved/);
});

test('a resolved incident links to its debrief, and keeps the open attempt', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const result = {
    attempt: ATTEMPT,
    cause: 1,
    hints: 0,
    isSolutionShown: false,
    seconds: 90,
    date: '2026-12-31',
  };
  await page.addInitScript(
    (text) => localStorage.setItem('quorate:incidents:1:node-not-ready', text),
    JSON.stringify([result]),
  );
  await page.goto('/incidents/');
  const reread = page.getByRole('link', { name: 'Read your debrief' });
  await expect(reread).toHaveAttribute('href', `${ADDRESS}#debrief`);
  await page.locator('[data-id=node-not-ready] .q-card-title').click();
  await expect(page).toHaveURL(/\?attempt=\w{6}$/);
  const openAttempt = page.url();
  await reread.click();
  await expect(page.locator('#debrief')).toBeInViewport(SLOW);
  await page.goto('/incidents/node-not-ready/');
  await expect(page).toHaveURL(openAttempt);
});

sampled(test)(
  'an embedded incident is playable at phone width and reports its result',
  async ({ page, baseURL }) => {
    const frame = await embed(page, `${baseURL}${ADDRESS}&embed=lab`);
    const button = (name: string) => frame.getByRole('button', { name, exact: true });
    await expect(frame.getByRole('region', { name: 'Ticket' })).toContainText('patched', SLOW);
    await button('Check my fix').click(SLOW);
    await expect(frame.locator('.q-verdict')).toContainText('Not fixed yet.', SLOW);
    await button('Hint').click();
    await expect(frame.getByRole('region', { name: 'Ticket' })).toContainText('systemctl enable');
    await button('Show the solution').click();
    await button('Show it').click();
    await expect(frame.locator('.q-narration')).toContainText('its kubelet is stopped');
    await button(`Run ${FIX}`).click();
    await button('Check my fix').click();
    await button('Read the debrief').click(SLOW);
    await expect(frame.getByRole('heading', { name: 'Debrief' })).toBeInViewport();
    const cluster = frame.locator('.q-debrief-strips').getByRole('img');
    await dragHandle(frame.getByRole('slider'), 0);
    await expect(cluster).toHaveAccessibleName(/kubelet on worker-\d: stopped/);
    await expect(cluster).toBeInViewport();
    await button('Back to now').click();
    await expect(cluster).not.toHaveAccessibleName(/stopped/);
    const message = (state: string, isSolutionShown: boolean) => ({
      type: 'quorate:incident',
      incident: 'node-not-ready',
      attempt: ATTEMPT,
      state,
      hints: state === 'passed' ? 1 : 0,
      isSolutionShown,
      seconds: expect.any(Number),
    });
    expect(await page.evaluate('messages')).toEqual([
      message('started', false),
      message('failed', false),
      message('passed', true),
    ]);

    // A narrow chapter leaves its lab closed.
    await page.evaluate('messages.length = 0');
    await page.locator('iframe').evaluate((element: HTMLIFrameElement) => {
      element.src = element.src.replace('embed=lab', 'embed=chapter');
    });
    await expect
      .poll(() => page.evaluate('messages'))
      .toEqual([
        { ...message('started', true), hints: expect.any(Number) },
        message('passed', true),
      ]);
    await expect(frame.locator('[data-lab]')).toHaveAttribute('data-lab', 'closed');
  },
);

sampled(test)(
  'the Page me button respects the filters, and a bad link offers a new attempt',
  async ({ page }) => {
    // At this width no lab boots until it's opened.
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/');
    await page.getByRole('link', { name: 'Practice on incidents' }).click();
    await expect(page.locator('[data-id=node-not-ready]')).not.toContainText('container runtime');
    await page.getByRole('combobox', { name: 'Component' }).selectOption('container runtime');
    await expect(page.locator('.filters')).toContainText(/\d+ of \d+ incidents/);
    const rows = page.locator('[data-incident-list] li:visible');
    await expect(rows.and(page.locator(':not([data-tags*="container runtime"])'))).toHaveCount(0);
    const titles = await rows.getByRole('link').allTextContents();
    await page.getByRole('button', { name: 'Page me' }).click();
    await expect(page).toHaveURL(/\?attempt=\w{6}$/);
    expect(titles).toContain(await page.locator('h1').textContent());

    await page.goto('/incidents/node-not-ready/?attempt=1aa');
    await expect(page.getByRole('alert')).toContainText('attempt code isn’t valid');
    await page.getByRole('button', { name: 'Start a new attempt' }).click();
    await expect(page).toHaveURL(/\?attempt=\w{6}$/);
  },
);

/** Opens a page of another origin that embeds `address` and collects its messages. */
async function embed(page: Page, address: string) {
  const server = createServer((_request, response) => {
    response.writeHead(200, { 'Content-Type': 'text/html', Connection: 'close' });
    response.end(`<!doctype html><title>Wiki</title>
      <script>var messages = []; onmessage = ({ data }) => messages.push(data);</script>
      <iframe src="${address}" title="Lab" style="width: 390px; height: 680px"></iframe>`);
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  server.close();
  return page.frameLocator('iframe');
}
