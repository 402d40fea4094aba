// The step, diagram and terminal must all be visible at once on a typical laptop, even with the
// browser's toolbars taking space. Tests one lab of each layout.
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';
import { expectZoomedTerminal, expectZoomedText } from './zoom.ts';

const addresses = [
  '/quorum/',
  '/stacked/',
  '/incidents/node-not-ready/?attempt=1aaaaa',
  '/playground/?topology=external-3-3-2',
];
/** CI has the largest playground, and the deep set has these. */
const playgrounds = ['etcd-5', 'stacked-3-2-vip', 'stacked-3-zones'].map(
  (topology) => `/playground/?topology=${topology}`,
);

/** On a laptop, the strips take their room from the diagram's box. */
const STRIPS_PX = 48;
const waitOptions = { timeout: 15_000 };

/**
 * Each row is a window's width and height, the minimum number of terminal rows in a chapter and
 * in a playground, the minimum height of the diagram's box, and the smallest font size.
 */
const windows = [
  [1366, 768, 13, 9, 364, 12],
  [1366, 641, 8, 6, 312, 12],
  [1024, 768, 11, 8, 364, 12],
  [1920, 1080, 14, 14, 500, 15],
  [2560, 1440, 18, 18, 600, 18],
] as const;

for (const address of [...addresses, ...sampled(playgrounds)]) {
  test(`${address} fits in the viewport`, async ({ page }) => {
    const lab = new LabPage(page);
    await page.setViewportSize({ width: 1366, height: 768 });
    if (address === '/quorum/') await useTeamPage(page, 'quorum');
    await lab.open(address);
    await expect(lab.lab.getByRole('button', { name: 'Pause' })).toBeEnabled();
    const controls = await lab.lab.evaluate(listControls);
    expect(controls).toContain('Pause');
    if (address.startsWith('/playground')) expect(controls).toContain('Why?');
    for (const [width, height, rows, playgroundRows, stageHeight, fontSize] of windows) {
      await page.setViewportSize({ width, height });
      const isPlayground = address.startsWith('/playground');
      const least = isPlayground ? playgroundRows : rows;
      await expect.poll(() => countRows(lab), waitOptions).toBeGreaterThanOrEqual(least);
      await expect(lab.stage).toBeInViewport({ ratio: 1 });
      if (address === '/stacked/')
        await expect(page.locator('.q-checklist').first()).toBeInViewport();
      else if (!isPlayground) await expectDockedCard(lab);
      const [diagram, strips = 0] = await lab.lab
        .locator('.q-view-stage, .q-history')
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().height));
      expect(diagram).toBeGreaterThanOrEqual(stageHeight - (height === 768 ? STRIPS_PX : 0));
      expect(diagram! + strips).toBeGreaterThanOrEqual(stageHeight);
      expect(strips >= STRIPS_PX).toBe(height >= 768 && !address.includes('incidents'));
      await expect.poll(() => lab.lab.evaluate(findSmallText, fontSize), waitOptions).toEqual([]);
    }
    expect(await page.evaluate(listAnimations), 'with reduced motion').toEqual([]);
    // The playgrounds share one layout.
    if (addresses.indexOf(address) > 3) return;
    await expectZoomedText(page);
    await lab.foot.getByRole('link', { name: 'Open the lab' }).click();
    await lab.show('Terminal');
    await expectZoomedTerminal(lab);
  });
}

/**
 * Expects the step card to be in the text column, covering neither the end of the page nor a
 * focused link.
 */
async function expectDockedCard({ lab, page }: LabPage): Promise<void> {
  const card = lab.getByRole('region', { name: /^(Steps|Incident status)$/ });
  await expect(card).toBeInViewport({ ratio: 1 });
  const { x, y, width } = (await card.boundingBox())!;
  expect(x + width).toBeLessThan((await lab.boundingBox())!.x);
  const link = page.locator('footer a').last();
  const bottomOf = (element: Element): number => element.getBoundingClientRect().bottom;
  await page.evaluate(() => scrollTo({ top: document.body.scrollHeight, behavior: 'instant' }));
  expect(await page.locator('footer').evaluate(bottomOf)).toBeLessThan(y);
  await link.evaluate((one) => {
    one.blur();
    scrollBy({ top: one.getBoundingClientRect().bottom - innerHeight + 20, behavior: 'instant' });
    one.focus();
  });
  await expect.poll(() => link.evaluate(bottomOf)).toBeLessThan(y + 1);
}

/** Counts the terminal rows that are fully visible in both the panel and the window. */
function countRows(lab: LabPage): Promise<number> {
  return lab.terminalPanel.evaluate((panel) => {
    const end = Math.min(panel.getBoundingClientRect().bottom, window.innerHeight);
    const rows = [...panel.querySelectorAll('.xterm-rows > div')];
    return rows.filter((row) => row.getBoundingClientRect().bottom <= end).length;
  });
}

/** Lists the labels of the visible controls outside the diagram and step card, even if disabled. */
function listControls(lab: Element): string[] {
  const selector = 'a[href], button, input, select, summary, textarea, [tabindex="0"]';
  return [...lab.querySelectorAll(selector)]
    .filter((control) => control.checkVisibility() && !control.closest('.q-view-stage, .q-dock'))
    .map((control) => control.ariaLabel ?? control.textContent);
}

function listAnimations(): string[] {
  return document
    .getAnimations()
    .filter(({ effect }) => Number(effect?.getComputedTiming().activeDuration) > 1)
    .map(({ effect }) => (effect as KeyframeEffect).target!.outerHTML.slice(0, 100));
}

/** Finds text in the lab that renders smaller than `least` pixels. */
function findSmallText(lab: Element, least: number): string[] {
  return [...lab.querySelectorAll<HTMLElement | SVGElement>('*')].flatMap((element) => {
    const text = [...element.childNodes].filter(({ nodeType }) => nodeType === Node.TEXT_NODE);
    const words = text.map(({ textContent }) => textContent).join('');
    if (words.trim() === '' || !element.checkVisibility({ visibilityProperty: true })) return [];
    const drawing = element.closest('svg');
    const scale = drawing === null ? 1 : drawing.getScreenCTM()!.a;
    const size = Number.parseFloat(getComputedStyle(element).fontSize) * scale;
    return size < least - 0.01 ? [`${words}: ${size} px`] : [];
  });
}

test('pane dividers move by pointer and keyboard, and survive a reload', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  const text = lab.lab.getByRole('separator', { name: 'Text width' });
  const picture = lab.lab.getByRole('separator', { name: 'Diagram height' });
  const widthOfText = async () => (await page.locator('.split-text').boundingBox())?.width ?? 0;
  const diagramHeight = async () => (await lab.stage.boundingBox())?.height ?? 0;
  const focusTextBorder = async (): Promise<void> => {
    await lab.openMore();
    await lab.lab.getByRole('button', { name: 'Resize panes' }).click();
    await expect(picture).toBeFocused();
    await text.focus();
  };
  const [width, height] = [await widthOfText(), await diagramHeight()];

  await focusTextBorder();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await expect(text).toHaveAttribute('aria-valuenow', '36');
  expect(await widthOfText()).toBeLessThan(width - 40);
  const { x, y } = (await picture.boundingBox())!;
  await page.mouse.move(x + 200, y + 3);
  await page.mouse.down();
  await page.mouse.move(x + 200, y - 77, { steps: 4 });
  await page.mouse.up();
  expect(Math.abs(height - 80 - (await diagramHeight()))).toBeLessThan(4);

  await page.reload();
  await lab.expectPrompt();
  await expect(text).toHaveAttribute('aria-valuenow', '36');
  expect(Math.abs(height - 80 - (await diagramHeight()))).toBeLessThan(4);
  await focusTextBorder();
  await page.keyboard.press('Enter');
  expect(await widthOfText()).toBe(width);

  // Without dragging.
  await lab.openMore();
  await lab.lab.getByRole('button', { name: 'Wider text' }).click();
  expect(await widthOfText()).toBeGreaterThan(width + 40);
  await lab.lab.getByRole('button', { name: 'Taller diagram' }).click();
  expect(await diagramHeight()).toBeGreaterThan(height - 50);
});

sampled(test)(
  'wide tables don’t wrap, and the terminal resizes to fit its output',
  async ({ page }) => {
    const lab = new LabPage(page);
    await lab.open();
    await lab.terminal('workstation').focus();
    await lab.type('etcdctl endpoint status --cluster -w table');
    await lab.lab.getByRole('button', { name: 'Back to the prompt' }).press('Enter');
    await expect(lab.screen.locator('div', { hasText: /ENDPOINT.*ERRORS/ })).toHaveCount(1);
    const panel = lab.terminalPanel;
    const scrolled = () => panel.evaluate((element) => element.scrollLeft);
    expect(await scrolled()).toBe(0);
    await page.keyboard.type(`echo ${'far '.repeat(32)}`);
    await expect(lab.screen.locator('div', { hasText: 'far far' })).toHaveCount(2);
    expect(await scrolled()).toBe(0);
    await page.keyboard.press('Control+c');
    await page.keyboard.type('watch date\r');
    await expect(lab.screen).toContainText('Every 2.0s: date');
    await expect
      .poll(
        () => panel.evaluate((element) => element.scrollWidth - element.clientWidth),
        waitOptions,
      )
      .toBe(0);
    await expect(lab.stage).toBeVisible();
    await page.keyboard.press('Control+c');
    await lab.expectLastLine(/#$/);

    // Long output and editors temporarily take over the diagram's space.
    const rows = await countRows(lab);
    const scrolledTo = await page.evaluate(() => scrollY);
    await lab.run(`seq ${rows + 2}`);
    await expect.poll(() => countRows(lab)).toBeGreaterThan(rows + 3);
    await expect(lab.screen).toContainText(`seq ${rows + 2}`);
    await lab.run('true');
    await expect.poll(() => countRows(lab)).toBe(rows);
    await lab.type('nano notes');
    await expect.poll(() => countRows(lab)).toBeGreaterThan(rows + 15);
    await page.keyboard.press('Control+x');
    await expect.poll(() => countRows(lab)).toBe(rows);
    expect(await page.evaluate(() => scrollY), 'typing scrolled the text').toBe(scrolledTo);

    await expectForcedColors(lab);
  },
);

/** The cursor, the selection and the current step must differ from what's around them. */
async function expectForcedColors({ page, screen, terminalPanel }: LabPage): Promise<void> {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'light' });
  const black = 'rgb(0, 0, 0)';
  await expect(screen.locator('.xterm-cursor')).toHaveCSS('background-color', black);
  const { x, y } = (await screen.boundingBox())!;
  await page.mouse.click(x + 4, y + 4, { clickCount: 3 });
  const selection = terminalPanel.locator('.xterm-selection > div').first();
  await expect(selection).toHaveCSS('background-color', /^rgb\(\d, \d, \d\)$/);
  const fills = await page
    .locator('.q-frame-bar > span')
    .evaluateAll((steps) =>
      steps.map((step) => getComputedStyle(step, '::before').backgroundColor),
    );
  expect([fills[0], fills.at(-1)]).toEqual([black, 'rgb(255, 255, 255)']);
}

sampled(test)('the site menu starts collapsed, and opens on a click', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  const link = page.locator('#starlight__sidebar [aria-current=page]');
  await expect(link).toBeHidden();
  await page.getByRole('button', { name: 'Contents' }).click();
  await expect(link).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(link).toBeHidden();
});

test('a skip link leads to the lab', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: 'Skip to the lab' })).toBeFocused();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  expect(await lab.lab.evaluate((part) => part.contains(document.activeElement))).toBe(true);
});
