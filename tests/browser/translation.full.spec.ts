// The site under a browser's translation, which translator.ts imitates with capitals.
import type { Locator, Page } from '@playwright/test';
import { hostIndexOf } from '../../labs/host/protocol/attempt.ts';
import { sampled } from '../sampling.ts';
import { BOOT, finishMove, textOf } from './demo-page.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { translate } from './translator.ts';

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name: new RegExp(`^${name}$`, 'i') });

const wordsOf = (text: string): string[] => text.match(/[\w’-]+/g)!.toSorted();

/** Expects each word once, in any order, and in capitals unless it's a name. */
async function expectTranslated(element: Locator, english: string): Promise<void> {
  const words = english.replace(/[\w’-]+/g, (word) =>
    /^(?:kubelet|worker-\d)$/.test(word) ? word : word.toUpperCase(),
  );
  await expect.poll(async () => wordsOf((await element.textContent())!)).toEqual(wordsOf(words));
}

const translations = [
  ['chrome', 'before'],
  ['chrome', 'during'],
  ['firefox', 'during'],
  ['unmarked', 'before'],
] as const;

for (const [translator, when] of sampled(translations, { ci: 1, deep: 2 })) {
  test(`a demo’s sentence follows its picture: ${translator}, ${when}`, async ({ page }) => {
    await page.clock.install();
    await page.goto('/answers/dead-node/#demo-dead-node');
    const demo = page.locator('#demo-dead-node');
    if (when === 'before') await translate(page, translator);
    await demo.getByRole('switch', { name: 'Power of worker-2' }).click();
    await finishMove(demo);
    await expect(demo).toHaveAttribute('data-done');
    if (when === 'during') await translate(page, translator);

    const handle = demo.getByRole('slider');
    const notReady = 'worker-2 is NotReady. Kubernetes waits 300 seconds in case it returns.';
    for (let round = 0; round < 2; round++) {
      await handle.press('Home');
      await expectTranslated(textOf(demo), 'Each kubelet sends a heartbeat every 10 seconds.');
      await handle.press('ArrowRight');
      await expectTranslated(
        textOf(demo),
        'Its heartbeats have stopped, but the API still lists worker-2 as Ready.',
      );
      await handle.press('ArrowRight');
      await expectTranslated(textOf(demo), notReady);
      // The translator got the words in the order in which they were written.
      await expect(textOf(demo)).toHaveAttribute('data-source', notReady, { ignoreCase: true });
    }
    await expect(demo.locator('svg text', { hasText: /^worker-1$/ }).first()).toBeAttached();
  });
}

for (const when of sampled(['before', 'during'], { ci: 1 })) {
  test(`a chapter’s steps pass, with a translation that starts ${when} it`, async ({ page }) => {
    const lab = new LabPage(page);
    const shown = page.locator('.q-page[data-shown]');
    await page.goto('/essentials/control-plane/');
    if (when === 'during') await lab.expectPrompt();
    await translate(page);
    await lab.expectPrompt();
    await expect(shown.locator('h2')).toHaveText(/^[^a-z]+$/);
    await expect(shown.locator('.q-command').first()).toHaveText('kubectl get nodes');
    await shown.locator('.q-command').first().click();
    await page.keyboard.press('Enter');
    await expect(lab.screen).toContainText(/cp-1 +Ready +control-plane/, BOOT);
    await button(page, 'Hint').click();
    await page.locator('.q-task-hint').getByRole('button', { name: 'Run' }).click();
    await expect(shown.locator('.q-checklist-title')).toHaveText('2 TASKS DONE');
    await expect(shown.locator('.q-why')).toContainText('cp-1');
    const narration = lab.lab.locator('.q-narration');
    await lab.terminal('workstation').focus();
    await lab.run('kubectl run typo --image=ngnix; sleep 20');
    await expect(narration).toContainText('CAN’T PULL ITS IMAGE', BOOT);
    await lab.run('kubectl delete pod typo');
    await expect(narration).not.toContainText(/pull/i);
    // One run is enough for the other steps.
    if (when === 'before') return;

    const steps = await page.locator('.q-page:has(.q-checklist)').count();
    for (let step = 2; step <= steps; step++) {
      await lab.turn('Next');
      await expect(lab.foot).toContainText(`${step} OF ${steps}`);
      await lab.lab.getByRole('button', { name: /^More$/i }).click();
      await lab.lab.locator('#q-more').getByRole('button', { name: 'Solve this step' }).click();
      await expect(shown.locator('.q-checklist-title')).toHaveText(/^\d TASKS? DONE$/, BOOT);
    }
    await expect(lab.progress).toHaveAccessibleName(/^(\d+) of \1 steps done$/i);
  });
}

for (const when of sampled(['before', 'during'], { deep: 1 })) {
  test(`an incident is resolved, with a translation that starts ${when} it`, async ({ page }) => {
    const host = `worker-${hostIndexOf('1aaaaa', 2) + 1}`;
    const fix = `ssh ${host} systemctl enable --now kubelet`;
    const lab = new LabPage(page);
    const card = page.locator('section[aria-label="Incident status"]');
    await page.goto('/incidents/node-not-ready/?attempt=1aaaaa');
    if (when === 'during') await expect(card).toContainText('Some fail.', BOOT);
    await translate(page);
    await lab.expectPrompt();
    await expect(card).toContainText(/CUSTOMER REQUESTS:.*SOME FAIL\./, BOOT);
    await button(page, 'Hint').click();
    await expect(button(page, 'Next hint')).toHaveText('NEXT HINT');
    await button(page, 'Check my fix').click();
    await expect(card.locator('.q-verdict')).toContainText('NOT FIXED YET.', BOOT);
    await expect(card).not.toContainText(/checking/i);
    await lab.terminal('workstation').focus();
    await lab.run(fix);
    await button(page, 'Check my fix').click();
    const debrief = page.getByRole('region', { name: 'Debrief' });
    await expect(debrief).toContainText(/RESOLVED IN .* WITH 1 HINT/, BOOT);
    await expect(debrief.locator('.is-command p')).toHaveText(`YOU RAN ${fix} ON workstation`);
    await expect(debrief).toContainText(`DISABLED kubelet ON ${host}`);
  });
}

test('Run and Copy use the original command', async ({ context, page }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const readClipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  const command = 'kubectl create deployment web --image=nginx --replicas=3';
  const lab = new LabPage(page);
  await lab.open('/your-manifests/');
  await translate(page);
  const run = page.locator('q-run', { hasText: 'deployment web' });
  await run.getByRole('button', { name: /^COPY/ }).click();
  await expect.poll(readClipboard).toBe(command);
  await run.getByRole('button', { name: /^RUN/ }).click();
  await expect(lab.screen).toContainText('deployment.apps/web created', BOOT);

  await page.goto('/reference/kubeadm-runbooks/upgrade/');
  const blocks = await page.locator('pre').allTextContents();
  await translate(page);
  expect(await page.locator('pre').allTextContents()).toEqual(blocks);
  await page.locator('[data-field="VERSION"] input').fill('1.36.3');
  await page.locator('[data-field="PATCHES"] input').fill('none');
  await page.locator('.expressive-code .copy button').first().click();
  await expect.poll(readClipboard).toContain('\nVERSION=1.36.3\n');
  expect(blocks[0]).toContain((await readClipboard()).split('\n')[0]);
});

test('a quiz stores the original answer, and search shows each query’s results', async ({
  page,
}) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const hasSupport = (): boolean => requested.some((url) => /\/follow\.[\w-]+\.js$/.test(url));
  await page.goto('/start/');
  const question = page.locator('q-quiz q-choice').first();
  const right = question.locator(`[value="${await question.getAttribute('data-right')}"]`);
  expect(hasSupport()).toBe(false);
  await translate(page);
  await expect.poll(hasSupport).toBe(true);
  await right.check();
  await question.getByRole('button', { name: 'Check' }).click();
  await expect(question.locator('.verdict')).toContainText('RIGHT.');

  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog', { name: 'Search' });
  await dialog.getByRole('combobox').fill('restore etcd');
  await expect(dialog.getByRole('option').first()).toContainText(/RESTOR.* etcd/);
  await dialog.getByRole('combobox').fill('kubelet certificate');
  await expect(dialog.getByRole('option').first()).toContainText(/kubelet.*CERTIFICATE/);
  await expect(dialog.getByRole('status')).toHaveText(/^\d+ RESULTS$/);

  await page.reload();
  await expect(right).toBeChecked();
  await expect(question.locator('.verdict')).toContainText('Right.');
});
