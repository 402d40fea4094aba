// Moves a lab into a WebContainer and back, using the real client and a test double of the service.
import { expect } from '@playwright/test';
import { words as quorum } from '../../../labs/lessons/quorum/steps.ts';
import { words as stacked } from '../../../labs/lessons/stacked/steps.ts';
import { sampled } from '../../sampling.ts';
import { ContainerPage, test } from './container-page.ts';

// tests/host/webcontainer/webcontainer.full.test.ts covers the other labs in Node.
// In CI, reader-code.full.spec.ts moves a lab into a container and back.
for (const words of sampled([quorum, stacked])) {
  // A move in either direction only succeeds if both labs have the same trace. See move.ts.
  test(
    `${words.id}: moves into a container, is solved there, and comes back`,
    // The stacked lab takes minutes under WebDriver BiDi, so Firefox skips it.
    { tag: words === quorum ? sampled(['@firefox']) : [] },
    async ({ double, page }) => {
      test.slow();
      const lab = new ContainerPage(page);
      await lab.open(`/${words.id}/`);
      await lab.runHere('marker=kept; echo before');
      await lab.ask();
      await lab.expectInside();
      await expect(lab.screen).toContainText('This shell shares text files');
      await lab.expectNoWorker();
      expect(double.running).toEqual(['node', 'jsh']);
      await lab.runHere('echo $marker');
      await expect(lab.screen).toContainText(/before.*kept/s);
      await lab.solveAll(words.steps);

      await lab.press();
      await lab.expectOffer('open');
      await expect(lab.state).toHaveText('', { timeout: 60_000 });
      await expect.poll(() => double.running).toEqual([]);
      await lab.runHere('echo $marker again');
      await expect(lab.screen).toContainText('kept again');
    },
  );
}

sampled(test)(
  'offers the container’s own shell, and serves the API on plain HTTP',
  async ({ double, page }) => {
    // The stacked cluster boots twice in the container.
    test.slow();
    const lab = new ContainerPage(page);
    await lab.showEverything();
    await lab.open('/stacked/');
    await lab.ask();
    await lab.expectInside();
    await lab.lab.getByRole('tab', { name: 'WebContainer' }).click();
    await lab.terminal('WebContainer').focus();
    await lab.type('node -p 6*7; ls');
    await expect(lab.screen).toContainText(/42.*README\.md.*lab\.mjs.*watch-nodes\.mjs/s);
    await lab.type('node watch-nodes.mjs');
    await expect(lab.screen).toContainText(/cp-1 is Ready.*worker-2 is Ready/s);
    await lab.perform(lab.machine('worker-1'), 'Power off');
    // Skips instead of speeding up: at 60×, redrawing leaves a busy machine no time for a click.
    await lab.openClock();
    for (let skips = 0; skips < 6; skips++) {
      await lab.lab.getByRole('button', { name: 'Skip 10 s' }).click();
    }
    await lab.clock.click();
    await expect(lab.screen).toContainText('worker-1 is Unknown', { timeout: 30_000 });
    await lab.expectAccessible();
    const lastScreen = () => page.evaluate(() => localStorage['quorate:last-screen:1:stacked']);
    await expect.poll(lastScreen).toContain('workstation');
    expect(await lastScreen(), 'the container’s shell isn’t stored').not.toContain('watch-nodes');

    // The lab stays in the container after Start over.
    await lab.openMore();
    await lab.lab.getByRole('button', { name: 'Start over' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
    await lab.expectPrompt();
    expect(double.running.toSorted()).toEqual(['jsh', 'node']);
    await lab.expectNoWorker();
  },
);
