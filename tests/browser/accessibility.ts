// Runs axe on a page: all rules in the light theme, and the colour rules in the dark theme too.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { layOutWholePage } from './whole-page.ts';

const axeFile = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

const COLOUR_RULES = ['color-contrast', 'link-in-text-block'];

/**
 * Lists the violations in the page or in `part`, as `theme: rule: element: why`. Pause any lab
 * first, because it would keep redrawing during the seconds that a scan takes.
 */
export async function findViolations(page: Page, part = 'html'): Promise<string[]> {
  const dark = await findInTheme(page, part, 'dark', { runOnly: COLOUR_RULES });
  return [...dark, ...(await findInTheme(page, part, 'light'))];
}

/** A much faster scan: only the page's own text, without the color rules. */
export function findMarkupViolations(page: Page): Promise<string[]> {
  const rules = Object.fromEntries(COLOUR_RULES.map((id) => [id, { enabled: false }]));
  return findInTheme(page, 'main', 'light', { rules });
}

async function findInTheme(
  page: Page,
  part: string,
  colorScheme: 'light' | 'dark',
  rules: Parameters<AxeBuilder['options']>[0] = {},
): Promise<string[]> {
  await layOutWholePage(page);
  // AxeBuilder would inject the unminified source twice per scan, so it gets a stub instead.
  const isLoaded = await page.evaluate(() => 'axe' in globalThis);
  if (!isLoaded) await page.evaluate(readFileSync(axeFile, 'utf8'));
  await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
  // The page would switch by itself, but only on its next frame, and a busy browser can stall.
  await page.evaluate((theme) => (document.documentElement.dataset['theme'] = theme), colorScheme);
  // Legacy mode is several times faster, since it builds the report in the page itself. The default
  // mode's second page is only needed for cross-origin frames.
  const axe = new AxeBuilder({ page, axeSource: 'void 0' }).setLegacyMode().include(part);
  const { violations } = await axe.options({ ...rules, resultTypes: ['violations'] }).analyze();
  return violations.flatMap(({ id, nodes }) =>
    nodes
      .map(({ target, failureSummary }) => ({ at: target.join(' '), why: failureSummary }))
      .map(({ at, why }) => `${colorScheme}: ${id}: ${at}: ${why}`),
  );
}
