// Why? in each of its places. incident.full.spec.ts covers the debrief, and tests/site/lab/why/
// what is offered when.
import type { Locator, Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';
import { LabPage } from './lab-page.ts';

test.use({ actionTimeout: 30_000 });

const answerOf = (page: Page): Locator => page.locator('.q-why-panel');
const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });

async function expectApart(one: Locator, other: Locator): Promise<void> {
  await expect(async () => {
    const [a, b] = [(await one.boundingBox())!, (await other.boundingBox())!];
    expect(a.x + a.width <= b.x + 1 || a.y >= b.y + b.height).toBe(true);
  }).toPass({ timeout: 5_000 });
}

test('a chapter explains a failed command, and rewinds to before its cause', async ({ page }) => {
  const downloads: string[] = [];
  page.on('request', (request) => downloads.push(request.url()));
  const lab = new LabPage(page);
  const answer = answerOf(page);
  const why = button(lab.lab, 'Why?');
  await lab.open();
  await expect(why).toHaveAccessibleDescription('Explain the whole cluster');
  await lab.terminal('workstation').focus();
  await lab.run('ssh etcd-1 systemctl stop etcd');
  await lab.run('ssh etcd-2');
  await lab.run('systemctl stop etcd');
  await lab.run('exit');
  await lab.run('etcdctl put a b');
  expect(downloads.filter((url) => /WhyPanel|WhyMarks|Chain/.test(url))).toEqual([]);

  await test.step('by keyboard, in the lesson’s place', async () => {
    const before = await lab.machine('etcd-2').boundingBox();
    await expect(why).toHaveAccessibleDescription('Explain why etcdctl failed');
    await why.press('Enter');
    await expect(answer).toBeFocused();
    await expect(answer).toHaveAccessibleName(/^Why did etcdctl put a b fail/);
    await expect(answer.locator('.q-why-cause')).toHaveText([/^Cause.*etcd-1/, /^Cause.*etcd-2/]);
    await expect(answer.locator('.q-why-proof')).toContainText('works if either cause is left out');
    await expect(answer.getByText(/^Look for/).first()).toBeHidden();
    await expect(answer.getByRole('link').last()).toBeInViewport();
    await expect(lab.foot).toBeHidden();
    expect(await answer.evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
    await expect(lab.stage.locator('.q-why-mark.is-cause')).toHaveCount(2);
    expect(await lab.machine('etcd-2').boundingBox()).toEqual(before);
    await expect(answer.getByRole('link').first()).toHaveAttribute('target', '_blank');
    expect(await findViolations(page, '.q-why-panel')).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(why).toBeFocused();
    await expect(lab.stage.locator('.q-why-mark')).toHaveCount(0);
  });

  await test.step('while looking back', () => checkLookingBack(lab));

  await test.step('hidden by a prediction', async () => {
    await lab.turnTo('two-down');
    await expect(page.locator('[data-shown] .predict')).toBeVisible();
    await expect(why).toHaveCount(0);
    while ((await why.count()) === 0) await lab.turn('Back');
  });

  await test.step('at full width and on a phone', () => checkPlaces(lab));

  await test.step('evidence, asking again and rewinding', async () => {
    // Without a guess, rewinding to before this step's experiment would cover the diagram.
    await page.locator('[data-shown] .predict label').first().click();
    // The sentence has changed since the last failure, and Why? is about whichever is newer.
    await lab.terminal('workstation').focus();
    await lab.run('etcdctl put a b');
    await why.click();
    await button(answer, 'Explain the whole cluster').click();
    await answer.getByText('Check it with commands').click();
    await expect(answer).toContainText(/As of \d\d:\d\d[^]*Look for inactive/);
    await answer
      .getByRole('button', { name: /^Run ssh etcd-[12]/ })
      .first()
      .click();
    await expect(lab.screen).toContainText('inactive');
    await checkAskingAgain(lab);
    await answer.getByRole('button', { name: /^Rewind to just before .*etcd-2/ }).click();
    await expect(lab.machine('etcd-2')).not.toHaveAccessibleName(/stopped/);
    await expect(lab.machine('etcd-1')).toHaveAccessibleName(/stopped/);
    await lab.expectLastLine(/root@etcd-2:~#$/);
    await expect(page.locator('body')).not.toBeFocused();
  });
});

sampled(test)(
  'an open answer says when the cluster has moved on, and drops its marks',
  async ({ page }) => {
    const lab = new LabPage(page);
    const answer = answerOf(page);
    const marks = lab.stage.locator('.q-why-mark');
    await lab.open();
    await lab.terminal('workstation').focus();
    await lab.run(
      'ssh etcd-1 systemctl stop etcd; ssh etcd-2 systemctl stop etcd; etcdctl put a b',
    );
    await button(lab.lab, 'Why?').click();
    await expect(marks.first()).toBeVisible();
    await lab.terminal('workstation').focus();
    await lab.run('ssh etcd-2 systemctl start etcd');
    await expect(answer).toContainText('This answer is from earlier.');
    await expect(marks).toHaveCount(0);
    await expect(answer.locator('.q-why-cause')).toHaveText([/etcd-1/, /etcd-2/]);
    await expect(button(answer, 'Ask again')).toBeVisible();
  },
);

/** Evidence has just run, which only reads. Any other command may have been a repair. */
async function checkAskingAgain(lab: LabPage): Promise<void> {
  const age = answerOf(lab.page).locator('.q-why-age');
  const fresh = /^As of \d\d:\d\d\.\s*$/;
  await expect(age).toHaveText(fresh);
  const asked = (await age.textContent())!;
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl put c d');
  await expect(age).toHaveText(`${asked}May be outdated. Ask again`);
  await button(age, 'Ask again').click();
  await expect(age).toHaveText(fresh);
  await expect(age).not.toHaveText(asked);
}

async function askAboutSelection(lab: LabPage): Promise<void> {
  await expect(button(lab.lab, 'Why?')).toHaveAccessibleDescription('Explain etcd-1');
  await button(lab.lab, 'Why?').click();
}

async function checkLookingBack({ handle, lab, page }: LabPage): Promise<void> {
  const answer = answerOf(page);
  await handle.getByText(/quorum lost/).click();
  await expect(button(lab, 'Why?')).toHaveAccessibleDescription(/quorum lost/);
  await button(lab, 'Back to now').click();
  await handle.press('ArrowLeft');
  await expect(button(lab, 'Why?')).toHaveAccessibleDescription(/ at \d\d:\d\d$/);
  await button(lab, 'Why?').click();
  await expect(answer).toContainText(/This is about the cluster at \d\d:\d\d/);
  await button(lab, 'Back to now').click();
  await expect(answer).toHaveCount(0);
}

async function checkPlaces(lab: LabPage): Promise<void> {
  const { page } = lab;
  const answer = answerOf(page);
  const size = page.viewportSize()!;
  await lab.machine('etcd-1').press('Enter');
  await askAboutSelection(lab);
  await expect(button(answer, 'Back to the lesson')).toBeVisible();
  await lab.openMore();
  await lab.lab.locator('.q-width').click();
  await expect(button(answer, 'Close')).toBeVisible();
  await expectApart(answer, lab.stage);
  await expectApart(answer, lab.terminalPanel);
  await button(answer, 'Close').click();
  await lab.openMore();
  await lab.lab.locator('.q-width').click();

  await button(lab.lab, 'Why?').click();
  await expect(answer).toBeFocused();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(button(answer, 'Close')).toBeInViewport();
  await expect(answer).toBeFocused();
  await button(answer, 'Close').click();
  await lab.show('Diagram');
  await lab.machine('etcd-1').press('Enter');
  const before = await lab.picture.boundingBox();
  await askAboutSelection(lab);
  await expect(answer).toBeInViewport({ ratio: 1 });
  await expectApart(answer, lab.stage);
  expect((await lab.picture.boundingBox())!.height).toBeCloseTo(before!.height, -1);
  await button(answer, 'Close').click();
  await page.setViewportSize(size);
}

test('a suspect is checked in a worker of its own, which ends with the answer', async ({
  page,
}) => {
  const lab = new LabPage(page);
  const answer = answerOf(page);
  await lab.open('/playground/?topology=etcd-3');
  for (const host of ['etcd-2', 'etcd-3']) await lab.shape(`power/${host}`).click();
  await expect(lab.lab.locator('.q-narration')).toContainText(/fail/);
  // The request is noted instead of sent, so the replay never ends by itself.
  await page.evaluate(() => {
    const { postMessage, terminate } = Worker.prototype;
    Worker.prototype.postMessage = function (this: Worker, request: { type: string }) {
      if (request.type !== 'experiment') return postMessage.call(this, request);
      document.body.dataset['experiment'] = 'started';
      this.terminate = () => {
        document.body.dataset['experiment'] = 'ended';
        terminate.call(this);
      };
    };
  });
  await button(lab.lab, 'Why?').click();
  await expect(answer.locator('.q-why-cause')).toHaveText([/^Suspect/, /^Suspect/]);
  await expect(answer.locator('.q-why-proof')).toContainText('Replaying the lab');
  await expect(page.locator('body')).toHaveAttribute('data-experiment', 'started');
  await page.keyboard.press('Escape');
  await expect(page.locator('body')).toHaveAttribute('data-experiment', 'ended');
});

sampled(test)(
  'a phone shows a tall diagram whole, above an answer that scrolls',
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const lab = new LabPage(page);
    await page.goto('/playground/?topology=external-3-3-2');
    await page.locator('.q-frame-open').click();
    for (const host of ['etcd-2', 'etcd-3'])
      await lab.shape(`power/${host}`).click({ timeout: 60_000 });
    await expect(lab.lab.locator('.q-narration')).toContainText('The API is down');
    await button(lab.lab, 'Why?').click();
    const answer = answerOf(page);
    await expect(answer).toContainText('powered off');
    for (const host of ['etcd-1', 'worker-2'])
      await expect(lab.machine(host)).toBeInViewport({ ratio: 0.99 });
    const cue = answer.locator('.q-scroll-cue');
    await expect(cue).toBeInViewport();
    await answer.press('End');
    await expect(cue).toHaveCount(0);
  },
);

sampled(test)(
  'a resting clock wakes unnoticed, and a replay for Why? shows progress',
  async ({ page }) => {
    const lab = new LabPage(page);
    const clock = lab.clock.locator('.q-clock');
    await lab.open('/playground/?topology=stacked-1-2');
    await lab.openClock();
    await button(lab.lab, 'Skip 5 min').click();
    await expect(clock).toHaveAttribute('data-resting', { timeout: 90_000 });
    await expect(button(lab.lab, 'Pause')).toBeVisible();
    await expect(lab.lab.locator('.q-narration')).not.toContainText(/paused/i);
    const rested = await clock.innerText();

    await lab.terminal('workstation').focus();
    await lab.run('kubectl cordon worker-1');
    await expect(lab.screen).toContainText('worker-1 cordoned');
    await expect(clock).not.toHaveText(rested);
    await expect(clock).not.toHaveAttribute('data-resting');

    await lab.shape('power/worker-2').click();
    await lab.lookBackAt('worker-2');
    // A locator could miss a bar that's shown only briefly.
    const progress = page.waitForFunction(() => document.querySelector('.q-why-panel progress'));
    await button(lab.lab, 'Why?').click();
    await progress;
    await expect(answerOf(page)).toContainText('This is about the cluster at');
    await expect(answerOf(page).getByRole('progressbar')).toHaveCount(0);
  },
);

sampled(test)(
  'a team’s page hides Why? only until its step’s prediction is made',
  async ({ page }) => {
    await useTeamPage(page, 'quorum');
    const lab = new LabPage(page);
    await lab.open();
    await lab.perform(lab.machine('etcd-2'), 'Stop etcd');
    // During an election, the answer would be about a failure.
    await expect(lab.lab.locator('.q-narration')).toContainText(/is stopped.*still work/);
    await expect(button(lab.lab, 'Why?')).toBeVisible();
    const prediction = page.locator('q-choice.predict').last();
    await prediction.hover();
    await page.mouse.wheel(0, 100);
    await expect(button(lab.lab, 'Why?')).toHaveCount(0);
    await prediction.getByRole('radio').first().check();
    const answer = answerOf(page);
    await button(lab.lab, 'Why?').click();
    await expect(answer.getByRole('list', { name: 'What keeps it working' })).toBeVisible();
    await expect(answer).not.toContainText('What would stop it');
    await page.keyboard.press('Escape');
    await button(page, 'Show it now').last().click();
    await button(lab.lab, 'Why?').click();
    await expect(answer).toContainText('What would stop it');
  },
);

sampled(test)('a failed command is remembered after Undo and a reload', async ({ page }) => {
  const lab = new LabPage(page);
  const why = button(lab.lab, 'Why?');
  await lab.open('/playground/?topology=etcd-3');
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl put a b --lease=1');
  await lab.run('etcdctl put a b');
  await expect(why).toHaveAccessibleDescription('Explain the whole cluster');
  await button(lab.lab, 'Undo').click();
  await expect(why).toHaveAccessibleDescription('Explain why etcdctl failed');
  await page.reload();
  await why.click();
  await expect(answerOf(page)).toHaveAccessibleName(/etcdctl put a b --lease/);
});
