// A lab embedded in another site, cross-origin isolated or not, must run and report the reader's
// progress to the parent page.
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { words } from '../../labs/lessons/quorum/steps.ts';
import { isolation } from '../../scripts/build/isolation.mjs';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';

/** A parent page that collects all messages, like a wiki that tracks lab completion. */
const wiki = (address: string, widthPx: number): string => `<!doctype html><title>A wiki</title>
  <script>
    var received = [];
    addEventListener('message', ({ data, origin }) => received.push({ ...data, origin }));
  </script>
  <iframe src="${address}" title="Lab" style="width: ${widthPx}px; height: 800px"></iframe>`;

const PAGES: Record<string, string> = {
  '/quiz': '/start/?embed=chapter',
  '/narrow': '/quorum/?embed=chapter',
};

let server: Server;

test.beforeAll(async ({ baseURL }) => {
  server = createServer(({ url }, response) => {
    const headers = url === '/isolated' ? isolation : {};
    response.writeHead(200, { 'Content-Type': 'text/html', ...headers });
    const asked = new URL(url!, baseURL).searchParams.get('page');
    const page = asked ?? PAGES[url!] ?? '/quorum/?embed=lab';
    const html = wiki(baseURL + page, asked?.includes('embed=chapter') ? 1_200 : 680);
    const sandbox = url === '/sandboxed' ? ' sandbox="allow-scripts allow-same-origin"' : '';
    response.end(html.replace('<iframe', `$&${sandbox}`));
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
});

test.afterAll(() => {
  server.close();
});

for (const kind of sampled(['isolated', 'plain'], { ci: ['plain'] })) {
  test(`a lab runs embedded in another site: ${kind}`, async ({ page, baseURL }) => {
    const { port } = server.address() as AddressInfo;
    await page.goto(`http://127.0.0.1:${port}/${kind}`);
    expect(await page.evaluate(() => crossOriginIsolated)).toBe(kind === 'isolated');
    const frame = page.frameLocator('iframe');
    await expect(
      frame.getByRole('tabpanel', { name: 'workstation' }).locator('.xterm-rows'),
    ).toContainText('root@');
    await expect(frame.getByRole('tabpanel', { name: 'workstation' })).toBeInViewport();
    // A mouse gets the desktop layout: no key bar, and the diagram above a usable terminal.
    await expect(frame.getByRole('button', { name: 'Control C' })).toBeHidden();
    await expect(frame.locator('.q-view-stage')).toBeVisible();
    await expect.poll(() => frame.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(10);
    await expect(frame.getByRole('banner')).toHaveCount(0);
    await expect(frame.locator('.q-head').getByRole('heading')).toHaveText(words.title);
    await expect(
      frame.getByText(`Step 1 of ${allSteps.length}: ${words.steps[0]!.title}`),
    ).toBeInViewport();
    await expect(frame.getByRole('heading', { level: 1 })).toBeHidden();
    const lastMessage = (): Promise<unknown> =>
      page.evaluate(() => (globalThis as unknown as { received: unknown[] }).received.at(-1));
    await expect.poll(lastMessage).toMatchObject({ lab: 'quorum', done: [] });
    await frame.getByRole('button', { name: 'Hint' }).click();
    await frame.getByRole('button', { name: 'Solve this step' }).click();
    await expect.poll(lastMessage).toMatchObject({
      type: 'quorate:progress',
      lab: 'quorum',
      done: ['leader'],
      origin: baseURL,
    });
  });
}

const allSteps = words.steps.map(({ id }) => id);

const readers = [
  ['has finished', allSteps, '/quorum/?embed=lab'],
  ['is halfway', allSteps.slice(0, 4), '/quorum/?embed=lab#quiz'],
  ['has finished', allSteps, '/quorum/?embed=chapter'],
  ['is new', [], '/quorum/?embed=chapter#summary'],
] as const;

// In CI, upgrade-wiki.full.spec.ts checks what an embed reports about a returning reader.
for (const [reader, done, address] of sampled(readers, { deep: 2 })) {
  test(`${address} reports the progress of a reader who ${reader}`, async ({ page }) => {
    await page.addInitScript((steps) => {
      localStorage.setItem('quorate:progress:1:quorum', JSON.stringify(steps));
    }, done);
    const { port } = server.address() as AddressInfo;
    await page.goto(`http://127.0.0.1:${port}/?page=${encodeURIComponent(address)}`);
    const received = (): Promise<unknown[]> =>
      page.evaluate(() => (globalThis as unknown as { received: unknown[] }).received);
    const progress = expect.objectContaining({ type: 'quorate:progress', lab: 'quorum', done });
    await expect.poll(received).toContainEqual(progress);
    if (address.includes('embed=chapter')) return;
    const frame = page.frameLocator('iframe');
    const terminal = frame.getByRole('tabpanel', { name: 'workstation' });
    await expect(terminal).toContainText('root@');
    const card = frame.getByRole('region', { name: 'Current task' });
    await expect(card).toContainText(done.length < allSteps.length ? 'Task 1 of' : 'Done:');
    // The shortcut for the next step mustn't lead to the closing pages either.
    await terminal.getByRole('textbox').press('Alt+Shift+J');
    await expect(terminal).toBeInViewport();
  });
}

sampled(test)('a narrow embedded chapter returns from its lab to its text', async ({ page }) => {
  const { port } = server.address() as AddressInfo;
  await page.goto(`http://127.0.0.1:${port}/narrow`);
  const frame = page.frameLocator('iframe');
  const open = frame.getByRole('navigation', { name: 'Lesson' }).getByText('Open the lab');
  await page.setViewportSize({ width: 1_366, height: 600 });
  // Playwright can't scroll the wiki to a button that's fixed in the frame.
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await open.click();
  await expect(open).toBeHidden();
  // The wiki had scrolled to the foot of the frame, which is taller than its window.
  await expect(frame.getByRole('button', { name: 'Back to the text' })).toBeInViewport();
  // The frame shares its history with the wiki, whose reader has followed a link meanwhile.
  await page.evaluate(() => (location.hash = 'notes'));
  await frame.getByRole('button', { name: 'Back to the text' }).click();
  await expect(open).toBeVisible();
  await expect(page).toHaveURL(/#notes$/);
});

test('an embedded page without a lab reports its quiz', async ({ page }) => {
  await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/quiz`);
  const lastMessage = (): Promise<unknown> =>
    page.evaluate(() => (globalThis as unknown as { received: unknown[] }).received.at(-1));
  const quiz = { type: 'quorate:quiz', page: '/start/', questions: 3, correctFirstTry: 0 };
  await expect.poll(lastMessage).toMatchObject({ ...quiz, answered: 0, correct: 0 });
  const question = page.frameLocator('iframe').locator('q-quiz q-choice').first();
  const right = Number(await question.getAttribute('data-right'));
  const answer = async (option: number): Promise<void> => {
    await question.locator(`input[value="${option}"]`).check();
    await question.getByRole('button', { name: 'Check' }).click();
  };
  await answer(right === 0 ? 1 : 0);
  await expect.poll(lastMessage).toMatchObject({ ...quiz, answered: 1, correct: 0 });
  await answer(right);
  await expect.poll(lastMessage).toMatchObject({ ...quiz, answered: 1, correct: 1 });
  await page.reload();
  await expect.poll(lastMessage).toMatchObject({ ...quiz, answered: 1, correct: 1 });
});

test("an embedded demo doesn't report the quiz that it hides", async ({ page }) => {
  const { port } = server.address() as AddressInfo;
  await page.goto(`http://127.0.0.1:${port}/?page=/start/?embed=demo-load-balancer`, {
    waitUntil: 'networkidle',
  });
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.q-demo.is-embedded')).toBeVisible();
  await expect(frame.locator('q-quiz')).toBeHidden();
  await expect(frame.locator('q-quiz')).toBeAttached();
  const types = await page.evaluate<string[]>('received.map(({ type }) => type)');
  expect(new Set(types)).toEqual(new Set(['quorate:resize']));
});

test('in Safari, a sandboxed embed on another site hands over its work', async ({
  page,
  context,
  baseURL,
}) => {
  await context.addInitScript(() => {
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
  });
  await page.goto(`http://localhost:${(server.address() as AddressInfo).port}/sandboxed`);
  const frame = page.frameLocator('iframe');
  await expect(frame.getByText('may be lost when you quit this browser')).toBeInViewport();
  await expect(frame.locator('.xterm-rows').first()).toContainText('root@');
  await frame.getByRole('button', { name: 'Hint' }).click();
  await frame.getByRole('button', { name: 'Solve this step' }).click();
  await expect.poll(() => page.evaluate('received.at(-1)')).toMatchObject({ done: ['leader'] });

  // This sandbox allows neither downloads nor new tabs, and the frame has no clipboard.
  await frame.getByTitle('More', { exact: true }).click();
  await frame.getByRole('button', { name: 'Download diagram as SVG' }).click();
  const help = frame.getByRole('region', { name: 'Downloads' });
  await help.getByRole('button', { name: /^Copy quorum.*svg$/ }).click();
  await expect(help.getByRole('textbox')).toHaveValue(/<svg/);
  await help.getByRole('button', { name: 'Close' }).click();

  await frame.getByRole('button', { name: 'Continue on the site' }).click();
  await frame.getByRole('button', { name: 'Copy the link' }).click();
  const link = await frame.getByRole('dialog').getByRole('textbox').inputValue();
  // The site starts empty, whether or not this browser partitions storage.
  await page.goto(`${baseURL}/glossary/`);
  await page.evaluate(() => localStorage.clear());
  await page.goto(link);
  await page.getByRole('button', { name: 'Import and continue' }).click();
  await expect(page.getByRole('list', { name: 'Actions to replay' })).toContainText('etcdctl');
  expect(await page.evaluate(() => localStorage['quorate:progress:1:quorum'])).toBe('["leader"]');
});
