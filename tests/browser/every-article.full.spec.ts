// An article gets a component's script from wherever the chapter first uses that component, so one
// article says nothing about the others.
import { readPages } from '../../scripts/build/built-site.mjs';
import { withoutArticle } from '../../src/curriculum/article-path.ts';
import { expect, test } from './fixtures.ts';

const articles = readPages()
  .map(({ address }) => address)
  .filter((address) => withoutArticle(address) !== address);

test('every article grades and saves an answer', async ({ page }) => {
  test.slow();
  expect(articles.length).toBeGreaterThanOrEqual(30);
  const countSaved = (): Promise<number> =>
    page.evaluate(
      () => Object.keys(localStorage).filter((key) => key.includes(':answers:')).length,
    );

  for (const [at, address] of articles.entries()) {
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
});
