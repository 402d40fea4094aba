// Typing in a terminal: a whole lab, key by key, and a session that stops answering.
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

// tests/lessons/solutions/ plays the same solution, and lab.full.spec.ts types commands.
sampled(test)(
  'the quorum lab can be completed by typing',
  { tag: '@firefox' },
  async ({ page }) => {
    // Two of the commands take five seconds to time out.
    test.slow();
    const lab = new LabPage(page);
    lab.pressesEachKey = true;
    await lab.open();
    await lab.terminal('workstation').focus();
    await lab.run('etcdctl endpoint status --cluster -w table');
    await lab.expectDone(1);
    await lab.run('etcdctl put course started');
    await lab.expectDone(2);
    await lab.run('ssh etcd-2 systemctl stop etcd');
    await lab.run('etcdctl put course one-down');
    await lab.expectDone(3);
    await lab.run('ssh etcd-3 systemctl stop etcd');
    await lab.run('etcdctl put course two-down');
    await lab.expectDone(4);
    await lab.run('etcdctl get course --consistency=s');
    await lab.expectDone(6);
    await lab.run('ssh etcd-2 systemctl start etcd');
    await lab.run('etcdctl put course back');
    await lab.run('etcdctl get course');
    await lab.expectDone(7);
    await lab.run('ssh etcd-3 systemctl start etcd');
    const linkTo = (other: string) =>
      lab.picture.getByRole('button', { name: new RegExp(`^Link etcd-1 to ${other}`) });
    for (const other of ['etcd-2', 'etcd-3']) await lab.perform(linkTo(other), 'Partition');
    await lab.terminal('workstation').focus();
    await lab.run('ssh etcd-1 etcdctl put course alone');
    await lab.run('ssh etcd-2 etcdctl put course together');
    await lab.run('ssh etcd-1 etcdctl get course --consistency=s');
    await lab.expectDone(8);
    // Your turn. etcd-1 has just missed a write, so it can't win an election against etcd-3.
    await lab.run('ssh etcd-2 systemctl stop etcd');
    // Wait for it to stop. A leader that's still shutting down would bring etcd-1 up to date.
    await lab.run('ssh etcd-3 systemctl stop etcd');
    await lab.run('ssh etcd-3 systemctl start --no-block etcd');
    await lab.perform(linkTo('etcd-3'), 'Restore network');
    await lab.expectDone(9);
    await expect(lab.progress).toHaveAccessibleName(/^9 of 12/);

    await page.reload();
    await lab.expectDone(9);

    await test.step('a page without the lab takes the focus from it', async () => {
      await (await lab.openStepMenu()).nth(8).click();
      await lab.handle.press('Home');
      await expect(lab.handle).toHaveAttribute('aria-valuetext', /For earlier marks/);
      // Orca loses its place at a nested document, and hangs on a label that was hidden.
      await expect(lab.picture.getByRole('group', { name: 'Diagram' })).toBeVisible();
      await expect(lab.lab.locator('[role=tabpanel][aria-labelledby]')).toHaveCount(0);
      await page.keyboard.press('Alt+Shift+J');
      await expect(page.locator('.q-page[data-shown] h2')).toBeFocused();
    });
  },
);

test('a frozen ssh session says why, and can be disconnected by keyboard', async ({ page }) => {
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('ssh etcd-1');
  const terminals = lab.lab.getByRole('region', { name: 'Terminals' });
  await expect(terminals).toContainText('etcd-1 (ssh from workstation)');
  await lab.perform(lab.machine('etcd-1'), 'Power off');
  await expect(terminals).toContainText('ssh is frozen: etcd-1 is powered off');
  await lab.terminal('workstation').press('Escape');
  await page.keyboard.press('Tab');
  await expect(terminals.getByRole('button', { name: 'Disconnect' })).toBeFocused();
  await page.keyboard.press('Enter');
  await lab.expectLastLine(/Connection to etcd-1 closed\.\s+root@workstation:~#$/);
  await expect(lab.terminal('workstation')).toBeFocused();
  await expect(terminals).not.toContainText(/frozen|ssh from/);
});
