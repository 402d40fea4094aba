import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';

test('a playground’s rule is edited, refused, restored and brought back', async ({ page }) => {
  const lab = new LabPage(page);
  const pane = lab.lab.getByRole('region', { name: 'Files' });
  const notes = lab.lab.getByRole('region', { name: 'Edited rules' });
  const editor = pane.getByRole('textbox', { name: 'Contents of workstation:/root/rules/quorum' });
  const save = async (statement: string): Promise<void> => {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.insertText(`export function quorum(members: number) {\n${statement}\n}`);
    await editor.press('ControlOrMeta+s');
  };
  await lab.open('/playground/?topology=etcd-3');
  await lab.lab.getByRole('button', { name: /^Files/ }).click();
  await expect(pane.getByRole('status')).toContainText('to change how the cluster’s components');
  await pane.getByRole('button', { name: 'rules/', exact: true }).click();
  await pane.getByRole('button', { name: 'quorum.ts', exact: true }).click();
  await expect(editor).toContainText('Math.floor(members / 2) + 1');
  await expect(notes).toHaveCount(0);

  await save('return 0;');
  const message = 'quorum(3) returned 0, but it has to return a whole number from 1 to 3.';
  await expect(notes).toContainText(`the original is deciding. Line 2: ${message}`);
  await expect(pane.locator('.cm-problem-line')).toHaveText('return 0;');
  await expect(pane.locator('.cm-problem-line')).toHaveAttribute('data-problem', message);
  await pane.locator('.cm-problem-line').click();
  await editor.press('End');
  await editor.press('Shift+Home');
  await editor.pressSequentially('return 9;');
  await expect(editor.locator('.cm-line').nth(1), 'it keeps its line break').toHaveText(
    'return 9;',
  );

  await save('return members;');
  await expect(notes).toContainText('The rule in quorum.ts was changed');
  await expect(pane.locator('.cm-problem-line')).toHaveCount(0);
  await expect(notes.getByRole('link')).toHaveAttribute('href', /\/rules\/#quorum$/);

  await notes.getByRole('button', { name: 'Restore the original' }).click();
  await expect(notes).toHaveCount(0);
  await expect(editor).toContainText('Math.floor(members / 2) + 1');
  await lab.lab
    .getByRole('region', { name: 'Terminals' })
    .getByRole('button', { name: /^Undo/ })
    .click();
  await expect(notes).toContainText('The rule in quorum.ts was changed');
  await expect(editor).toContainText('return members;');

  await page.reload();
  await lab.expectPrompt();
  await expect(notes).toContainText('The rule in quorum.ts was changed');
});

sampled(test)(
  'several changed rules share a note, and a rule opens at its return',
  async ({ page }) => {
    const lab = new LabPage(page);
    const notes = lab.lab.getByRole('region', { name: 'Edited rules' });
    await lab.open('/playground/?topology=stacked-1-2');
    await lab.terminal('workstation').focus();
    await lab.type("sed -i 's/return /return !!/' rules/backends.ts rules/endpoints.ts");
    await expect(notes.getByRole('paragraph')).toHaveText(/^2 rules were changed/);

    await notes.getByRole('button', { name: 'backends.ts' }).click();
    await expect(lab.lab.locator('.cm-activeLineGutter')).toHaveText('7');
    await expect(lab.lab.locator('.cm-line', { hasText: 'return !!' })).toBeInViewport();

    await notes.getByRole('button', { name: 'Restore the originals' }).click();
    await expect(notes).toHaveCount(0);
    await lab.lab
      .getByRole('region', { name: 'Terminals' })
      .getByRole('button', { name: /^Undo/ })
      .click();
    await expect(notes.getByRole('paragraph')).toHaveText(/^2 rules were changed/);
  },
);
