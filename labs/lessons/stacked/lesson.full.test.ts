import { expect, test } from 'vitest';
import { GET_NODES, MANIFESTS, powerOn } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { openLab } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { startTask } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';

sampled(test)('each step says what is missing after an early look or a skipped task', async () => {
  const { run, session } = await openLab(lesson);
  expect(run('look', GET_NODES, 'kubectl get pods')).toContain('Add `-n kube-system`');
  // The load balancer could still pick cp-2, where the request would time out.
  const lookEarly = `${GET_NODES} --server https://cp-1:6443`;
  expect(run('member', `ssh cp-2 mv ${MANIFESTS}/etcd.yaml /root/; sleep 15`, lookEarly)).toContain(
    'soon',
  );
  expect(run('member', 'sleep 45')).toContain('list the nodes');
  expect(run('member', lookEarly)).toBe('passed');
  // By now, the liveness probe has stopped the API server on cp-2 too.
  const restore = `sleep 50; ssh cp-2 mv /root/etcd.yaml ${MANIFESTS}/`;
  const look = `${restore}; ${GET_NODES}`;
  expect(run('member-back', look)).not.toBe('passed');
  expect(run('member-back', 'sleep 90', GET_NODES)).toBe('passed');
  expect(session.isDone('server')).toBe(false);
  const stopServer = `ssh cp-1 mv ${MANIFESTS}/kube-apiserver.yaml /root/`;
  expect(run('server', stopServer, 'sleep 10', GET_NODES)).toContain('a later task');
  expect(run('server', 'ssh cp-2 etcdctl endpoint health')).toContain('`--cluster`');
  expect(run('server', 'ssh cp-2 etcdctl member list')).toContain('who’s healthy');
  expect(run('server', 'ssh cp-2 etcdctl endpoint status --cluster')).toBe('passed');
  // The reader forgets to restart that API server.
  const loseNode = [{ kind: 'power-off', machine: 'cp-3' } as const, 'sleep 30', GET_NODES];
  expect(run('machine', ...loseNode)).toContain('Restart the stopped API server first. On `cp-1`');
  const power = (kind: 'power-on' | 'power-off') =>
    ['cp-2', 'cp-3'].map((machine) => ({ kind, machine }));
  expect(run('two-machines', ...power('power-off'), 'sleep 20', GET_NODES)).toContain('web server');
  const status = 'ssh cp-1 etcdctl endpoint status -w';
  expect(run('two-machines', 'curl worker-2')).toContain('on `worker-1`');
  expect(run('two-machines', 'curl worker-1', 'ssh cp-1 etcdctl endpoint health')).toContain(
    'as shown',
  );
  expect(run('two-machines', `${status} fields`)).toBe('passed');
  expect(run('back', ...power('power-on'), 'sleep 60', GET_NODES)).toContain(
    '`kube-apiserver` on `cp-1` is stopped',
  );
  const restart = `ssh cp-1 mv /root/kube-apiserver.yaml ${MANIFESTS}/`;
  expect(run('machine', restart, 'sleep 30')).toContain('Power off `cp-3`');
  expect(run('machine', ...loseNode)).toContain('only read');
  expect(run('machine', 'kubectl label node worker-1 a=b')).toBe('passed');
});

test('a lab on an earlier generation has the same checks', async () => {
  const { run } = await openLab({ ...lesson, topology: { ...lesson.topology, generation: 4 } });
  const lookEarly = `${GET_NODES} --server https://cp-1:6443`;
  expect(run('member', `ssh cp-2 mv ${MANIFESTS}/etcd.yaml /root/`, lookEarly)).toContain(
    'for a minute',
  );
});

sampled(test)('powering a node off and on doesn’t count as moving a manifest back', async () => {
  const { run, session } = await openLab(lesson);
  const power = (kind: 'power-off' | 'power-on') => ({ kind, machine: 'cp-3' });
  const cycle = [
    power('power-off'),
    'sleep 20',
    power('power-on'),
    'sleep 1',
    'sleep 60',
    GET_NODES,
  ];
  expect(run('member-back', ...cycle)).toBe('This step starts with `etcd` stopped on `cp-2`.');

  // On the same cluster: a member that is added first costs the quorum, which Solve restores.
  const add = 'ssh cp-1 etcdctl member add cp-4 --peer-urls=https://10.0.0.24:2380';
  expect(run('replace', power('power-off'), 'sleep 20', add)).toContain('has four members');
  run('replace', 'sleep 5; ssh cp-1 etcdctl endpoint health');
  expect(session.commands.at(-1)!.code).toBe(1);
  playStep(session, 'replace');
  expect(run('replace')).toBe('passed');
});

const REMOVE_CP_3 = 'sleep 10; ssh cp-1 etcdctl member remove fba3f9d21c819624';
const ADD_CP_3 = 'ssh cp-1 etcdctl member add cp-3 --peer-urls=https://10.0.0.23:2380';

test('Solve removes the member of cp-3 after it has joined again with a new ID', async () => {
  const { run, session } = await openLab(lesson);
  run('look', REMOVE_CP_3);
  playStep(session, 'look');
  run('look', 'ssh cp-1 etcdctl member list | grep cp-3 | grep -v fba3f9d21c819624');
  expect(session.commands.at(-1)!.code).toBe(0);
  playStep(session, 'replace');
  expect(run('replace')).toBe('passed');
});

testAttempts(lesson, [
  {
    what: 'joining as a learner, with a new data directory',
    lines: [
      REMOVE_CP_3,
      `${ADD_CP_3} --learner`,
      powerOn('cp-3'),
      'sleep 20',
      "ssh cp-3 \"sed -i -e 's/state=new/state=existing/' -e 's,path: /var/lib/etcd,&-2,' " +
        `${MANIFESTS}/etcd.yaml; systemctl restart kubelet"; sleep 30`,
      'ssh cp-1 etcdctl member promote $(ssh cp-1 etcdctl member list | grep cp-3 | cut -d, -f1)',
      'sleep 60',
    ],
  },
]);

sampled(test)(
  'the rejoin task reports each obstacle in turn until the member is back',
  async () => {
    const run = await startTask(lesson);
    const onCp3 = (line: string): string => `ssh cp-3 "${line}"; sleep 15`;
    const wipe = onCp3('rm -rf /var/lib/etcd/member');
    const addCp4 = 'ssh cp-1 etcdctl member add cp-4 --peer-urls=https://10.0.0.24:2380';
    const cp4 = '$(ssh cp-1 etcdctl member list | grep 10.0.0.24 | cut -d, -f1)';
    expect(run(REMOVE_CP_3, addCp4, powerOn('cp-3'))).toContain('10.0.0.24:2380`, but no host');
    expect(run(`ssh cp-1 etcdctl member remove ${cp4}`)).toContain('isn’t in etcd’s member list');
    expect(run(ADD_CP_3)).toContain('Fix both');
    // etcd restarts between the two fixes, and writes a new data directory under its old ID.
    const fixFlag = onCp3(`sed -i s/state=new/state=existing/ ${MANIFESTS}/etcd.yaml`);
    expect(run(wipe, 'sleep 100', fixFlag)).toContain('delete it, even if you did that before');
    expect(run(onCp3(`mv ${MANIFESTS}/etcd.yaml .`), wipe)).toContain('has no manifest');
    // cp-3 booted without an API server, so its kubelet doesn't start the edited manifest.
    expect(run(onCp3(`mv etcd.yaml ${MANIFESTS}/`), 'sleep 60')).toContain('restart the kubelet');
    expect(run(onCp3('systemctl restart kubelet'), 'sleep 100')).toBe('passed');
  },
);

testKeyMoment(lesson, {
  step: 'member',
  cause: /etcd on cp-2: stopped/,
  effect: /kube-apiserver on cp-2: not ready/,
});
