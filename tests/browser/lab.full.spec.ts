// Using a chapter's lab: without a mouse, on a phone, from the text's Run buttons, and after the
// lab crashes.
import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';
import { expectZoomedInspector } from './zoom.ts';

test('the lab can be used without a mouse', async ({ page }) => {
  // This test makes hundreds of key presses, and each is a round trip to the browser.
  test.slow();
  const lab = new LabPage(page);
  const { keyboard } = page;
  await lab.open();
  const terminal = lab.terminal('workstation');
  const machines = lab.picture
    .getByRole('toolbar', { name: 'Hosts' })
    .locator('[role=button][tabindex="0"]');
  const fault = async (machine: string, presses: number, item: string): Promise<void> => {
    await keyboard.press('Escape');
    await lab.tabTo(machines, 'Shift+Tab');
    await keyboard.press('Home');
    for (let press = 0; press < presses; press++) await keyboard.press('ArrowRight');
    await expect(lab.machine(machine)).toBeFocused();
    await keyboard.press('Enter');
    await lab.tabTo(lab.inspector.getByRole('button', { name: item }));
    await keyboard.press('Enter');
    await expect(lab.machine(machine)).toBeFocused();
    await lab.tabTo(terminal);
  };

  await lab.tabTo(terminal);
  await lab.run('etcdctl endpoint status --cluster -w table');
  await lab.expectDone(1);
  await lab.run('etcdctl put course started');
  await lab.expectDone(2);
  await fault('etcd-2', 4, 'Stop etcd');
  await lab.run('etcdctl put course one-down');
  await lab.expectDone(3);
  await fault('etcd-3', 6, 'Stop etcd');
  await lab.type('etcdctl put course two-down');
  await keyboard.press('Escape');
  await lab.tabTo(lab.clock, 'Shift+Tab');
  await keyboard.press('Enter');
  await lab.tabTo(lab.lab.getByRole('button', { name: 'Skip 10 s' }));
  await keyboard.press('Enter');
  await lab.expectDone(4);
  await lab.tabTo(terminal);
  await lab.run('etcdctl get course --consistency=s');
  await lab.expectDone(6);
  await fault('etcd-2', 4, 'Start etcd');
  await lab.run('etcdctl put course back');
  await lab.run('etcdctl get course');
  await lab.expectDone(7);
});

test('the diagram, the terminal and the clock respond to input', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  lab.pressesEachKey = true;
  await lab.open();

  await test.step('partitions and restores a link without a mouse', async () => {
    const link = lab.picture.getByRole('button', { name: /^Link etcd-1 to etcd-2/ });
    await link.press('Enter');
    await expect(lab.inspector.getByRole('heading')).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(link).toBeFocused();
    await expect(lab.inspector).toHaveCount(0);
    for (const [action, state] of [
      ['Partition', /partitioned/],
      ['Restore network', /healthy/],
    ] as const) {
      await page.keyboard.press('Enter');
      await lab.tabTo(lab.inspector.getByRole('button', { name: action }));
      await page.keyboard.press('Enter');
      await expect(link).toHaveAccessibleName(state);
    }
  });

  await test.step('powers a host off with its switch, and undoes that', async () => {
    const power = lab.picture.getByRole('switch', { name: 'Power of etcd-2' });
    await lab.machine('etcd-2').press('ArrowRight');
    await expect(power).toBeFocused();
    await page.keyboard.press('Space');
    await expect(lab.machine('etcd-2')).toHaveAccessibleName('etcd-2 powered off');
    await expect(power).not.toBeChecked();
    await lab.lab.getByRole('button', { name: /^Undo/ }).click();
    await expect(power).toBeChecked();
    await lab.expectPrompt();
  });

  await test.step('sends typing to the terminal after a click on Run', async () => {
    await page
      .getByRole('button', { name: /^Run etcdctl/ })
      .first()
      .click();
    await lab.expectLastLine(/etcdctl[^]*root@workstation:~#$/);
    await lab.run('echo typed on');
    await expect(lab.screen).toContainText('typed on');
  });

  await test.step('pauses the clock, and names the command that is waiting', async () => {
    await lab.lab.getByRole('button', { name: 'Pause' }).click();
    await lab.terminal('workstation').focus();
    await lab.type('sleep 3');
    await expect(lab.lab.getByText('Time is paused: sleep 3 is waiting.')).toBeVisible();
    await lab.openClock();
    await lab.lab.getByRole('button', { name: 'Skip 10 s' }).click();
    await expect(lab.lab.getByText('Time is paused:')).toHaveCount(0);
    await lab.clock.click();
  });

  await test.step('has shortcuts that work in the terminal', async () => {
    const terminal = lab.terminal('workstation');
    await (await lab.openStepMenu()).nth(3).click();
    await page.keyboard.press('Alt+Shift+L');
    await expect(terminal).toBeFocused();
    await page.keyboard.type('echo unbro');
    await page.keyboard.press('Alt+Shift+J');
    await expect(lab.foot).toContainText('5 of 8');
    await page.keyboard.press('Alt+Shift+K');
    await expect(lab.foot).toContainText('4 of 8');
    await page.keyboard.press('Alt+Shift+H');
    await expect(lab.steps).toContainText('Hint 1 of 3');
    await page.keyboard.press('Alt+Shift+J');
    await expect(lab.foot).toContainText('5 of 8');
    // A hint that's asked for before the new step has been painted stays open.
    await page.evaluate(async () => {
      for (const key of ['K', 'H']) {
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { key, altKey: true, shiftKey: true }),
        );
        await Promise.resolve();
      }
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve, 50)));
    });
    await expect(lab.steps).toContainText('Hint 1 of 3');
    await page.keyboard.type('ken');
    await lab.expectLastLine(/# echo unbroken$/);
    await page.keyboard.press('Control+c');
    await page.keyboard.press('Alt+Shift+L');
    await expect(page.locator('main #step-two-down')).toBeFocused();
  });

  await test.step('tells a screen reader how to hear the terminal, and how to leave', async () => {
    const terminal = lab.terminal('workstation');
    const spoken = page.locator('.q-announcer');
    const xtermRegion = lab.terminalPanel.locator('.xterm-accessibility');
    await expect(terminal).toHaveAccessibleDescription(
      /To hear the output, press Alt\+Shift\+S\. To leave the terminal, press Escape, then Tab/,
    );
    await terminal.press('Alt+Shift+S');
    await expect(spoken).toContainText('reader mode is on');
    await lab.run('echo heard');
    await expect(spoken).toContainText('heard.');
    await expect(xtermRegion).toHaveCount(0);
    await lab.type('watch date');
    await expect(xtermRegion).toContainText('date');
    await page.keyboard.press('Control+c');
    await expect(xtermRegion).toHaveCount(0);
    await terminal.blur();
    await expect(terminal).toHaveAccessibleDescription(/is on\. To turn it off/);
    await terminal.press('Alt+Shift+S');
    await expect(spoken).toContainText('reader mode is off');
  });

  await test.step('doesn’t trap keyboard focus in the terminal', async () => {
    const terminal = lab.terminal('workstation');
    await terminal.focus();
    await page.keyboard.press('Tab');
    await expect(terminal).toBeFocused();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    await expect(terminal).not.toBeFocused();
    await terminal.focus();
    await page.keyboard.press('Control+k');
    await expect(page.getByPlaceholder('Search')).toBeFocused();
  });
});

sampled(test)('a solved step stays done until Start over', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  await lab.open();

  await test.step('gives three levels of hints, and solves a step', async () => {
    for (const name of ['Hint', 'Next hint', 'Next hint']) {
      await lab.steps.getByRole('button', { name }).click();
    }
    await expect(lab.steps.getByText('The commands are etcdctl endpoint status')).toBeVisible();
    await lab.solve();
    await lab.expectDone(1);
  });

  await test.step('reports a worker crash, and restarts with the step still done', async () => {
    await page.workers()[0]?.evaluate(() => {
      setTimeout(() => {
        throw new Error('a fault of ours');
      });
    });
    const alert = lab.lab.getByRole('alert');
    await expect(alert).toContainText('The lab stopped');
    await alert.getByRole('button', { name: 'Restart the lab' }).click();
    await expect(alert).toHaveCount(0);
    await lab.expectPrompt();
    await lab.expectDone(1);
  });

  await test.step('Start over returns to the first step, even after a reload', async () => {
    await lab.openMore();
    await lab.lab.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
    await expect(lab.progress).toHaveAccessibleName(/^0 of/);
    await page.reload();
    await lab.expectPrompt();
    await expect(lab.progress).toHaveAccessibleName(/^0 of/);
  });
});

test('has a tab for each opened terminal, and restores the used and shown ones', async ({
  page,
}) => {
  const lab = new LabPage(page);
  const tabs = lab.lab.getByRole('tablist', { name: 'Terminals' }).getByRole('tab');
  await lab.open();
  await expect(lab.lab.locator('.q-terminal-name')).toHaveText('workstation');
  await expect(tabs).toHaveCount(0);
  await lab.openTerminal('etcd-2');
  await lab.openTerminal('etcd-1');
  await lab.openTerminal('etcd-3');
  await lab.expectPrompt('etcd-3');
  await lab.run('hostname');
  await tabs.last().press('ArrowLeft');
  await expect(tabs.nth(2)).toBeFocused();
  await lab.expectPrompt('etcd-1');
  await page.waitForFunction(() =>
    localStorage['quorate:last-screen:1:quorum']?.includes('"terminal":"etcd-1"'),
  );
  await page.reload();
  await expect(tabs).toHaveText(['workstation', 'etcd-3', 'etcd-1']);
  await lab.expectPrompt('etcd-1');
});

test('runs commands from the chapter text', { tag: '@smoke' }, async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  await lab.open();
  const run = page.locator('q-run[data-command^="etcdctl put"]').first();
  const command = (await run.getAttribute('data-command')) ?? '';
  await run.getByRole('button', { name: `Run ${command}` }).click();
  await expect(lab.screen).toContainText(command);
  const marked = page.locator('q-run[data-has-run]');
  await expect(marked).toHaveAttribute('data-command', command);
  await page.reload();
  await expect(marked).toHaveAttribute('data-command', command);
  await lab.expectPrompt();
  await lab.lab.getByRole('button', { name: 'Undo' }).click();
  await expect(marked).toHaveCount(0);
});

sampled(test)(
  'opens on request on a phone, with buttons for the keys that a phone lacks',
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const lab = new LabPage(page);
    await page.goto('/quorum/');
    expect(page.workers()).toHaveLength(0);
    await page.getByRole('link', { name: 'Open the lab' }).click();
    await lab.show('Terminal');
    await lab.expectPrompt();
    const fits = await page.evaluate(
      () => document.documentElement.scrollWidth <= document.documentElement.clientWidth,
    );
    expect(fits).toBe(true);

    await lab.terminal('workstation').focus();
    await page.keyboard.type('echo one two ');
    await lab.lab.getByRole('button', { name: 'Pipe' }).click();
    await lab.type(' wc -w');
    await expect(lab.screen).toContainText('2');
    await lab.lab.getByRole('button', { name: 'Arrow up' }).click();
    await expect(lab.screen).toContainText(/wc -w.*wc -w/s);
    await lab.lab.getByRole('button', { name: 'Control C' }).click();

    await lab.show('Diagram');
    await lab.machine('etcd-2').click();
    const box = await lab.inspector.boundingBox();
    expect(box?.x).toBeGreaterThanOrEqual(0);
    expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(390);
    await lab.inspector.getByRole('button', { name: 'Power off' }).click();
    await expect(lab.machine('etcd-2')).toHaveAccessibleName(/^etcd-2 powered off/);

    // Windows of 1280×1024 and 1366×768 at 400% zoom.
    await lab.show('Terminal');
    for (const [width, height] of [
      [320, 256],
      [342, 192],
    ] as const) {
      await page.setViewportSize({ width, height });
      await lab.lab.getByRole('button', { name: 'More', exact: true }).focus();
      await page.keyboard.press('Alt+Shift+L');
      await expect(lab.terminal('workstation')).toBeFocused();
      await lab.run(`echo ${width}`);
      await expect(lab.terminalPanel).toBeInViewport({ ratio: 0.9 });
      expect(await lab.screen.locator('> div').count()).toBeGreaterThanOrEqual(5);
    }
    await expectZoomedInspector(lab, lab.machine('etcd-2'));

    await page.setViewportSize({ width: 390, height: 844 });
    await lab.machine('etcd-2').press('Enter');
    await lab.lab.getByRole('button', { name: 'Back to the text' }).press('Enter');
    await expect(lab.inspector).toBeHidden();
    await expect(page.getByRole('link', { name: 'Open the lab' })).toBeFocused();
  },
);

sampled(test)('detects an unresponsive worker', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('echo first');
  await lab.run('echo second');
  await page.workers()[0]?.evaluate(() => {
    setTimeout(() => self.close());
  });
  await lab.terminal('workstation').focus();
  await page.keyboard.type('date');
  const alert = lab.lab.getByRole('alert');
  await expect(alert).toContainText('hasn’t responded', { timeout: 20_000 });
  await expect(alert.getByRole('option')).toHaveText([/echo second/, /echo first/]);
  await alert.getByRole('button', { name: 'Go back' }).click();
  await expect(lab.lab.getByText('The lab went back to just before')).toContainText('echo second');
  await lab.expectPrompt();
});

sampled(test)(
  'distinguishes a network failure from a site update, and retries',
  async ({ page }) => {
    await useTeamPage(page, 'quorum');
    const lab = new LabPage(page);
    const alert = lab.lab.getByRole('alert');
    const again = alert.getByRole('button', { name: 'Restart the lab' });
    const program = /\/etcd-worker[-.][^/]*\.js$/;
    await lab.open();
    await page.route('**/*', (route) => route.abort());
    await lab.openMore();
    await lab.lab.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
    await expect(alert).toContainText('This site is unreachable');
    await expect(alert).toContainText('Your commands, files and completed steps are saved');
    const command = page.locator('q-run').first();
    await command.getByRole('button', { name: /^Run / }).click();
    await expect(command.getByRole('status')).toHaveText('Not run: the lab has stopped.');
    await page.unroute('**/*');
    await page.route(program, (route) => route.fulfill({ status: 404 }));
    await again.click();
    await expect(alert).toContainText('The site was updated');
    await page.unroute(program);
    const reloaded = page.waitForEvent('load');
    await alert.getByRole('button', { name: 'Reload the page' }).click();
    await reloaded;
    await lab.expectPrompt();
  },
);

sampled(test)('passes axe with the lab open', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  await lab.open();
  await lab.solve();
  await lab.expectDone(1);
  await lab.continueToNextStep();
  await lab.pause();
  await lab.steps.getByRole('button', { name: 'Hint' }).click();
  expect(await findViolations(page, '#lab')).toEqual([]);
  await lab.machine('etcd-1').click();
  await expect(lab.inspector).toBeVisible();
  expect(await findViolations(page, '#lab .q-inspector')).toEqual([]);
});
