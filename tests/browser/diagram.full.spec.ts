import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test(
  'the three views follow the cluster and work by keyboard',
  { tag: sampled(['@firefox']) },
  async ({ browserName, page }) => {
    const lab = new LabPage(page);
    await page.setViewportSize({ width: 1366, height: 768 });
    await lab.showEverything();
    await lab.open('/proxy/');
    const tab = (name: string) => lab.lab.getByRole('tab', { name });
    await expect(tab('Network')).toHaveAttribute('aria-selected', 'true');
    await lab.terminal('workstation').focus();
    await lab.run('kubectl create deploy shop --image nginx --replicas 3');
    await lab.run('kubectl expose deploy shop --port 80');
    await expect(lab.shape('service/default/shop').locator('.q-highlight')).toBeAttached();
    await expect(lab.shape('rules/worker-1/default/shop')).toContainText('10.244.');
    expect(await lab.picture.evaluate(findOverflowingText)).toEqual([]);

    await tab('Workloads').click();
    await expect(lab.shape('workload/Deployment/default/shop')).toContainText('3 ready');
    const pod = lab.picture.locator('[data-target^="pod/default/shop-"]').first();
    const deleted = lab.shape((await pod.getAttribute('data-target'))!);
    await lab.perform(deleted, 'Delete pod');
    await expect(deleted).toHaveCount(0);
    await expect(lab.picture.locator('[data-target]:focus')).toHaveCount(1);
    await lab.perform(lab.shape('component/cp-1/kube-scheduler'), 'Stop kube-scheduler');
    await expect(lab.picture).toContainText('Workloads diagram. kube-scheduler on cp-1: stopped.');
    expect(await lab.picture.evaluate(findOverflowingText)).toEqual([]);

    await tab('Architecture').click();
    await expect(lab.picture.locator('[tabindex="0"]')).toHaveCount(1);
    await lab.machine('cp-1').press('ArrowRight');
    const power = lab.picture.getByRole('switch', { name: 'Power of cp-1' });
    await expect(power).toBeFocused();
    await page.keyboard.press('Space');
    await expect(lab.machine('cp-1')).toContainText('powered off');
    await expect(power).not.toBeChecked();
    await lab.lab.getByRole('button', { name: 'Undo', exact: true }).click();
    await expect(power).toBeChecked();
    await power.press('ArrowRight');
    await expect(lab.machine('worker-1')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(lab.inspector).toHaveAccessibleName('worker-1');
    await page.keyboard.press('Escape');
    await expect(lab.machine('worker-1')).toBeFocused();
    expect(await lab.picture.evaluate(findOverflowingText)).toEqual([]);
    // Firefox's driver can't switch the colour scheme, which the check needs.
    if (browserName === 'chromium')
      expect(await findViolations(page, '.q-diagram-pane')).toEqual([]);
  },
);

/** The layout estimates text widths, so check them against the real font. */
function findOverflowingText(pane: Element): string[] {
  return [...pane.querySelectorAll<SVGTextElement>('.q-box-frame ~ text')].flatMap((text) => {
    const own = text.getBBox();
    const frame = text.parentElement!.querySelector<SVGRectElement>('.q-box-frame')!.getBBox();
    return own.x < frame.x || own.x + own.width > frame.x + frame.width ? [text.textContent] : [];
  });
}

sampled(test)(
  'a diagram ignores the team accent, and prints in light colours',
  async ({ page }) => {
    const fill = (): Promise<string> =>
      page
        .locator('.is-component.is-normal > .q-tile')
        .first()
        .evaluate((frame) => getComputedStyle(frame).fill);
    await page.emulateMedia({ colorScheme: 'light' });
    await page.goto('/start/');
    const light = await fill();
    await page.addStyleTag({ content: ':root:root:root { --q-accent: red; }' });
    expect(await fill()).toBe(light);
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect.poll(fill).not.toBe(light);
    await page.emulateMedia({ colorScheme: 'dark', media: 'print' });
    expect(await fill()).toBe(light);
  },
);
