// What's in view when a step passes: its point, its whole diagram and its marked output.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const shownStep = (page: Page): Locator => page.locator('.q-page[data-shown]');
const shownMarks = (page: Page): Locator => page.locator('.q-output-mark:visible');

test('a mark scrolls into view, belongs to its step and survives a reload', async ({ page }) => {
  const lab = new LabPage(page);
  const marks = shownMarks(page);
  await lab.open('/quorum/');
  await lab.terminal('workstation').focus();
  await lab.type('etcdctl endpoint status --cluster -w table');
  await expect(marks.last()).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Back to the prompt' }).press('Enter');
  await expect(marks.last()).not.toBeInViewport();
  await expect(lab.terminal('workstation')).toBeFocused();

  await page.getByRole('button', { name: /^Next/ }).click();
  await expect(marks).toHaveCount(0);
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(marks).toHaveCount(2);
  await lab.terminal('workstation').focus();
  await lab.run('echo true');
  await page.reload();
  await expect(marks).toHaveCount(2);
  await expect(marks.last(), 'the table’s, and not the echo’s').not.toBeInViewport();
});

sampled(test)(
  'long output gives the diagram its room back, and shows its mark',
  async ({ page }) => {
    const lab = new LabPage(page);
    await lab.open('/proxy/');
    for (const name of ['Hint', 'Solve this step'])
      await shownStep(page).getByRole('button', { name, exact: true }).click();
    const back = page.getByRole('button', { name: 'Back to the prompt' });
    await back.waitFor();
    await expect(page.locator('.q-workspace')).not.toHaveAttribute('data-terminal');
    await expect(shownMarks(page).first()).toBeInViewport();
    await lab.terminal('workstation').focus();
    await lab.type('seq 30');
    await expect(back).toBeHidden();
    await expect(page.locator('.q-workspace')).toHaveAttribute('data-terminal', 'grown');
  },
);

sampled(test)('the pane scrolls to a point that starts below it', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open('/quorum/');
  // As if the step had a long prediction.
  await shownStep(page)
    .locator('.q-checklist')
    .evaluate(({ style }) => (style.marginTop = '100vh'));
  await lab.terminal('workstation').focus();
  await lab.type('etcdctl endpoint status --cluster -w table');
  const point = shownStep(page).locator('.q-point');
  const isUncovered = (element: Element): boolean => {
    const { bottom, left, top } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      element.contains(document.elementFromPoint(left + 2, y)),
    );
  };
  await expect.poll(() => point.evaluate(isUncovered)).toBe(true);
});

sampled(test)('a task’s period stays with the code before it, at any width', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/essentials/worker-nodes/');
  const code = shownStep(page).locator('.q-checklist li').first().locator('code').last();
  await expect(code).toBeVisible();
  const orphaned = await code.evaluate((element) => {
    const period = new Range();
    period.selectNode(element.nextSibling!);
    return Array.from({ length: 300 }, (_, at) => 200 + at).filter((width) => {
      element.closest('li')!.style.width = `${width}px`;
      return period.getBoundingClientRect().left <= element.getBoundingClientRect().left;
    });
  });
  expect(orphaned).toEqual([]);
});
