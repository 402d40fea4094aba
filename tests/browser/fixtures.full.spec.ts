import { expect, test } from './fixtures.ts';

const tag = ['@smoke', '@firefox'];

test(
  'collects errors from every page and context',
  { tag },
  async ({ browser, context, page, pageErrors }) => {
    const pages = { first: page, tab: await context.newPage(), other: await browser.newPage() };
    for (const [name, target] of Object.entries(pages)) {
      await target.setContent(`<script>
      Promise.reject(new Error('${name} rejected'));
      throw new Error('${name} threw');
    </script>`);
      await expect.poll(() => pageErrors).toHaveLength(2);
      const errors = pageErrors.splice(0).join('\n');
      expect(errors).toContain(`${name} rejected`);
      expect(errors).toContain(`${name} threw`);
    }
  },
);

test('expected failure: an error in a worker fails a test', async ({ page, pageErrors }) => {
  await page.evaluate(() => void new Worker('data:text/javascript,throw new Error("broken")'));
  await expect.poll(() => pageErrors.join()).toContain('broken');
  // `test.fail()` comes last, so that only an error in the fixture's teardown can satisfy it.
  test.fail();
});
