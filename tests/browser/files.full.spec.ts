import { readFile } from 'node:fs/promises';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';

test('edits, drops and downloads files over ssh, and keeps them on reload', async ({ page }) => {
  await useTeamPage(page, 'quorum');
  const lab = new LabPage(page);
  const files = lab.lab.getByRole('region', { name: 'Files' });
  const editor = files.getByRole('textbox', { name: 'Contents of etcd-2:/root/a.yaml' });
  const toggle = lab.lab.getByRole('button', { name: /^Files/ });
  await lab.open();
  await lab.terminal('workstation').focus();
  await lab.run('ssh etcd-2');
  const dataTransfer = await page.evaluateHandle(() => {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['a: 1\r\n'], 'a.yaml'));
    return transfer;
  });
  await lab.screen.dispatchEvent('drop', { dataTransfer });
  await files.getByRole('button', { name: 'a.yaml' }).click();
  await expect(editor).toBeFocused();
  await page.keyboard.type('b: 2\n');
  await expect(toggle).toHaveText('Files (1 unsaved)');

  page.once('dialog', (dialog) => void dialog.accept());
  await page.reload();
  await lab.expectPrompt('etcd-2');
  await toggle.click();
  await files.getByRole('button', { name: 'a.yaml', exact: true }).click();
  await editor.press('Control+s');
  await expect(files.getByRole('status')).toHaveText('Saved /root/a.yaml on etcd-2.');
  const download = page.waitForEvent('download');
  await files.getByRole('button', { name: 'Download' }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toBe('b: 2\na: 1\n');
  await page.getByRole('button', { name: /^Run / }).first().click();
  await expect(lab.screen).toBeVisible();
});

test('pastes with Ctrl+V at a prompt and into vi', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const paste = async (text: string): Promise<void> => {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.keyboard.press('ControlOrMeta+v');
  };
  const lab = new LabPage(page);
  await lab.open();
  await lab.terminal('workstation').focus();
  await paste('ls –l');
  await expect(lab.lab.getByRole('alert')).toContainText('an en dash');
  await page.keyboard.press('Control+u');
  await lab.type('vi a.yaml');
  await expect(lab.screen).toContainText('[New]');
  await paste('apiVersion: v1\nkind: Pod');
  await expect(lab.screen).toContainText('apiVersion: v1');
});
