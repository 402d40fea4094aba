import { expect, test } from 'vitest';
import { runBash, shellPrograms } from './run.ts';
import { TestTerminal } from './terminal.ts';

const UNIT = '[Service]\nExecStart=/bin/sleep 99\n';
const FOLDER = '/etc/systemd/system/job.service.d';

function makeTerminal(): TestTerminal {
  const terminal = new TestTerminal(200, new Map(), shellPrograms);
  terminal.machine.install('/lib/systemd/system/job.service', UNIT);
  terminal.type('systemctl start job\n').wait(1);
  return terminal;
}

test('edit saves the text between the markers as a drop-in, and reloads systemd', () => {
  const { machine } = makeTerminal()
    .type('systemctl edit job\n')
    .wait(1)
    // In nano: down twice, type, save and exit.
    .type('\u001b[B\u001b[B[Service]\nRestart=always\u000f\n\u0018')
    .wait(1);
  expect(machine.files.list(FOLDER)).toEqual(['override.conf']);
  expect(machine.files.read(`${FOLDER}/override.conf`)).toBe('[Service]\nRestart=always\n');
  expect(machine.systemd.find('job.service')!.file.restart).toBe('always');
});

test('an empty drop-in cancels the edit', () => {
  const { machine, text } = makeTerminal().type('EDITOR=cat systemctl edit job\n').wait(1);
  expect(text).toContain(`### Editing ${FOLDER}/override.conf\n### Anything between here`);
  expect(text).toContain('discarded\n\n### /lib/systemd/system/job.service\n# [Service]\n');
  expect(text).toContain(`Editing "${FOLDER}/override.conf" canceled: temporary file is empty.`);
  expect(machine.files.stat(FOLDER)).toBeUndefined();
});

test('edit --full saves a copy of the packaged unit in /etc', () => {
  const line = 'SYSTEMD_EDITOR="sed -i s/99/7/" EDITOR=cat systemctl edit --full job\n';
  const { files } = makeTerminal().type(line).wait(1).machine;
  expect(files.read('/etc/systemd/system/job.service')).toBe(UNIT.replace('99', '7'));
  expect(files.read('/lib/systemd/system/job.service')).toBe(UNIT);
});

test('edit needs a terminal and an existing unit', () => {
  expect(runBash('systemctl edit job').err).toBe('Cannot edit units if not on a tty.\n');
  const { text } = makeTerminal().type('systemctl edit nope\n').wait(1);
  expect(text).toContain('No files found for nope.service.');
});
