import { expect } from '@playwright/test';
import type { LabPage } from './lab-page.ts';

/** Uses each control of the Files pane once, and returns to the terminal. */
export async function useFiles({ lab, page, stage, terminalPanel }: LabPage): Promise<void> {
  const toggle = lab.getByRole('button', { name: /^Files/ });
  const pane = lab.getByRole('region', { name: 'Files' });
  const editor = pane.getByRole('textbox', { name: 'Contents of cp-1:/srv/a.txt' });
  const click = async (...names: string[]): Promise<void> => {
    for (const name of names) await pane.getByRole('button', { name, exact: true }).click();
  };
  await toggle.click();
  await pane.getByRole('combobox', { name: 'Host' }).selectOption('cp-1');
  await click('/', 'srv/', 'New file', 'Cancel', 'New file');
  await pane.getByLabel('File name').fill('a.txt');
  await click('Create', 'Save', 'Download', 'srv/');
  const chooser = page.waitForEvent('filechooser');
  await click('Upload');
  const file = { name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('uploaded') };
  await (await chooser).setFiles(file);
  await click('Overwrite');
  await expect(pane.getByRole('status')).toContainText('Uploaded');
  await click('a.txt');
  await editor.press('x');
  await click('Enlarge');
  await expect(editor).toHaveText('xuploaded');
  await expect(terminalPanel).toBeVisible();
  await expect(stage).toBeHidden();
  await click('Shrink', 'Discard', 'Discard changes');
  await expect(editor).toHaveText('uploaded');
  await toggle.click();
}
