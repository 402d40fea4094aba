import { expect, test } from 'vitest';
import { readDocument } from '../../labs/host/markdown/read-document.ts';
import { summarize } from '../../labs/markdown/plain-text.ts';
import { describePassed, describeWhatsLeft } from '../../src/document/step-card/progress-text.ts';
import { fence } from './lab-files.ts';

test('a card leaves out a bold label, but keeps a bold sentence', () => {
  expect(summarize('**5. Save a snapshot**\n\nSave it.')).toBe('Save it.');
  expect(summarize('**Stop etcd first.**\n\nSave it.')).toBe('Stop etcd first. Save it.');
});

test('a passed step is announced with the numbers in the footer', () => {
  const sections = [
    { title: 'Before you start' },
    { id: 'archive', title: 'Archive' },
    { id: 'save', title: 'Save' },
    { title: 'Verify' },
  ];
  const save = { id: 'save', done: 'it passes.' };
  expect(describePassed(sections, { ...save, id: 'archive' }, 'save')).toBe(
    'Step 2 is done: it passes. Step 3: Save.',
  );
  expect(describePassed(sections, save, undefined)).toBe(
    'Step 3 is done: it passes. Step 4: Verify.',
  );
  expect(describePassed(sections.slice(0, 3), save, undefined)).toContain('All steps are done.');
});

test('the last card points to the section that follows the last check', () => {
  const save = { id: 'save', title: 'Save' };
  expect(describeWhatsLeft([save, { title: 'Verify' }])).toBe('Continue with “Verify”.');
  expect(describeWhatsLeft([{ title: 'Overview' }, save])).toMatch(/^Keep experimenting/);
});

test('the card of a runbook’s step says what to do, without the remarks on its blocks', () => {
  const parts = [
    '## Save',
    fence('sh', 'true'),
    '**Expect** no output.',
    fence('sh check', 'true'),
  ];
  const reply = readDocument({ name: 'save', text: parts.join('\n\n') });
  if ('mistake' in reply) throw new Error(reply.mistake.message);
  expect(reply.lab.words.steps[0]!.text).toMatch(/^Follow this step’s text/);
});
