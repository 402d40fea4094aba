/* Readers who are quick, skip a step, or type something that only looks like a step's action. */
import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import type { StepText } from '../../labs/lessons/steps.ts';
import { attempt } from './your-turn.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const SHOP = 'kubectl create deployment shop --image=nginx --replicas=3; sleep 5';
const NODES = 'kubectl get nodes';

/** `run` types lines and lets the cluster settle. It returns the step's message, or 'passed'. */
async function open(lesson: string) {
  const session = await openSession({ lesson: findLesson(lesson)! });
  const run = (step: string, ...lines: StepText['solution']): string =>
    attempt(session, step, lines) ?? 'passed';
  return { run, session };
}

test('wish: only a pod that is really gone counts as deleted', async () => {
  const { run } = await open('wish');
  const stop = `ssh cp-1 mv ${MANIFESTS}/kube-controller-manager.yaml /root/`;
  const wait = 'kubectl wait --for=delete pod/kube-controller-manager-cp-1 -n kube-system';
  const list = 'kubectl get pods';
  expect(run('unnoticed', SHOP, stop, wait, list)).toContain('Delete a running');
  expect(run('unnoticed', 'kubectl delete pod -l app=shpo', list)).toContain('Delete a running');
  expect(run('unnoticed', 'kubectl delete pod -l app=shop', list)).toBe('passed');
  // The step that stops the API server was skipped.
  expect(run('back', `ssh cp-1 mv /root/kube-*.yaml ${MANIFESTS}/`, list, 'sleep 30')).toBe(
    'passed',
  );
});

test('stacked: an early look counts once the cluster gets there', async () => {
  const { run, session } = await open('stacked');
  expect(run('look', NODES, 'kubectl get pods')).toContain('`kube-system`');
  expect(run('member', `ssh cp-2 mv ${MANIFESTS}/etcd.yaml /root/`, NODES, 'sleep 20')).toBe(
    'passed',
  );
  // By now, the liveness probe has stopped the API server on cp-2 too.
  const restore = `sleep 100; ssh cp-2 mv /root/etcd.yaml ${MANIFESTS}/`;
  const look = `${restore}; ${NODES}`;
  expect(run('member-back', look, 'sleep 90')).toBe('passed');
  expect(session.isDone('server')).toBe(false);
  expect(run('server', `ssh cp-1 mv ${MANIFESTS}/kube-apiserver.yaml /root/`, NODES)).toBe(
    'passed',
  );
  // The reader forgets to restart that API server.
  const loseNode = [{ kind: 'power-off', machine: 'cp-3' } as const, 'sleep 30', NODES];
  expect(run('machine', ...loseNode)).toContain('Restart the stopped API server first. On `cp-1`');
  const power = (kind: 'power-on' | 'power-off') =>
    ['cp-2', 'cp-3'].map((machine) => ({ kind, machine }));
  expect(run('two-machines', ...power('power-off'), 'sleep 20', NODES)).toBe('passed');
  expect(run('back', ...power('power-on'), 'sleep 60', NODES)).toContain(
    'On `cp-1`, `kube-apiserver.yaml` is missing',
  );
  const restart = `ssh cp-1 mv /root/kube-apiserver.yaml ${MANIFESTS}/`;
  expect(run('machine', restart)).toBe('Power off one control-plane node.');
  expect(run('machine', ...loseNode)).toBe('passed');
});

test('certificates: the group gets the access, and only to read', async () => {
  const { run, session } = await open('certificates');
  const { solution } = session.lesson.words.steps.find(({ id }) => id === 'user')!;
  const bind = (name: string, flags: string): string =>
    `kubectl create rolebinding ${name} ${flags}; kubectl --context kim get pods`;
  const toKim = bind('a', '--clusterrole=admin --user=kim');
  expect(run('user', ...solution.slice(0, -2), toKim)).toContain('her group `dev` doesn’t');
  expect(run('user', bind('b', '--clusterrole=edit --group=dev'))).toContain('`dev` write');
  expect(run('user', bind('c', '--clusterrole=view --group=dev'))).toBe('passed');
});

test('controllers: a selector that matches no pod replaces none', async () => {
  const { run } = await open('controllers');
  const deleteAndList = (app: string): string =>
    `kubectl delete pods -l app=${app}; kubectl get po`;
  expect(run('replaced', SHOP, deleteAndList('shpo'))).toContain('No pod has been replaced');
  expect(run('replaced', deleteAndList('shop'))).toBe('passed');
  const manifest = `${MANIFESTS}/kube-controller-manager.yaml`;
  const outage = `ssh cp-1 mv ${manifest} /root/; sleep 5; ssh worker-1 poweroff; sleep 1`;
  const oneLine = `ssh cp-1 mv /root/kube-*.yaml ${manifest}; sleep 400; kubectl get pods`;
  expect(run('noticed', outage, oneLine)).toBe('passed');
});

test('etcd: a misspelled key is neither read nor deleted', async () => {
  const { run } = await open('etcd');
  const etcdctl = (verb: string, name: string): string =>
    `ssh cp-1 etcdctl ${verb} /registry/configmaps/default/${name}`;
  expect(run('find', 'kubectl create cm shop', etcdctl('get', 'shpo'))).toContain('read its key');
  expect(run('delete-key', etcdctl('del', 'shpo'), 'kubectl get cm')).toContain('still finds it');
  expect(run('delete-key', etcdctl('del', 'shop'), 'kubectl get cm')).toBe('passed');
});

test('apiserver: a name that is taken isn’t an invalid one', async () => {
  const { run } = await open('apiserver');
  const create = (name: string): string => `kubectl create configmap ${name} --from-literal=A_B=c`;
  const read = 'ssh cp-1 etcdctl get /registry/configmaps --prefix --keys-only';
  expect(run('checked', create('menu'), create('menu'), read)).toContain('failed validation');
  expect(run('checked', create('Menu'))).toBe('passed');
});

test('balancer-pair: powering off the standby is no failover', async () => {
  const { run } = await open('balancer-pair');
  expect(run('taken-over', { kind: 'power-off', machine: 'lb-2' }, NODES)).toContain('the standby');
});

test('runtime: the request has to go to the node whose runtime is stopped', async () => {
  const { run } = await open('runtime');
  const stop = 'ssh worker-1 systemctl stop containerd';
  expect(run('no-runtime', stop, 'curl worker-2')).toContain('on that node');
});

test('rollouts: two good updates are no rollback', async () => {
  const { run } = await open('rollouts');
  const update = (tag: string): string =>
    `kubectl set image deploy/shop nginx=nginx:${tag}; sleep 20`;
  expect(run('undo', SHOP, update('1.27'), update('1.28'))).toContain('nothing to undo');
});

test('quorum: the guided steps don’t rig the election of Your turn', async () => {
  const { run } = await open('quorum');
  const etcd = (verb: string, n: number): string => `ssh etcd-${n} systemctl ${verb} etcd; sleep 3`;
  const put = 'etcdctl put course x';
  const lines = [etcd('stop', 2), put, etcd('stop', 1), put, etcd('start', 2)];
  expect(run('your-turn', ...lines)).toContain('last member of an earlier step');
});

test('stacked: powering a node off and on doesn’t count as moving a manifest back', async () => {
  const { run } = await open('stacked');
  const power = (kind: 'power-off' | 'power-on') => ({ kind, machine: 'cp-3' });
  const cycle = [power('power-off'), 'sleep 20', power('power-on'), 'sleep 1', 'sleep 60', NODES];
  expect(run('member-back', ...cycle)).toBe('No member has been stopped yet.');
});

test('scheduler: after a cordon, the advice is to create pods before uncordoning', async () => {
  const { run } = await open('scheduler');
  expect(run('stays', 'kubectl cordon worker-1')).toContain('Create some pods');
  expect(run('stays', SHOP)).toContain('Now run `kubectl uncordon`');
});
