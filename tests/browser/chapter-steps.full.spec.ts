// An in-depth chapter in steps: its predictions and hints, and the same chapter as an article.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const shown = (page: Page): Locator => page.locator('.q-page[data-shown]');

test('a prediction waits for its step, and help goes from a nudge to the command', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const lab = new LabPage(page);
  await lab.open('/scheduler/');
  await (await lab.openStepMenu()).nth(6).click();
  const [prediction, tasks] = [shown(page).locator('.predict'), shown(page).locator('li')];
  await expect(tasks.filter({ hasText: 'on both workers' })).toHaveCount(1);
  await expect(tasks.last()).toBeHidden();
  await prediction.getByRole('radio', { name: 'Two' }).check();
  await page.keyboard.press('Enter');
  await expect(prediction).not.toContainText('Not this time');

  await tasks.getByRole('button', { name: 'kubectl cordon worker-1' }).click();
  await lab.expectLastLine(/# kubectl cordon worker-1$/);
  await expect(lab.terminal('workstation')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(lab.screen).toContainText('cordoned');
  await lab.run('k create deploy small --image nginx --replicas 4; sleep 10');
  const uncordon = tasks.filter({ hasText: 'Uncordon' });
  await expect(uncordon).toHaveAttribute('aria-current', 'step');

  await page.reload();
  await expect(prediction.getByRole('radio', { name: 'Two' })).toBeChecked();
  await expect(prediction).toContainText('Now find out.');
  await expect(uncordon).toHaveAttribute('aria-current', 'step', { timeout: 60_000 });
  await lab.terminal('workstation').focus();
  await lab.run('k uncordon worker-1; k get po -owide');
  await expect(tasks.last()).toHaveAttribute('aria-current', 'step');
  await expect(tasks.getByText('on both workers')).toBeVisible();
  // The last task would change the result, so the verdict comes before it.
  await expect(prediction).toContainText('Not this time. No built-in');
  await tasks.getByRole('button', { name: 'Hint', exact: true }).click();
  const run = tasks.getByRole('button', { name: 'Run', exact: true });
  await expect(run).toHaveCount(0);
  await tasks.getByRole('button', { name: 'Next hint' }).click();
  await run.click();
  await expect(shown(page)).toHaveAttribute('data-revealed', '', { timeout: 60_000 });
  await expect(prediction.getByText('Two', { exact: true })).toBeVisible();
  await expect(prediction).toContainText('Answer: None');
  await expect(prediction.locator('.verdict')).toBeInViewport({ ratio: 1 });
  await expect(shown(page).locator('.q-why')).toBeInViewport();
  await lab.pause();
  expect(await findViolations(page, 'main')).toEqual([]);
});

sampled(test)('a phone turns to the timeline, and then to the explanation', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  const lab = new LabPage(page);
  await page.goto('/kubelet/');
  await lab.turn('Next');
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await lab.expectPrompt();
  const card = lab.lab.getByRole('region', { name: 'Current task' });
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(lab.stage.getByRole('radio', { name: 'Kubelet' })).toBeVisible();
  await card.getByRole('button', { name: 'Skip ahead' }).click();
  await expect(card).toContainText('Task 3 of 3');
  await card.getByRole('button', { name: 'Run', exact: true }).click();
  await card.getByRole('button', { name: 'Read why' }).click();
  await expect(shown(page).locator('.q-why p').first()).toBeInViewport({ ratio: 1 });
});

test('the article has the commands and their output, but keeps Your turn’s solution', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/scheduler/#your-turn');
  await expect(page.locator('.q-frame-read')).toHaveAttribute('href', /read\/#your-turn$/);
  await expect(shown(page).locator('.q-why')).toBeHidden();
  const requests = page.locator('#step-full');
  await expect(requests).toBeHidden();
  await page.getByRole('link', { name: 'Read without the lab' }).click();
  await expect(requests.getByText('kubectl get pods -l app=big', { exact: true })).toBeVisible();
  await expect(requests.getByRole('group', { name: 'Terminal' })).toContainText(
    /big-\S+ +0\/1 +Pending/,
  );
  await requests.getByRole('radio', { name: 'Four' }).check();
  await requests.getByRole('button', { name: 'Check my prediction' }).click();
  await expect(requests).toContainText('You predicted it.');

  const solution = page.locator('#step-your-turn .q-solution p').first();
  await expect(solution).toBeHidden();
  await page.getByText('A solution', { exact: true }).click();
  await expect(solution).toBeVisible();
  expect(await findViolations(page, 'main')).toEqual([]);

  await page.goto('/quorum/read/');
  await expect(page.locator('.q-key-output .is-table').first()).toHaveCSS('white-space', 'pre');
});

sampled(test)(
  'the next task and its hint come into view, with the cluster IP',
  async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 480 });
    const lab = new LabPage(page);
    await lab.open('/proxy/');
    await lab.terminal('workstation').focus();
    await lab.run(
      'k create deploy shop --image nginx --replicas 3; k expose deploy shop --port 80',
    );
    await lab.run('sleep 5; k get svc');
    const task = shown(page).locator('li[aria-current=step]', { hasText: 'from worker-1' });
    const hint = task.locator('.q-task-hint');
    const bottomOf = async (one: Locator): Promise<number> => {
      const { height, y } = (await one.boundingBox())!;
      return y + height;
    };
    const footTop = (await lab.foot.boundingBox())!.y;
    await expect.poll(() => bottomOf(task)).toBeLessThanOrEqual(footTop + 1);
    await task.getByRole('button', { name: 'Hint', exact: true }).click();
    await expect.poll(() => bottomOf(hint)).toBeLessThanOrEqual(footTop);
    await hint.getByRole('button', { name: 'Run', exact: true }).click();
    await lab.expectDone(1);
  },
);

sampled(test)(
  'the lab gives away neither the culprit of Your turn nor a prediction',
  async ({ page }) => {
    const lab = new LabPage(page);
    await lab.open('/overload/#your-turn');
    await lab.terminal('workstation').focus();
    await lab.run('kubectl apply -f addons.yaml > /dev/null; sleep 1');
    await expect(lab.stage).toContainText('Run a kubectl command');
    await lab.run('kubectl create deployment shop --image=nginx');
    const lines = new Set<string>();
    const readLines = async (): Promise<string> =>
      [...lines.add((await lab.lab.locator('.q-notes').textContent())!)].join('\n');
    await expect.poll(readLines, { intervals: [100] }).toMatch(/The API is|API requests/);
    expect(await readLines()).not.toContain('pod-reporter');

    await (await lab.openStepMenu()).nth(2).click();
    const [chart, notes] = [lab.stage.locator('.q-apiserver'), lab.lab.locator('.q-notes')];
    await expect(chart).toHaveCSS('visibility', 'hidden');
    await expect(notes).toHaveCSS('visibility', 'hidden');
    await shown(page).getByRole('radio', { name: 'liveness probe' }).check();
    await expect(chart).toBeVisible();
    // Inside has a sentence and a time scale of its own.
    await expect(lab.handle).toBeHidden();
    await lab.lab.getByRole('tab', { name: 'Architecture' }).click();
    await expect(lab.handle).toBeVisible();
    await expect(notes).toHaveCSS('visibility', 'visible');
  },
);

test('a link into a tangent opens its fold', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/stacked/');
  const fold = page.locator('.q-tangent').first();
  const answer = fold.locator('> div');
  const id = await answer.getAttribute('id');
  for (const address of ['/stacked/read/', '/stacked/']) {
    await page.goto(`${address}#${id}`);
    await expect(answer, address).toBeInViewport();
    await fold.locator('summary').click();
    await expect(answer).toBeHidden();
  }
});

sampled(test)(
  'a phone’s lab leads back to a prediction that the reader hasn’t made',
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/essentials/high-availability/');
    const open = page.getByRole('link', { name: 'Open the lab' });
    const card = page.getByRole('region', { name: 'Current task' });
    const predict = card.getByRole('button', { name: 'Predict first' });
    await open.click();
    await predict.click({ timeout: 30_000 });
    const option = shown(page).locator('.predict input').first();
    await expect(option).toBeFocused();
    await expect(option).toBeInViewport();
    await option.check();
    await open.click();
    await expect(card).toBeVisible();
    await expect(predict).toBeHidden();
  },
);

test('an explanation that’s taller than its pane shows that it goes on', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/certificates/#the-three-cas');
  const explanation = page.locator('[data-shown] .q-why');
  const cue = () =>
    explanation.evaluate((one) => {
      const { content, visibility } = getComputedStyle(one, '::after');
      return content === 'none' ? 'none' : visibility;
    });
  await explanation.evaluate((one) => one.scrollIntoView({ block: 'start' }));
  await expect.poll(cue).toBe('visible');
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await expect.poll(cue).toBe('hidden');
});
