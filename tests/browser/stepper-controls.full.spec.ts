// Uses every control of the course's stepper in one visit, as every-control.full.spec.ts does for
// the lab and a team's page. A new control fails this test until one of the steps below uses it.
import type { Locator } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { trackControls } from './control-tracker.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test.use({ actionTimeout: 30_000 });

sampled(test)('every control of a chapter’s stepper works', async ({ page }) => {
  test.slow();
  const { rendered, used } = await trackControls(page, {
    within: '.q-stepper, .q-frame-head, .q-frame-foot, .q-task-card',
    except: [
      // Any page can have these, and they have specs of their own.
      'figure *, .expressive-code *, .q-page a:not(.button), .q-next-step *',
      // It leaves the page: see essentials.full.spec.ts.
      '.q-frame-read',
      // Only a reader who has done Essentials sees this one: see essentials.full.spec.ts.
      '.q-repeat button',
      // It leaves the page: see present.full.spec.ts.
      '[data-present-link]',
      // These are shown only in print and without JavaScript.
      '.q-article-note a, q-choice summary',
      // chapter-steps.full.spec.ts has these folds.
      '.q-tangent > summary',
    ].join(),
    repeated: {
      'step menu item': '.q-frame-steps button',
      'quiz option': 'q-quiz input',
      'prediction option': '.predict input',
      command: '.q-command',
      'key moment': ':is(.q-key-moment, .q-point-note) button',
      'look inside': '.q-task-inside button',
    },
  });
  const lab = new LabPage(page);
  await lab.open('/kubelet/');

  await test.step('hints and commands', () => useHints(lab));
  await test.step('the key moment', () => useKeyMoment(lab));
  await test.step('a prediction and a wait', () => usePrediction(lab));
  await test.step('Undo and Start over', () => startOver(lab));
  await test.step('the step menu and Your turn', () => useYourTurn(lab));
  await test.step('a guess after the explanation', () => guessLate(lab));
  await test.step('phone', () => usePhone(lab));
  await test.step('the closing pages', () => useClosingPages(lab));

  expect(rendered).toContain('Solve this step');
  const unused = [...rendered].filter((name) => !used.has(name));
  expect(unused, 'controls that this test never used').toEqual([]);
});

const shown = ({ page }: LabPage): Locator => page.locator('.q-page[data-shown]');
const button = (within: Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });

async function expectTicks(lab: LabPage, count: number): Promise<void> {
  await expect(shown(lab).locator('li.is-done')).toHaveCount(count, { timeout: 60_000 });
}

async function useKeyMoment(lab: LabPage): Promise<void> {
  for (const count of [1, 0]) {
    await button(shown(lab), /^Show the key moment/).click();
    await expect(button(lab.lab, 'Back to now')).toHaveCount(count);
  }
}

async function skip(lab: LabPage): Promise<void> {
  await lab.openClock();
  await button(lab.lab, 'Skip 10 s').click();
  await lab.clock.click();
}

async function useHints(lab: LabPage): Promise<void> {
  const text = shown(lab);
  await button(text, 'Hint').click();
  await expect(text).not.toContainText(/--replicas=3/, { useInnerText: true });
  await button(text, 'Show the command').click();
  await expect(text.locator('.q-task-hint')).toContainText('--replicas=3');
  await button(text, 'Run').click();
  await expect(lab.screen).toContainText('deployment.apps/shop created');
  await skip(lab);
  await expectTicks(lab, 1);
  await lab.terminal('workstation').focus();
  await lab.run('kubectl get pods');
  await expectTicks(lab, 2);
  await button(text, /systemctl status kubelet/).click();
  await lab.expectLastLine(/# ssh worker-1 systemctl status kubelet -n 0$/);
  await expect(lab.terminal('workstation')).toBeFocused();
  await expect(text.locator('.q-why')).toBeHidden();
  await lab.page.keyboard.press('Enter');
  await lab.expectDone(1);
  await expect(text.locator('.q-why')).toBeVisible();
}

async function usePrediction(lab: LabPage): Promise<void> {
  const text = shown(lab);
  await lab.turn('Next');
  await expect(lab.foot).toContainText('2 of');
  await text.getByRole('radio').first().check();
  await expect(text.locator('.verdict')).toHaveText('Now find out.');
  await button(text, 'Hint').click();
  await button(text.locator('.q-task-hint'), 'Set up this step').click();
  await expect(text).toContainText('The cluster is ready for this step.', { timeout: 60_000 });
  await expectTicks(lab, 0);
  await button(text, 'Run').click();
  await expectTicks(lab, 1);
  await button(text, /^Skip ahead/).click();
  await expectTicks(lab, 2);
  await button(text, 'Hint').click();
  await button(text, 'Solve this step').click();
  await lab.expectDone(2, 60_000);
  await expect(text.locator('.predict')).toHaveAttribute('data-verdict', /./);
  await lab.turn('Back');
  await expect(lab.foot).toContainText('1 of');
  await button(text, 'Show tasks').click();
  await button(text, 'Set up this step again').click();
  await expect(text).toContainText('The cluster is ready for this step.', { timeout: 60_000 });
  await expectTicks(lab, 0);
  await expect(lab.progress).toHaveAccessibleName(/^2 of/);
  await button(text, 'Hint').click();
  await button(text, 'Solve this step').click();
  await button(text, 'Show tasks').click({ timeout: 60_000 });
  await expect(button(text, 'Set up this step again')).toBeVisible();
  await button(text, 'Hide tasks').click();
  await lab.expectDone(1);
}

async function startOver(lab: LabPage): Promise<void> {
  await lab.expectLastLine(/root@workstation:~#$/);
  await lab.terminal('workstation').focus();
  await lab.run('echo undone');
  await button(lab.lab, 'Undo').click();
  await expect(lab.lab).toContainText('Undid echo undone', { timeout: 60_000 });
  await lab.expectDone(2);
  await lab.turn('Next');
  await lab.openMore();
  await button(lab.lab, 'Start over').click();
  await button(lab.lab.getByRole('dialog'), 'Start over').click();
  await expect(lab.foot).toContainText('1 of');
  await expectTicks(lab, 0);
  await expect(lab.screen).not.toContainText('kubectl');
  await lab.expectPrompt();
  await expect(lab.progress).toHaveAccessibleName(/^0 of/);
}

async function useYourTurn(lab: LabPage): Promise<void> {
  const text = shown(lab);
  await (await lab.openStepMenu()).filter({ hasText: 'Your turn' }).click();
  await expect(text.getByRole('heading')).toHaveText('Your turn');
  await button(text, 'Hint').click();
  await button(text, 'Next hint').click();
  await expect(text.locator('.q-task-hint p')).toHaveCount(2);
  await lab.terminal('workstation').focus();
  await lab.run('kubectl run status --image=nginx');
  await button(text, 'What’s missing?').click();
  await expect(text.locator('.q-advice')).toContainText('API server');
  await button(text, 'Show a solution').click();
  await expect(text.locator('.q-why')).toBeFocused();

  await lab.turn('Back');
  await button(text, 'Show the explanation now').click();
  await expect(text.locator('.q-why')).toBeVisible();
}

async function guessLate(lab: LabPage): Promise<void> {
  const title = await lab.page.locator('#step-mirror h2').textContent();
  await (await lab.openStepMenu()).filter({ hasText: title! }).click();
  await button(shown(lab), 'Show the explanation now').click();
  const prediction = lab.page.locator('#step-mirror .predict');
  await prediction.getByRole('radio').first().check();
  await button(prediction, 'Check my prediction').click();
  await expect(prediction).toHaveAttribute('data-verdict', /./);
  await expect(lab.page.locator('.q-page:visible')).toHaveCount(1);
}

async function usePhone(lab: LabPage): Promise<void> {
  await (await lab.openStepMenu()).nth(5).click();
  await lab.page.setViewportSize({ width: 390, height: 844 });
  await lab.foot.getByRole('link', { name: 'Open the lab' }).click();
  const card = lab.lab.getByRole('region', { name: 'Current task' });
  await button(card, 'Hint').click();
  await button(card, 'Solve this step').click();
  await button(card, /^Look inside/).click({ timeout: 60_000 });
  await expect(lab.stage.getByRole('radio', { name: 'Kubelet' })).toBeChecked();
  await button(card, 'Read why').click();
  await expect(lab.screen).toBeHidden();
  await expect(shown(lab).locator('.q-why')).toBeVisible();
  await lab.page.setViewportSize({ width: 1400, height: 900 });
}

async function useClosingPages(lab: LabPage): Promise<void> {
  await (await lab.openStepMenu()).filter({ hasText: 'Quiz' }).click();
  await expect(lab.lab).toBeHidden();
  const question = shown(lab).locator('q-choice').first();
  await question.locator(`input[value="${await question.getAttribute('data-right')}"]`).check();
  await button(question, 'Check').click();
  await expect(question.locator('.verdict')).not.toBeEmpty();
  // Next checks an option that's only selected, and stays to show the verdict.
  const second = shown(lab).locator('q-choice').nth(1);
  await second.getByRole('radio').first().check();
  await lab.turn('Next');
  await expect(second.locator('.verdict')).toBeInViewport();
  await expect(second).toHaveAttribute('data-verdict', /./);
  await lab.turn('Next');
  const quiz = (await lab.openStepMenu()).filter({ hasText: 'Quiz' });
  await expect(quiz, 'with unanswered questions').not.toHaveAccessibleName(/done/);
  await lab.page.keyboard.press('Escape');
  const onward = lab.foot.getByRole('link', { name: 'Next page' });
  const address = new URL((await onward.getAttribute('href'))!, lab.page.url());
  expect(address.pathname).not.toBe('/kubelet/');
  const opened = lab.page.context().waitForEvent('page');
  await onward.click({ modifiers: ['ControlOrMeta'] });
  await expect(await opened).toHaveURL((url) => url.pathname === address.pathname);
}
