import { readFileSync } from 'node:fs';
import { sampled } from '../sampling.ts';
import { collectErrors } from './content-policy.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { policyServer } from './servers.ts';

test.use({ baseURL: policyServer.url });

test('a scheduler saved in the editor passes, and survives a reload and a rewind', async ({
  page,
}) => {
  test.slow();
  const errors = collectErrors(page);
  const lab = new LabPage(page);
  const editor = lab.lab.getByRole('textbox', { name: 'Contents of workstation:/root/scheduler' });
  const expectPlaced = async (count: number): Promise<void> => {
    await lab.terminal('workstation').focus();
    await lab.run('clear; echo placed=$(kubectl get pods -l app=mine -o wide | grep -c worker)');
    await expect(lab.screen).toContainText(`placed=${count}`);
  };
  await lab.open('/write-scheduler/');
  await lab.solve();
  await lab.expectDone(1);
  await lab.turn('Next');
  await lab.terminal('workstation').focus();
  await lab.type('kubectl apply -f scheduler-tests/bind.yaml; node --watch scheduler.ts &');
  await expect(lab.screen).toContainText('needs one of 4 nodes', { timeout: 30_000 });

  await page.getByRole('button', { name: 'Open scheduler.ts' }).first().click();
  await expect(editor.locator('span', { hasText: /^import$/ })).toBeVisible();
  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText('if (true;');
  await editor.press('ControlOrMeta+s');
  await expect(lab.screen.getByText('SyntaxError')).toBeInViewport();
  await expect(editor).toBeInViewport();
  await editor.press('ControlOrMeta+a');
  const solution = 'labs/lessons/write-scheduler/files/solutions/scheduler.ts';
  await page.keyboard.insertText(readFileSync(solution, 'utf8'));
  await editor.press('ControlOrMeta+s');
  await lab.expectDone(2, 60_000);

  await page.reload();
  await lab.expectPrompt();
  await lab.terminal('workstation').focus();
  await lab.type('kubectl scale deployment mine --replicas=3');
  await expect(lab.screen).toContainText(/scaled[^]*mine-\S+ -> worker/);
  await expectPlaced(3);

  await lab.rewindBefore('kubectl scale');
  await expect(lab.clock).toBeFocused();
  await expectPlaced(2);
  await lab.type('node -e "for (;;);"');
  await expect(lab.screen).toContainText('ran for too long', { timeout: 30_000 });
  await lab.type('kubectl replace --force -f scheduler-tests/batch.yaml');
  await expect(lab.screen).toContainText(/batch-\S+ -> worker/);
  expect(errors).toEqual([]);
});

sampled(test)(
  'node runs TypeScript that calls the API',
  { tag: sampled(['@firefox']) },
  async ({ page }) => {
    const lab = new LabPage(page);
    // A link to a heading selects that heading's step.
    await lab.open('/write-scheduler/#your-turn');
    await expect(page.locator('#step-your-turn')).toBeVisible();
    await lab.terminal('workstation').focus();
    await lab.type('kubectl apply -f scheduler-tests/bind.yaml; node --watch scheduler.ts &');
    await expect(lab.screen).toContainText('needs one of 4 nodes', { timeout: 60_000 });
  },
);
