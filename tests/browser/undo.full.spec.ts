// The standby worker that makes Undo instant. tests/site/lab/timeline/ compares it with a replay.
import type { Page } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test.use({ hasSpareLabs: true });

/** Counts the workers in the page itself, because Firefox's driver doesn't report their ends. */
async function countWorkers(page: Page): Promise<() => Promise<number[]>> {
  await page.addInitScript(() => {
    const counts = { started: 0, ended: 0 };
    Object.assign(window, { counts });
    window.Worker = class extends Worker {
      constructor(...options: ConstructorParameters<typeof Worker>) {
        super(...options);
        counts.started++;
      }

      override terminate(): void {
        counts.ended++;
        super.terminate();
      }
    };
  });
  return () => page.evaluate('[counts.started, counts.ended]');
}

test(
  'Undo switches to a worker that has already replayed',
  { tag: sampled(['@firefox']) },
  async ({ page }) => {
    const workers = await countWorkers(page);
    const lab = new LabPage(page);
    const undo = lab.lab.getByRole('button', { name: 'Undo' });
    await lab.open('/stacked/');
    await lab.terminal('workstation').focus();
    expect(await workers()).toEqual([1, 0]);
    await lab.run('marker=kept');
    await lab.perform(lab.machine('cp-2'), 'Power off');
    await expect(lab.machine('cp-2')).toHaveAccessibleName(/powered off/);
    await expect(undo).toHaveAttribute('title', /Power off/);
    await expect(undo).toHaveAttribute('data-standby', 'ready', { timeout: 60_000 });
    expect(await workers()).toEqual([2, 0]);

    // From here on a new worker can't start, so only the standby can undo anything.
    await page.evaluate(() => {
      window.Worker = class extends EventTarget {
        postMessage(): void {}
        terminate(): void {}
      } as unknown as typeof Worker;
    });
    await undo.click();
    await expect(lab.lab).toContainText('Undid Power off cp-2');
    await expect(lab.machine('cp-2')).not.toHaveAccessibleName(/powered off/);
    expect(await workers()).toEqual([2, 1]);
    await lab.expectPrompt();
    await lab.terminal('workstation').focus();
    await lab.run('echo $marker');
    await expect(lab.screen).toContainText(/echo \$marker\s*kept/);
  },
);
