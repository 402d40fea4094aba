// On narrow screens the lab fills the window, and closing it restores the reading position.
import type { CDPSession } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { chapter, LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';
import { expectZoomedTerminal, expectZoomedText } from './zoom.ts';

const phone = { width: 390, height: 844 };

test('Run shows its output inline, and Back returns from the terminal to the text', async ({
  page,
}) => {
  await useTeamPage(page, 'quorum');
  await page.setViewportSize(phone);
  const lab = new LabPage(page);
  await page.goto(chapter);
  // The link to the lab is in a full-width bar, so it doesn't float over part of a line.
  const way = await page.getByRole('link', { name: 'Open the lab' }).boundingBox();
  const beside = (y: number) => document.elementFromPoint(8, y)?.closest('nav')?.textContent;
  expect(await page.evaluate(beside, way!.y)).toContain('Open the lab');
  const run = page.locator('q-run[data-command^="etcdctl put"]').first();
  const command = (await run.getAttribute('data-command')) ?? '';
  await run.getByRole('button', { name: `Run ${command}` }).click();
  await expect(run.getByRole('region', { name: 'Output' })).toHaveText('OK', { timeout: 30_000 });
  await expect(run).toContainText('Finished');
  const picture = page.locator('#step-write ~ .q-step-picture:has(+ #step-one-down)');
  await expect(picture.getByRole('img', { name: /etcd-1/ })).toBeVisible();
  const button = run.getByRole('button', { name: 'Open the terminal' });
  await button.click();
  const scrolledTo = await page.evaluate(() => window.scrollY);
  expect(scrolledTo).toBeGreaterThan(200);
  await expect(lab.screen).toContainText(command, { timeout: 30_000 });
  await expect(lab.terminalPanel).toBeInViewport({ ratio: 1 });
  await expect(page.locator('main')).toBeHidden();

  await page.goBack();
  await expect(lab.screen).toBeHidden();
  await expect(page).toHaveURL(new RegExp(`${chapter}$`));
  expect(await page.evaluate(() => window.scrollY)).toBe(scrolledTo);
  await expect(button).toBeInViewport();
  await expect(button).toBeFocused();

  await page.getByRole('link', { name: 'Open the lab' }).click();
  await expect(lab.screen).toContainText(command);
  await lab.lab.getByRole('button', { name: 'Back to the text' }).click();
  await expect(button).toBeInViewport();

  const first = page.locator('q-run[data-command^="etcdctl endpoint status"]').first();
  await first.getByRole('button', { name: /^Run/ }).click();
  await expect(lab.foot.locator('.q-frame-news')).toHaveText(/^Done: /);
  await expect(page.locator('.q-step-picture + #step-write'), 'past a heading').toBeAttached();
  await expect(lab.progress).toHaveAccessibleName(/^[12] of 8 steps done$/);
  await page.reload();
  await expect(lab.progress).toHaveAccessibleName(/^[12] of 8 steps done$/);
  await expect(first).toHaveAttribute('data-has-run');
  // The frame follows the text without the lab.
  await (await lab.openStepMenu()).nth(4).click();
  await lab.turn('Next');
  await expect(page.getByRole('heading', { name: 'Restore quorum', exact: true })).toBeInViewport();
  await page.evaluate(() => scrollTo(0, 0));
  await expect(lab.foot).toContainText('1 of 8');
  expect(page.workers()).toHaveLength(0);

  await page.goto('/balancer/?lab=balancer-pair');
  await expect(page.locator('[data-lab]')).toHaveAttribute('data-lesson', 'balancer-pair');
  await expect(lab.progress).toHaveAccessibleName('0 of 12 steps done');
  await expect(page.locator('.q-page[data-shown]')).toContainText('Failover with keepalived');
});

sampled(test)(
  'a command can be stopped from the text, and a fault opens the diagram',
  async ({ page }) => {
    await useTeamPage(page, 'quorum');
    await page.setViewportSize(phone);
    const lab = new LabPage(page);
    await page.goto(chapter);
    const run = page.locator('q-run').first();
    await run.evaluate((one) => one.setAttribute('data-command', 'echo up; etcdctl watch key'));
    await run.getByRole('button', { name: /^Run/ }).click();
    await expect(run.getByRole('region')).toHaveText('up', { timeout: 30_000 });
    expect(await findViolations(page)).toEqual([]);
    await run.getByRole('button', { name: 'Stop' }).click();
    await expect(run).toContainText('Stopped');

    const fault = page.locator('q-run.fault').first();
    await fault.getByRole('button', { name: /^Do it/ }).click();
    await expect(fault).toContainText('Done');
    await expect(fault.getByRole('img', { name: /etcd-1/ })).toBeVisible();
    await fault.getByRole('button', { name: 'Open the diagram' }).click();
    await expect(lab.picture).toBeInViewport();

    await lab.steps.getByRole('button', { name: 'Previous step' }).click();
    await page.goBack();
    await expect(
      page.getByRole('heading', { name: 'Restore quorum', exact: true }),
    ).toBeInViewport();
  },
);

sampled(test)(
  'shows the task above one pane, and the etcd members above the terminal',
  async ({ page }) => {
    await useTeamPage(page, 'quorum');
    await page.setViewportSize(phone);
    const lab = new LabPage(page);
    await page.goto(chapter);
    await page.getByRole('link', { name: 'Open the lab' }).click();
    await expect(lab.steps).toBeInViewport({ ratio: 1 });
    await expect(lab.terminalPanel).toBeInViewport({ ratio: 1 });
    await expect(lab.picture).toBeHidden();
    await lab.solve();
    await lab.expectPrompt();
    const members = lab.lab.getByRole('list', { name: 'etcd members' });
    await expect(members).toContainText('leader');
    await expect(lab.steps.getByText(/^Done:/)).toBeInViewport();
    await lab.show('Diagram');
    await expect(lab.steps).toBeInViewport({ ratio: 1 });
    await expect(lab.picture).toBeInViewport({ ratio: 1 });
    await lab.perform(lab.machine('etcd-2'), 'Power off');
    await lab.show('Terminal');
    await expect(members).toContainText('etcd-2 powered off');
    await expect(lab.steps).toContainText('Step 2 of');
  },
);

sampled(test)(
  'a rehearsal opens its lab after a tap that came before its text',
  async ({ page }) => {
    await page.setViewportSize(phone);
    const lab = new LabPage(page);
    const parser = Promise.withResolvers<void>();
    await page.route(/-worker[^/]*\.js$/, (route) => parser.promise.then(() => route.continue()));
    await page.goto('/rehearse/restore-etcd/');
    await page.getByRole('link', { name: 'Open the lab' }).click();
    await expect(page.getByText('Loading the lab…')).toBeAttached();
    parser.resolve();
    await expect(lab.steps).toBeInViewport({ timeout: 60_000 });
    await expect(page).not.toHaveURL(/#lab/);

    // A Markdown lab at 400% zoom.
    await lab.expectPrompt();
    await expectZoomedTerminal(lab);
    await page.goBack();
    await expectZoomedText(page);
  },
);

sampled(test)('the diagnosis drill can be used at 400% zoom', async ({ page }) => {
  const lab = new LabPage(page);
  await page.goto('/diagnose/?from=all');
  await expect(page.locator('.xterm-helper-textarea')).toBeAttached({ timeout: 60_000 });
  await expectZoomedText(page);
  await expectZoomedTerminal(lab);
});

sampled(test)('keeps the prompt visible above the on-screen keyboard', async ({ page }) => {
  await page.setViewportSize(phone);
  const lab = new LabPage(page);
  await page.goto(chapter);
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await lab.show('Terminal');
  await lab.expectPrompt();
  const size = await lab
    .terminal('workstation')
    .evaluate((field) => Number.parseFloat(getComputedStyle(field).fontSize));
  expect(size).toBeGreaterThanOrEqual(16);
  // An on-screen keyboard shrinks the visual viewport, not the layout viewport.
  await page.evaluate(() => {
    Object.defineProperty(visualViewport, 'height', { value: 480 });
    visualViewport?.dispatchEvent(new Event('resize'));
  });
  await expect
    .poll(async () => {
      const box = await lab.lab.getByRole('group', { name: 'Terminal keys' }).boundingBox();
      return (box?.y ?? 0) + (box?.height ?? 0);
    })
    .toBeLessThanOrEqual(480);
  await expect(lab.screen).toContainText('root@workstation');

  // The first task asks about a table that's several times as wide as the screen.
  await lab.terminal('workstation').focus();
  await page.keyboard.type('etcdctl endpoint status --cluster -w table\r');
  await expect.poll(() => lab.terminalPanel.evaluate(showsText, 'IS LEADER: true')).toBe(true);
  expect(await lab.terminalPanel.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  await page.keyboard.type('x');
  await expect.poll(() => lab.terminalPanel.evaluate((panel) => panel.scrollLeft)).toBe(0);
});

test.describe('on a touch screen', () => {
  test.use({ viewport: phone, hasTouch: true, isMobile: true });

  test('accepts a command composed by a phone’s keyboard', async ({ page, context }) => {
    const lab = new LabPage(page);
    await page.goto(chapter);
    await page.getByRole('link', { name: 'Open the lab' }).tap();
    await lab.show('Terminal');
    await lab.expectPrompt();
    await lab.terminal('workstation').focus();
    const devtools = await context.newCDPSession(page);
    await composeAsPhone(devtools, 'echo a-b c/4');
    await page.keyboard.press('Enter');
    await expect(lab.screen).toContainText(/echo a-b c\/4\s*a-b c\/4/);

    // The keyboard deletes a word that has keys from the key row, and a real key, in it.
    await composeAsPhone(devtools, 'echo ');
    for (const word of ['etc', 'kube']) {
      await page.getByRole('button', { name: 'Slash' }).tap();
      await composeAsPhone(devtools, word);
    }
    await page.keyboard.press('1');
    await lab.terminal('workstation').evaluate((field: HTMLTextAreaElement) => {
      field.dispatchEvent(new InputEvent('beforeinput'));
      field.value = field.value.replace(/\S+$/, '');
      field.dispatchEvent(new InputEvent('input'));
    });
    await composeAsPhone(devtools, 'gone ');
    await expect(lab.screen).toContainText('echo gone');
    await page.getByRole('button', { name: 'Ctrl', exact: true }).tap();
    await composeAsPhone(devtools, 'u');
    await expect(lab.terminal('workstation')).toHaveValue('');
  });

  sampled(test)('keeps the prompt, the present and a rotated lab in view', async ({ page }) => {
    const lab = new LabPage(page);
    await page.goto(chapter);
    await page.getByRole('link', { name: 'Open the lab' }).tap();
    await lab.expectPrompt();
    await lab.terminal('workstation').focus();
    await page.keyboard.type('etcdctl endpoint status --cluster -w table\r');
    await expect.poll(() => lab.terminalPanel.evaluate(showsText, 'IS LEADER')).toBe(true);
    await expect.poll(() => lab.terminalPanel.evaluate(showsText, 'root@workstation')).toBe(true);

    await lab.show('Diagram');
    await lab.handle.press('Home');
    await expect(lab.lab.locator('.q-look-back')).toBeVisible();
    await lab.show('Terminal');
    await expect(lab.lab.locator('.q-workspace')).not.toHaveAttribute('data-looking-back');

    await lab.show('Diagram');
    await lab.lab.getByRole('button', { name: /^Why/ }).tap();
    const answer = lab.lab.locator('.q-why-panel');
    await expect(answer).toBeVisible();
    await page.setViewportSize({ width: phone.height, height: phone.width });
    for (const part of [answer, lab.stage.locator('.q-stage-layer').first()]) {
      await expect(part).toBeInViewport({ ratio: 0.99 });
    }
    await answer.getByRole('button', { name: 'Close' }).tap();
    await expect(lab.lab.locator('.q-time-strips')).toBeInViewport({ ratio: 0.99 });
  });

  sampled(test)('Start over takes the text back to the first step too', async ({ page }) => {
    const lab = new LabPage(page);
    await page.goto(chapter);
    await lab.turn('Next');
    await page.getByRole('link', { name: 'Open the lab' }).tap();
    await lab.expectPrompt();
    await lab.openMore();
    await lab.lab.getByRole('button', { name: 'Start over' }).tap();
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).tap();
    await lab.lab.getByRole('button', { name: 'Back to the text' }).tap();
    await expect(page.getByRole('heading', { name: 'Find the Raft leader' })).toBeInViewport();
    await expect(page).toHaveURL(/#find-the-raft-leader$/);
  });
});

sampled(test)('shows all panes on a tablet, and reopens after a reload', async ({ page }) => {
  await page.setViewportSize({ width: 820, height: 1_100 });
  const lab = new LabPage(page);
  await page.goto('/stacked/');
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await lab.expectPrompt();
  const task = lab.lab.getByRole('region', { name: 'Current task' });
  for (const part of [task, lab.picture, lab.terminalPanel]) {
    await expect(part).toBeInViewport({ ratio: 1 });
  }
  await page.reload();
  await lab.expectPrompt();
  await expect(page.locator('main')).toBeHidden();
});

sampled(test)('passes axe in each pane', async ({ page }) => {
  await page.setViewportSize(phone);
  const lab = new LabPage(page);
  await page.goto('/stacked/');
  await page.getByRole('link', { name: 'Open the lab' }).click();
  await lab.show('Diagram');
  await lab.pause();
  for (const part of ['Diagram', 'Terminal'] as const) {
    await lab.show(part);
    expect(await findViolations(page)).toEqual([]);
  }
});

/** Whether a terminal's row has the text between the panel's left and right edges. */
function showsText(panel: Element, text: string): boolean {
  const rows = [...panel.querySelectorAll('.xterm-rows > div')];
  const row = rows.find(({ textContent }) => textContent.includes(text));
  if (!row) return false;
  // Marked text is split over several spans.
  const characters = [...row.children].flatMap(({ firstChild, textContent }) =>
    textContent.split('').map((_, offset) => ({ node: firstChild!, offset })),
  );
  const start = row.textContent.indexOf(text);
  const [first, last] = [characters[start]!, characters[start + text.length - 1]!];
  const range = new Range();
  range.setStart(first.node, first.offset);
  range.setEnd(last.node, last.offset + 1);
  const [word, view] = [range.getBoundingClientRect(), panel.getBoundingClientRect()];
  return word.left >= view.left && word.right <= view.right;
}

/** Types like Android's keyboard: words are composed through the IME, and every keyCode is 229. */
async function composeAsPhone(devtools: CDPSession, line: string): Promise<void> {
  const press = async (type: 'rawKeyDown' | 'keyUp'): Promise<void> => {
    await devtools.send('Input.dispatchKeyEvent', { type, windowsVirtualKeyCode: 229 });
  };
  let word = '';
  for (const sign of line) {
    await press('rawKeyDown');
    if (/[a-z]/.test(sign)) {
      word += sign;
      const end = { selectionStart: word.length, selectionEnd: word.length };
      await devtools.send('Input.imeSetComposition', { text: word, ...end });
    } else {
      if (word !== '') await devtools.send('Input.insertText', { text: word });
      await devtools.send('Input.insertText', { text: sign });
      word = '';
    }
    await press('keyUp');
  }
}
