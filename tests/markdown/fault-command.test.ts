import { expect, test } from 'vitest';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { parseFault } from '../../labs/host/markdown/lab-command.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { commandForFault } from '../../labs/host/protocol/fault-command.ts';
import type { Fault } from '../../labs/topology/fault.ts';
import { withZones } from '../../labs/topology/spec.ts';
import { frontmatter, read } from './lab-files.ts';

const host = { machine: 'etcd-1' };
const service = { ...host, unit: 'etcd' };
const link = { from: 'etcd-1', to: 'etcd-2' };
const links = [link, { ...link, isOneWay: true }];
const signals = ['SIGKILL', 'SIGTERM', 'SIGSTOP', 'SIGCONT'] as const;

/** The type makes a new kind of fault an error until it has an example. */
const examples: { [Kind in Fault['kind']]: Omit<Extract<Fault, { kind: Kind }>, 'kind'>[] } = {
  stop: [service],
  start: [service],
  restart: [service],
  kill: signals.map((signal) => ({ ...service, signal })),
  'power-off': [host],
  'power-on': [host],
  reboot: [host],
  'fill-disk': [host],
  'slow-disk': [{ ...host, syncMs: 300 }],
  'repair-disk': [host],
  cut: links,
  slow: links.map((ends) => ({ ...ends, delayMs: 200 })),
  lossy: links.map((ends) => ({ ...ends, percent: 30 })),
  mend: links,
  'zone-off': [{ zone: 'zone-a' }],
  'zone-on': [{ zone: 'zone-a' }],
  'jump-calendar': [{ days: 366 }],
  'remove-member': [host],
};

test('every kind of fault is read back from its command', async () => {
  const file = read(frontmatter('cluster: etcd-2'));
  const lesson = compileLab({ ...file, topology: withZones(file.topology, 2) });
  const { cluster } = await openSession({ lesson });
  for (const [kind, details] of Object.entries(examples)) {
    for (const fault of details.map((detail) => ({ kind, ...detail }) as Fault)) {
      const [, name, ...words] = commandForFault(fault).split(' ');
      expect(parseFault(cluster, name!, words)).toEqual(fault);
    }
  }
});

test('a command uses the documented name, not an alias', () => {
  expect(commandForFault({ kind: 'cut', ...link, isOneWay: true })).toBe(
    'lab partition etcd-1 etcd-2 --one-way',
  );
  expect(commandForFault({ kind: 'mend', ...link })).toBe('lab restore-link etcd-1 etcd-2');
});
