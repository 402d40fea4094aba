// An article gets a component's script from wherever the chapter first uses that component, so
// every article is checked for that script, even though CI opens only two.
import type { Page } from '@playwright/test';
import { readPages } from '../../scripts/build/built-site.mjs';
import { withoutArticle } from '../../src/curriculum/article-path.ts';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';

const pages = readPages().filter(({ address }) => withoutArticle(address) !== address);
const articles = pages.map(({ address }) => address);

test('every article has the script that grades its questions', () => {
  expect(articles.length).toBeGreaterThanOrEqual(30);
  const silent = pages.filter(({ html }) => !html.includes('/Choice.astro_astro_type_script'));
  expect(silent.map(({ address }) => address)).toEqual([]);
});

test('two articles each grade and save an answer', async ({ page }) => {
  await answerEach(page, articles.slice(0, 2));
});

sampled(test)('every article grades and saves an answer', async ({ page }) => {
  test.slow();
  await answerEach(page, articles);
});

async function answerEach(page: Page, addresses: readonly string[]): Promise<void> {
  const countSaved = (): Promise<number> =>
    page.evaluate(
      () => Object.keys(localStorage).filter((key) => key.includes(':answers:')).length,
    );

  for (const [at, address] of addresses.entries()) {
    await test.step(address, async () => {
      await page.goto(address);
      const question = page.locator('q-choice').last();
      await expect(question.getByRole('button')).toBeVisible();
      await question.locator(`input[value="${await question.getAttribute('data-right')}"]`).check();
      await question.getByRole('button').click();
      await expect(question).toHaveAttribute('data-verdict', 'right');
      expect(await countSaved()).toBe(at + 1);
    });
  }
}
