import { sampled } from '../sampling.ts';
import { findViolations } from './accessibility.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

const address = '/playground/';

test('opens the topology in the URL, and switches to another by a link', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open(`${address}?topology=etcd-4`);
  const chosen = page.locator('[data-topology][aria-current]');
  await expect(chosen).toContainText('Four etcd members');
  await expect(lab.steps).toHaveCount(0);
  await lab.terminal('workstation').focus();
  await lab.run('etcdctl member list | wc -l');
  await expect(lab.screen).toContainText(/\n?4/);
  await expect(lab.machine('etcd-4')).toBeVisible();

  const deploy = lab.lab.getByRole('button', { name: 'Deploy the shop' });
  await expect(deploy).toHaveCount(0);
  await lab.lab.getByRole('button', { name: 'Cluster: Four etcd members' }).click();
  await page.getByRole('link', { name: 'One control-plane node' }).click();
  await lab.expectPrompt();
  await expect(page).toHaveURL(/topology=stacked-1-2$/);
  await lab.terminal('workstation').focus();
  await lab.run('kubectl get nodes');
  await expect(lab.screen).toContainText(/cp-1 +Ready/);
  await expect(lab.machine('cp-2')).toHaveCount(0);

  await lab.run('export KUBECONFIG=/missing');
  await deploy.click();
  await expect(page.locator('.q-announcer')).toContainText('Deploying the shop failed.');
  await lab.terminal('workstation').focus();
  await lab.run('unset KUBECONFIG');
  await deploy.click();
  await expect(lab.screen).toContainText('service/shop created');
  await expect(deploy).toHaveCount(0);

  // The inspector borrows the side panel from the text.
  expect((await lab.stage.boundingBox())!.width).toBeGreaterThan(950);
  await lab.machine('worker-1').press('Enter');
  await lab.expectInspectorClearOf(lab.stage, lab.terminalPanel);
  await expect(page.locator('main')).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(page.locator('main')).toBeVisible();
});

test('leads to the empty cluster, where a pasted manifest is applied', async ({ page }) => {
  const lab = new LabPage(page);
  const claim = `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: notes
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi`;
  const pasteAndApply = async (): Promise<void> => {
    const terminal = lab.terminal('workstation');
    await terminal.focus();
    await lab.run('kubectl apply -f https://shop.example/notes.yaml');
    await expect(lab.screen).toContainText('Run: cat > notes.yaml');
    await page.keyboard.type('echo "paste"-now; cat > notes.yaml\n');
    await expect(lab.screen).toContainText('paste-now');
    await terminal.evaluate((field, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
    }, claim);
    await page.keyboard.press('Enter');
    await page.keyboard.press('Control+D');
    await lab.run('kubectl apply -f notes.yaml');
    await expect(lab.screen).toContainText('persistentvolumeclaim/notes created');
  };
  await lab.open(`${address}?topology=stacked-1-2`);
  await pasteAndApply();
  await lab.lab.getByRole('link', { name: 'the empty cluster' }).click();
  await expect(page).toHaveURL(/topology=empty#follow-an-official-tutorial$/);
  await lab.expectPrompt();
  await pasteAndApply();
  await lab.run('kubectl get pvc');
  await expect(lab.screen).toContainText(/notes +Pending +local/);
  await expect(lab.lab.getByRole('link', { name: 'the empty cluster' })).toHaveCount(0);

  await page.getByText('Workloads and storage').click();
  const link = page.getByRole('link', { name: 'StatefulSet Basics' });
  await expect(link).toHaveAttribute('href', /^https:\/\/kubernetes\.io\/docs\//);
  expect(await findViolations(page, '.official-pages')).toEqual([]);
});

test('lists the requests that a command caused, with their bodies', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open(`${address}?topology=stacked-1-2`);
  await lab.lab.getByRole('tab', { name: 'Requests' }).click();
  const pane = lab.lab.getByRole('region', { name: 'Requests' });
  await expect(pane.getByRole('listitem').first()).toBeVisible();
  await lab.terminal('workstation').focus();
  await lab.run('kubectl create configmap one');
  const first = pane.getByRole('listitem').first();
  await expect(first).toContainText('kubectl → lb haproxy');
  await expect(
    pane.getByRole('listitem').filter({ hasText: 'cp-1 kube-apiserver → etcd' }).first(),
  ).toBeVisible();
  await expect(lab.terminalPanel).toBeInViewport({ ratio: 1 });
  await first.getByRole('button').click();
  await expect(first).toContainText('"kind": "ConfigMap"');
  expect(await findViolations(page, '.q-requests')).toEqual([]);
});

test('reports an unknown topology, then opens and saves one of any size', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open(`${address}?topology=stacked-99`);
  const notice = page.getByRole('alert').filter({ hasText: 'doesn’t exist' });
  await expect(notice).toBeVisible();
  await expect(notice).toContainText('0 to 9 workers');
  await expect(lab.machine('cp-3')).toBeVisible();

  const form = page.getByRole('form', { name: 'Cluster size' });
  const size = { 'Control-plane nodes': '1', etcd: '1', Workers: '0', 'Load balancers': '2' };
  for (const [name, value] of Object.entries(size)) {
    await form.getByRole('combobox', { name }).selectOption(value);
  }
  await form.getByRole('link', { name: 'Open external-1-1-0-vip' }).click();
  await expect(lab.machine('etcd-1')).toBeVisible();
  await expect(notice).toBeHidden();
  await lab.terminal('workstation').focus();
  await lab.run('kubectl create configmap kept');
  await expect(lab.screen).toContainText('configmap/kept created');
  await page.reload();
  await expect(lab.screen).toContainText('configmap/kept created');
  await expect(lab.picture).toContainText('virtual IP on lb-1');
  await expect(form.getByRole('link')).toHaveText('Open external-1-1-0-vip');
});

sampled(test)(
  'the diagram shows which of two load balancers holds the virtual IP',
  async ({ page }) => {
    const lab = new LabPage(page);
    await lab.open(`${address}?topology=stacked-3-2-vip`);
    await expect(lab.picture).toContainText('virtual IP on lb-1');
    await lab.terminal('workstation').focus();
    await lab.run('ssh lb-1 systemctl stop keepalived');
    await expect(lab.picture).toContainText('virtual IP on lb-2');
  },
);
