// Tests a chapter that offers a WebContainer, and how the reader's files are copied in and out.
import { expect, type Page } from '@playwright/test';
import { sampled } from '../../sampling.ts';
import { ContainerPage, test } from './container-page.ts';

const CHAPTER = '/write-scheduler/';
const OFFER = `${CHAPTER}#watch-for-unscheduled-pods`;

const offerOf = (page: Page) => page.locator('q-container-offer');
const buttonOf = (page: Page) => offerOf(page).getByRole('button');

const showOffer = (page: Page) => page.getByText('Where your code runs').click();

async function typeInShell(lab: ContainerPage, line: string): Promise<void> {
  await lab.lab.getByRole('tab', { name: 'WebContainer' }).click();
  await lab.terminal('WebContainer').focus();
  await lab.type(line);
}

async function saveScheduler({ lab, page }: ContainerPage, source: string): Promise<void> {
  await page.getByRole('button', { name: 'Open scheduler.ts' }).first().click();
  const pane = lab.getByRole('region', { name: 'Files' });
  await pane.getByRole('textbox', { name: /scheduler\.ts$/ }).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
  await pane.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(pane.getByRole('status')).toContainText('Saved');
}

test('the reader’s file runs in the shell, and no edit is lost', async ({ double, page }) => {
  test.slow();
  const lab = new ContainerPage(page);
  await lab.open(OFFER);
  await showOffer(page);
  await saveScheduler(lab, "const why: string = 'before';\nthrow new Error(`${why} the move`);");
  await expect(offerOf(page)).toContainText(/stackblitz\.com.*stand-in/s);
  await buttonOf(page).click();
  await lab.expectInside();
  await expect(lab.screen).toContainText('node run.mjs FILE.ts');
  await typeInShell(lab, 'node run.mjs scheduler.ts');
  await expect(lab.screen).toContainText(/scheduler\.ts:2.*Error: before the move/s);

  await saveScheduler(lab, "import './solutions/scheduler.ts';\n");
  await typeInShell(lab, 'echo // from the shell >> scheduler.ts; node run.mjs scheduler.ts');
  await expect(lab.screen).toContainText('my-scheduler is watching');
  await lab.runHere('kubectl apply -f scheduler-tests/hello.yaml');
  await lab.expectDone(1);

  await lab.press();
  await expect(lab.state).toHaveText('', { timeout: 60_000 });
  await expect.poll(() => double.running).toEqual([]);
  await page.reload();
  await lab.expectPrompt();
  await lab.runHere('clear; cat scheduler.ts; kubectl get pod hello -o wide');
  await expect(lab.screen).toContainText(/solutions\/scheduler\.ts.*from the shell.*worker-/s);
});

sampled(test)(
  'a page without cross-origin isolation explains why it offers no WebContainer',
  async ({ double, page }) => {
    await page.route(`**${CHAPTER}`, async (route) => {
      const response = await route.fetch();
      const { 'cross-origin-opener-policy': _, ...headers } = response.headers();
      await route.fulfill({ response, headers });
    });
    await page.goto(OFFER);
    await showOffer(page);
    await expect(offerOf(page).getByText('isn’t cross-origin isolated')).toBeVisible();
    await expect(buttonOf(page)).toHaveCount(0);
    expect(double.running).toEqual([]);
  },
);

test('a site that disables WebContainers says so, and hides the menu item', async ({
  double,
  page,
}) => {
  await page.route(`**${CHAPTER}`, async (route) => {
    const response = await route.fetch();
    const meta = `<meta name="quorate-labs" content='{"webContainer":"off"}'>`;
    await route.fulfill({
      response,
      body: (await response.text()).replace('</head>', `${meta}$&`),
    });
  });
  const lab = new ContainerPage(page);
  await lab.open(OFFER);
  await showOffer(page);
  await expect(offerOf(page).getByText('has turned it off')).toBeVisible();
  await expect(buttonOf(page)).toHaveCount(0);
  await lab.plus.click();
  await expect(lab.lab.getByRole('menuitem').first()).toBeVisible();
  await expect(lab.switch).toHaveCount(0);
  expect(double.running).toEqual([]);
});
