/* The parts of `npm run test:real` that need no root and no cluster. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Entry } from '../../src/tested/procedure.ts';
import { findMissing, type Machine } from './requirements.ts';
import { Substitutions } from './substitutions.ts';
import { listTargets, locate } from './targets.ts';

const able: Machine = {
  platform: 'linux x64',
  isRoot: true,
  memoryGiB: 16,
  exists: (path) => !path.endsWith('.done'),
  path: ['/usr/bin'],
};
const without = (name: string): Partial<Machine> => ({
  exists: (path) => able.exists(path) && !path.endsWith(name),
});

test.each<[Partial<Machine>, string[]]>([
  [{}, []],
  [{ platform: 'darwin arm64', isRoot: false }, ['Linux on x86-64']],
  [{ isRoot: false, memoryGiB: 8 }, ['root, to create namespaces', '12 GiB of memory']],
  [without('/pids'), [expect.stringContaining('cgroup v1')]],
  [without('/micromamba'), ['micromamba, from conda-forge']],
  // Once the software is built, the tools that download it aren't needed.
  [{ exists: (path) => !path.endsWith('/micromamba') }, []],
])('a machine is told everything that it lacks (%#)', (difference, missing) => {
  expect(findMissing({ ...able, ...difference })).toEqual(missing);
});

test('only the course’s Kubernetes versions are replaced, and each replacement is noted', () => {
  const substitutions = new Substitutions();
  const others = '10.0.1.36 1.36.0.1 11.36 1.360 nginx:1.27';
  expect(substitutions.apply(others)).toBe(others);
  expect(substitutions.notes).toEqual([]);
  expect(substitutions.apply('kubeadm=1.36.3-* v1.36.')).toBe('kubeadm=1.34.3-* v1.34.');
  expect(substitutions.notes).toEqual([expect.stringMatching(/1\.36\.3 .* became 1\.34\.3/)]);
});

const targets = listTargets();

test.each([
  [
    'recover-from-nospace:rebooted',
    ': "${ETCDCTL_ENDPOINTS:?}" && check_no_corruption && etcdctl alarm disarm',
    'content/reference/2-runbooks/etcd/recover-from-nospace.md',
    'Clear the alarm',
  ],
  [
    'recover-from-one-member',
    'stop_pods etcd',
    'content/reference/2-runbooks/partials/stop-etcd.md',
    'systemctl stop etcd',
  ],
  [
    'shut-down',
    'retry is_off cp-2',
    'content/practice/rehearsals/changes/shut-down.md',
    'ssh cp-2 systemctl',
  ],
  ['stacked', 'kubectl delete node cp-3', 'labs/lessons/stacked/steps.ts', 'Power off `cp-3`'],
  ['external', 'etcdctl member list', 'labs/lessons/external/steps.ts', 'Ask etcd'],
])('a failure of %s at `%s` is traced to its source', (name, command, path, above) => {
  const target = targets.find((one) => one.name === name)!;
  const { stages, text } = target.read();
  const entries = stages.flatMap(({ actions }) => actions) as Entry[];
  const { line } = entries.find((entry) => entry.text === command)!;
  const [file, number] = locate(target, text, line).split(':');
  expect(file).toBe(path);
  const lines = readFileSync(path, 'utf8').split('\n').slice(0, Number(number));
  expect(lines.at(-1)).toContain(command);
  expect(lines.slice(-5).join('\n')).toContain(above);
});
