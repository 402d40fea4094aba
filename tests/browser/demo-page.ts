// Reads and uses a demo's figure, for the specs of the pages that have one.
import { expect, type Locator, type Page } from '@playwright/test';

export const PHONE = { width: 390, height: 844 };
/** A small Android phone, and an iPhone SE between Safari's bars. */
export const SHORT_PHONES = [
  { width: 360, height: 640 },
  { width: 375, height: 553 },
];
/** A phone on its side, and a small one. */
export const LANDSCAPE = { width: 844, height: 390 };
export const SMALL_LANDSCAPE = { width: 667, height: 375 };
export const LAPTOP = { width: 1366, height: 768 };
/** For a result that needs the live cluster. */
export const BOOT = { timeout: 60_000 };

const HEIGHT_MAX_PX = 620;
const TEXT_MIN_PX = 12;
/** Longer than any recorded move. */
const MOVE_MS_MAX = 60_000;

export const textOf = (demo: Locator): Locator => demo.locator('[data-part=text]');
export const actionOf = (demo: Locator): Locator => demo.locator('[data-tool=action]');
export const dotsOf = (demo: Locator): Locator => demo.locator('.q-dots > .q-dot');

export const toolOf = (demo: Locator, name: 'Pause' | 'Play'): Locator =>
  demo.getByRole('button', { name, exact: true });

export async function chooseFromMenu(demo: Locator, name: string): Promise<void> {
  await demo.getByLabel('More').click();
  await demo.locator('.q-figure-menu').getByText(name, { exact: true }).click();
}

/** Skips to the result of the latest recorded move. The test must have installed `page.clock`. */
export async function finishMove(demo: Locator): Promise<void> {
  await expect(demo).toHaveAttribute('data-state', 'open');
  await expect(demo).not.toHaveAttribute('data-queued');
  await demo.page().clock.fastForward(MOVE_MS_MAX);
}

/** Returns a live list of the page's workers, and of its requests for the simulator's files. */
export function watchSimulator(page: Page): string[] {
  const used: string[] = [];
  page.on('worker', (worker) => used.push(`started ${worker.url()}`));
  page.on('request', (request) => {
    if (/-worker-|\/engine/.test(request.url())) used.push(`requested ${request.url()}`);
  });
  return used;
}

/** What makes a figure hard to read on a phone: its height, and any small text. */
export function findPhoneFlaws(demo: Locator): Promise<string[]> {
  return demo.evaluate(findFlaws, { heightMax: HEIGHT_MAX_PX, textMin: TEXT_MIN_PX });
}

/** Runs in the page. */
function findFlaws(root: HTMLElement, limits: { heightMax: number; textMin: number }): string[] {
  const small = [...root.querySelectorAll(':not(title, .sr-only *)')].flatMap((one) => {
    const hasText = [...one.childNodes].some((node) => node instanceof Text && node.data.trim());
    if (!hasText || one.getClientRects().length === 0) return [];
    const zoom = one instanceof SVGGraphicsElement ? one.getScreenCTM()!.a : 1;
    const size = Math.round(Number.parseFloat(getComputedStyle(one).fontSize) * zoom * 10) / 10;
    return size < limits.textMin ? [`“${one.textContent}” has ${size} px`] : [];
  });
  const height = root.offsetHeight;
  const flaws = height > limits.heightMax ? [`it’s ${height} px high`, ...small] : small;
  return flaws.map((flaw) => `${root.id}: ${flaw}`);
}
