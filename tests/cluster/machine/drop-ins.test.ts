import { expect, it } from 'vitest';
import { makeMachine, unit } from './fake-lab.ts';

const ETC = '/etc/systemd/system/box.service.d';
const LIB = '/usr/lib/systemd/system/box.service.d';

function read(dropIns: Readonly<Record<string, string>>) {
  const { machine } = makeMachine({ box: unit('/usr/bin/daemon', 'Restart=always') });
  const { store } = machine.systemd;
  const before = store.read('box.service')!;
  for (const [path, text] of Object.entries(dropIns)) machine.install(path, text);
  return { ...store.read('box.service')!, hasChanged: store.hasChanged(before) };
}

const set = (value: string): string => `[Service]\nEnvironment=A=${value}\n`;

it.each([
  ['in name order', { [`${ETC}/1.conf`]: set('1'), [`${LIB}/2.conf`]: set('2') }, ['A=1', 'A=2']],
  ['/etc first', { [`${LIB}/1.conf`]: set('lib'), [`${ETC}/1.conf`]: set('etc') }, ['A=etc']],
  ['only if named *.conf', { [`${ETC}/1.conf.bak`]: set('1') }, []],
])('drop-ins apply %s', (_name, dropIns, environment) => {
  expect(read(dropIns)).toMatchObject({ environment, hasChanged: environment.length > 0 });
});

it.each([
  ['[Service]\nExecStart=\nExecStart=/new', { execStart: '/new', isBad: false }, /^$/],
  ['[Service]\nExecStart=/new', { isBad: true }, /more than one ExecStart= setting/],
  ['Restart=no', { restart: 'always' }, /a.conf:1: Assignment outside of section/],
  ['[service]\nRestart=no', { restart: 'always' }, /Unknown section 'service'. Ignoring.$/],
  ['[Unit]\nRestart=no', { restart: 'always' }, /Unknown key name 'Restart' in section 'Unit'/],
  ['[Service]\nRestart=yes', { restart: 'always' }, /Failed to parse service restart specifier/],
  ['[Service]\nEnvironment=A=--a --b', {}, /Invalid environment assignment, ignoring: --b/],
  ['[Service]\nMemoryMax=1G', {}, /a.conf:2: This lab does not model MemoryMax=: ignored/],
])('a unit file is merged with the drop-in %j', (text, expected, warning) => {
  const file = read({ [`${ETC}/a.conf`]: text });
  expect(file).toMatchObject(expected);
  expect(file.warnings.join('\n')).toMatch(warning);
});

it('a drop-in under /run is gone after a boot', () => {
  const { machine } = makeMachine({ box: unit('/usr/bin/daemon', 'Restart=always') });
  machine.install(`${ETC}/1.conf`, set('etc'));
  machine.install('/run/systemd/system/box.service.d/2.conf', set('run'));
  machine.disk.syncAll();
  machine.powerOff();
  machine.boot();
  expect(machine.systemd.store.read('box.service')!.environment).toEqual(['A=etc']);
});
