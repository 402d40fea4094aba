import { readFileSync } from 'node:fs';
import { sampled } from '../sampling.ts';
import { collectErrors } from './content-policy.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { policyServer } from './servers.ts';

test.use({ baseURL: policyServer.url });

// write-scheduler.full.spec.ts takes the same path through the editor.
sampled(test)(
  'an operator saved in the editor passes, and survives a reload and a rewind',
  async ({ page }) => {
    test.slow();
    const errors = collectErrors(page);
    const lab = new LabPage(page);
    const editor = lab.lab.getByRole('textbox', { name: 'Contents of workstation:/root/operator' });
    const expectRestored = async (replicas: number): Promise<void> => {
      await lab.terminal('workstation').focus();
      await lab.run('clear; kubectl delete deploy hello; sleep 1; kubectl get deploy hello');
      await expect(lab.screen).toContainText(new RegExp(`deleted.*hello\\s+\\d/${replicas}`));
    };
    await lab.open('/write-operator/');
    await lab.solve();
    await lab.expectDone(1);
    await lab.turn('Next');
    await lab.terminal('workstation').focus();
    await lab.type('node --watch operator.ts &');
    await expect(lab.screen).toContainText('want 2 replicas, have 0', { timeout: 30_000 });

    await page.getByRole('button', { name: 'Open operator.ts' }).first().click();
    await editor.press('ControlOrMeta+a');
    const solution = 'labs/lessons/write-operator/files/solutions/operator.ts';
    await page.keyboard.insertText(readFileSync(solution, 'utf8'));
    await editor.press('ControlOrMeta+s');
    await lab.terminal('workstation').focus();
    await lab.type(
      'kubectl wait --for=create deploy/hello; ' +
        `kubectl patch site hello --type=merge -p '{"spec":{"message":"Hi"}}'`,
    );
    await lab.expectDone(2, 60_000);
    await lab.terminal('workstation').focus();
    await lab.type(
      'sed s/hello/temp/ website.yaml | kubectl apply -f -; sleep 2; k delete site temp',
    );
    await lab.expectDone(3);

    await page.reload();
    await lab.expectPrompt();
    await lab.terminal('workstation').focus();
    // A line typed while the restored lab is still busy isn't listed as a point to rewind to.
    await lab.run('echo restored-$((1 + 1))');
    await expect(lab.screen).toContainText('restored-2');
    await lab.expectPrompt();
    await lab.run(`kubectl patch site hello --type=merge -p '{"spec":{"replicas":3}}'`);
    await lab.expectDone(4, 60_000);
    await lab.type('bash drill.sh');
    await lab.expectDone(5, 90_000);
    await expect(lab.screen).toContainText('The drill passed.');

    await lab.rewindBefore('kubectl patch');
    await expect(lab.clock).toBeFocused();
    await expectRestored(2);
    expect(errors).toEqual([]);
  },
);
