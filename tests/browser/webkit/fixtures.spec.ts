import { expect, test } from './fixtures.ts';

test('expected failure: a page error fails a test, even after navigation', async ({ window }) => {
  const script = "Promise.reject(new Error('rejected')); throw new Error('thrown')";
  await window.visit(`data:text/html,<button onclick="${script}">Break</button>`);
  await window.click('//button');
  await expect.poll(() => window.pageErrors()).toHaveLength(2);
  await window.visit('about:blank');
  expect((await window.pageErrors()).join()).toMatch(/thrown.*rejected/s);
  // `test.fail()` comes last, so that only an error in the fixture's teardown can satisfy it.
  test.fail();
});
