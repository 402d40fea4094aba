import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test("a chapter's command plays as a trace that the reader can step through", async ({ page }) => {
  const lab = new LabPage(page);
  await lab.showEverything();
  await lab.open('/wish/');
  const before = await lab.terminalPanel.boundingBox();
  const bar = lab.lab.getByRole('region', { name: 'Trace' });
  const sentence = bar.getByRole('status');
  await page.getByRole('button', { name: /^kubectl create deployment shop/ }).click();
  await page.keyboard.press('Enter');
  await expect(sentence).toContainText(/[2-8] of 8/);
  expect(await lab.terminalPanel.boundingBox()).toEqual(before);

  const previous = bar.getByRole('button', { name: 'Previous hop' });
  for (let hop = 8; hop > 1; hop--) await previous.press('Enter');
  await expect(sentence).toContainText('1 of 8 kubectl asks the API server');
  const stages = lab.lab.getByRole('region', { name: 'Inside the API server' });
  await expect(stages.getByRole('listitem').last()).toHaveText(
    'etcd, passed: Saved /registry/deployments/default/shop',
  );
  expect(await findViolations(page, '.q-api-stages')).toEqual([]);
  const next = bar.getByRole('button', { name: 'Next hop' });
  const pods = lab.stage.locator('[data-target^="pod/default/shop-"]');
  for (let hop = 1; hop < 3; hop++) await next.click();
  await expect(stages).toHaveCount(0);
  await expect(pods).toHaveCount(0);
  for (let hop = 3; hop < 5; hop++) await next.click();
  await expect(pods.first()).toHaveAccessibleName(/Pending, on worker-\d$/);
  for (let hop = 5; hop > 2; hop--) await previous.click();
  await bar.locator('summary').click();
  await expect(bar.getByText('Txn /registry/deployments/default/shop → OK')).toBeVisible();
  expect(await findViolations(page, '.q-trace')).toEqual([]);

  await bar.getByRole('button', { name: 'Close trace' }).click();
  await expect(bar).toHaveCount(0);
  await expect(lab.lab.getByRole('button', { name: 'Trace', exact: true })).toBeFocused();
});

sampled(test)(
  'the API server’s view lists the first webhook, and shows its failed call',
  async ({ page }) => {
    const lab = new LabPage(page);
    await lab.open('/playground/?topology=stacked-1-2');
    const calls = lab.stage.getByRole('list', { name: 'Webhooks and aggregated APIs' });
    await lab.lab.getByRole('tab', { name: 'Inside' }).click();
    await expect(lab.stage).toContainText('No request yet');
    await expect(calls).toHaveCount(0);
    const webhook =
      '{name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], ' +
      'clientConfig: {service: {namespace: default, name: gone}}, ' +
      'rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}';
    const manifest =
      '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, ' +
      `metadata: {name: a}, webhooks: [${webhook}]}`;
    await lab.terminal('workstation').focus();
    await page.keyboard.insertText(
      `printf '%s\\n' --- '${manifest}' | kubectl apply -f -; kubectl run a --image=nginx`,
    );
    await page.keyboard.press('Enter');
    await expect(calls).toContainText('Failed, request rejected: no such Service');
    expect(await findViolations(page, '.q-apiserver')).toEqual([]);
  },
);
