// Tests the playground for manifests: dropping files, accepting placeholders, failing a zone and
// reloading.
import { randomBytes } from 'node:crypto';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { answerReview, reviewOf } from './review.ts';

function deployment(name: string, replicas: number, node = 'none'): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers: [{ name: app, image: 'registry.example.com/${name}:1' }]
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
              - { key: kubernetes.io/hostname, operator: In, values: [${node}] }
`;
}

test('applies dropped files, runs placeholders and shows what a zone takes down', async ({
  page,
}) => {
  test.slow();
  const lab = new LabPage(page);
  const button = (name: string) => lab.lab.getByRole('button', { name, exact: true });
  const bar = lab.lab.getByRole('region', { name: 'Your manifests' });
  const table = lab.lab.getByRole('region', { name: 'Availability' });
  const cart = table.getByRole('row', { name: /^cart/ });
  await lab.open('/your-manifests/');

  const dataTransfer = await page.evaluateHandle(
    (files) => {
      const transfer = new DataTransfer();
      for (const [name, text] of Object.entries(files)) transfer.items.add(new File([text], name));
      return transfer;
    },
    { 'cart.yaml': deployment('cart', 1, 'worker-1'), 'web.yaml': 'kind: [' },
  );
  await expect(bar).toBeVisible();
  await lab.screen.dispatchEvent('drop', { dataTransfer });
  await expect(bar).toContainText(/Applied 1 object, with errors.*error parsing \S+web\.yaml/);
  await button('Not now').click();

  const chooser = page.waitForEvent('filechooser');
  await button('Choose files').press('Enter');
  const buffer = Buffer.from(deployment('web', 3));
  await (await chooser).setFiles({ name: 'web.yaml', mimeType: 'text/yaml', buffer });
  await button('Overwrite and apply').click();
  await expect(bar).toContainText('Applied 1 object.');

  await expect(lab.lab).toContainText('doesn’t have cart:1 or 1 other image', { timeout: 30_000 });
  await button('Run as placeholders').click();
  const pod = lab.stage.getByRole('button', { name: /^Pod cart-.*placeholder/ });
  await pod.press('Enter', { timeout: 30_000 });
  await expect(lab.inspector).toContainText('stands in for registry.example.com/cart:1');
  await expect(button('Run as placeholders')).toHaveCount(0);

  await lab.lab.getByRole('tab', { name: 'Availability' }).click();
  await expect(table).toContainText('2 workloads: 2 fine.');
  await button('Power off all of zone-a').click();
  await expect(cart).toContainText('0/1 Down');
  await expect(table.getByRole('row', { name: /^web/ })).toContainText('2/3 Degraded');
  expect(await findViolations(page)).toEqual([]);
  await page.getByRole('button', { name: /^Run.*sleep 450/ }).click();
  await expect(cart).toContainText(/Was down for \d:\d\d.*1\/1 Fine/, { timeout: 90_000 });
  const recovered = (await cart.textContent())!;

  await page.reload();
  await lab.lab.getByRole('tab', { name: 'Availability' }).click();
  await expect(cart).toHaveText(recovered, { timeout: 90_000 });
  await expect(button('Power on all of zone-a')).toBeVisible();
});

test('keeps 8 MiB across a reload, shares it as a file and frees it', async ({ page }) => {
  test.slow();
  const lab = new LabPage(page);
  const button = (name: string | RegExp) => lab.lab.getByRole('button', { name });
  const expectFile = async (): Promise<void> => {
    await lab.expectPrompt();
    await lab.terminal('workstation').focus();
    await lab.type('clear; tail -n 1 manifests/all.yaml');
    await expect(lab.screen).toContainText('password: hunter2');
  };
  // Comments are cheap to apply, and random ones make the shared file too large for a URL.
  const padding = (): string => `# ${randomBytes(160 * 1024).toString('hex')}`.padEnd(2 ** 20, '.');
  const secret = (name: string): string =>
    `${padding()}\napiVersion: v1\nkind: Secret\nmetadata: { name: ${name} }\n` +
    'stringData:\n  password: hunter2\n';
  const buffer = Buffer.from([...'abcdefgh'].map(secret).join('---\n'));
  await lab.open('/your-manifests/');
  const picker = lab.lab.locator('input[aria-label="Choose files"]');
  await picker.setInputFiles({ name: 'all.yaml', mimeType: 'text/yaml', buffer });
  await expect(lab.lab).toContainText('Applied 8 objects.', { timeout: 60_000 });
  await page.reload();
  await expectFile();

  await lab.openMore();
  await button(/^Make a lab from/).click();
  await answerReview(page, 'Cancel');
  await button(/^Copy a link/).click();
  await expect(reviewOf(page)).toContainText(/all\.yaml on workstation: .*a Secret/);
  expect(await findViolations(page)).toEqual([]);
  const download = page.waitForEvent('download');
  await answerReview(page, 'Download the file');
  const file = await (await download).path();
  await expect(lab.lab.getByText('too large for a link')).toBeVisible();

  await button('Start over').click();
  await page.getByRole('checkbox', { name: /^Delete this run/ }).check();
  await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
  await expect.poll(() => page.evaluate(countStoredTexts)).toBe(0);

  await lab.lab.getByLabel(/^Open a file/).setInputFiles(file);
  await button('Open it').click();
  await expectFile();
});

function countStoredTexts(): Promise<number> {
  return new Promise((resolve) => {
    const opening = indexedDB.open('quorate:file-texts:1');
    opening.onsuccess = () => {
      const counting = opening.result.transaction('texts').objectStore('texts').count();
      counting.onsuccess = () => resolve(counting.result);
    };
  });
}
