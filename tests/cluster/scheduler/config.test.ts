import { expect, it } from 'vitest';
import { parseFlags } from '../../../labs/cluster/scheduler/flags.ts';

const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
const failure = (text: string): object => ({ failure: expect.stringContaining(text) });

it.each<[string, string | undefined, string[], object]>([
  ['must exist', undefined, [], { failure: 'open /c.yaml: no such file or directory' }],
  [
    'must have a served version',
    HEAD.replace('v1', 'v1beta3'),
    [],
    failure('is registered for version "kubescheduler.config.k8s.io/v1beta3"'),
  ],
  [
    'rejects unknown fields',
    `${HEAD}leaderElection: {elect: true}`,
    [],
    failure('strict decoding error: unknown field "leaderElection.elect"'),
  ],
  [
    'rejects them in a profile',
    `${HEAD}profiles: [{name: a}]`,
    [],
    failure('unknown field "profiles[0].name"'),
  ],
  [
    'needs names for several profiles',
    `${HEAD}profiles: [{}, {}]`,
    [],
    failure('profiles[0].schedulerName: Required value'),
  ],
  [
    'replaces --kubeconfig',
    HEAD,
    ['--kubeconfig=/a'],
    { kubeconfig: '', warnings: [], schedulerNames: ['default-scheduler'] },
  ],
  ['sets the kubeconfig', `${HEAD}clientConnection: {kubeconfig: /b}`, [], { kubeconfig: '/b' }],
  [
    'names the scheduler',
    `${HEAD}profiles: [{schedulerName: batch}]`,
    [],
    { schedulerNames: ['batch'] },
  ],
  ['sets leader election', `${HEAD}leaderElection: {leaderElect: false}`, [], { isElected: false }],
  [
    'is overridden by leader election flags',
    `${HEAD}leaderElection: {leaderElect: false}`,
    ['--leader-elect'],
    { isElected: true },
  ],
  [
    'warns about settings that are not simulated',
    `${HEAD}parallelism: 2\nprofiles: [{plugins: {}}]`,
    [],
    { warnings: ['This lab does not model parallelism, profiles[0].plugins: ignored'] },
  ],
])("the scheduler's --config file %s", (_, text, flags, expected) => {
  const reader = { files: { read: (): string | undefined => text } };
  expect(parseFlags(['kube-scheduler', '--config=/c.yaml', ...flags], reader)).toMatchObject(
    expected,
  );
});
