// The sentence agrees with what the step draws, and with what has just happened.
import { expect, test } from 'vitest';
import { keyMomentOf, sceneAfter, sceneAtStart } from '../../../../src/figures/scenes/scenes.ts';
import { eventsBetween } from '../../../../src/lab/narration/model/index.ts';
import type { Moment } from '../../../../src/lab/narration/model/sentence.ts';
import { say } from './say.ts';
import { eventAt } from './timed-event.ts';

const ETCD = ['kube-apiserver', 'etcd', 'haproxy'];

async function sayAt(lab: string, step: string, moment: Partial<Moment> = {}) {
  const { entries, scene } = await keyMomentOf(lab, step);
  const sinceUs = entries[0]!.atUs;
  return say(scene, { sinceUs, events: eventsBetween(entries, sinceUs), ...moment });
}

test.each([
  ['leases', 'holder-off', ETCD, /controller manager/],
  ['certificates', 'san', ['kube-apiserver', 'haproxy'], /etcd has/],
])('%s/%s leaves out a bystander that isn’t drawn', async (lab, step, focus, bystander) => {
  expect(await sayAt(lab, step)).toMatch(bystander);
  expect(await sayAt(lab, step, { focus })).not.toMatch(bystander);
});

test('a cause is named even if it isn’t drawn', async () => {
  expect(await sayAt('certificates', 'restart', { focus: ETCD })).toMatch(/controller manager/);
});

test('a focus has no containerd on the control plane to point to', async () => {
  const scene = await sceneAfter('runtime', 'containers');
  expect(say(scene, { sinceUs: 0 })).toContain('on cp-1');
  expect(say(scene, { sinceUs: 0, focus: ['containerd'] })).toContain('on every node');
});

test('an etcd lab’s opening leaves the leader to be found', async () => {
  const scene = await sceneAtStart('quorum');
  expect(say(scene, { isOpening: true })).toBe(
    'The cluster is healthy. etcd has 3 of 3 members, and needs 2.',
  );
  expect(say(scene)).toMatch(/^The cluster is healthy. etcd has 3 of 3 .* Its leader is etcd-\d.$/);
});

test.each([
  ['quorum', 'back', /^etcd on etcd-2 is running again. Writes work again/],
  ['etcd', 'delete-object', /A delete went through, but creates and updates fail/],
  ['rollouts', 'orphan', /ReplicaSet shop-\w+ and its 4 pods remain/],
  ['build-external', 'init', /with the certificates you supplied/],
  ['write-operator', 'create', /wrote it, to match Website hello/],
  ['write-operator', 'own', /^Website temp was deleted, and its Deployment went with it/],
])('%s/%s is about its latest event', async (lab, step, pattern) => {
  expect(await sayAt(lab, step)).toMatch(pattern);
});

test('restarting CoreDNS doesn’t outrank the join before it', async () => {
  const { entries } = await keyMomentOf('build-stacked', 'third');
  const scene = await sceneAfter('build-stacked', 'third');
  expect(say(scene, { sinceUs: entries[0]!.atUs })).toMatch(/^cp-3 joined.* survives 1 failure/);
});

test('a failover that isn’t drawn doesn’t replace what the cluster survived', async () => {
  const scene = await sceneAfter('stacked', 'machine');
  const components = scene.cluster!.components.map((one) =>
    one.name === 'kube-scheduler' && one.status === 'running'
      ? { ...one, role: 'standby' as const, leaseExpiryUs: scene.atUs + 1 }
      : one,
  );
  const waiting = { ...scene, cluster: { ...scene.cluster!, components } };
  expect(say(waiting)).toContain('A standby scheduler');
  expect(say(waiting, { focus: ETCD })).toContain('without cp-3. etcd has 2 of 3 members');
});

test('nor does it replace the reader’s last change', async () => {
  const scene = await sceneAtStart('external');
  const components = scene.cluster!.components.map((one) =>
    one.name === 'kube-controller-manager'
      ? { ...one, role: 'standby' as const, isLeaseUnread: true as const }
      : one,
  );
  const waiting = { ...scene, cluster: { ...scene.cluster!, components } };
  const events = [eventAt(scene.atUs, { kind: 'power', hosts: ['etcd-2'], isOn: true }, 4)];
  expect(say(waiting, { events })).toMatch(/^No controller manager is active/);
  expect(say(waiting, { events, focus: ETCD })).toMatch(/^etcd-2 is back/);
  expect(say(waiting, { focus: ETCD })).not.toContain('healthy');
});

test('uncordoning a node recalls the budget that held up its drain', async () => {
  const [before, scene] = [
    await sceneAfter('upgrade', 'worker'),
    await sceneAfter('upgrade', 'your-turn'),
  ];
  const events = [eventAt(scene.atUs, { kind: 'cordon', host: 'worker-2', isCordoned: false })];
  expect(say(scene, { events, sinceUs: before.atUs })).toContain('PodDisruptionBudget');
});
