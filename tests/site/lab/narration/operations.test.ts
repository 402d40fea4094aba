import { expect, test } from 'vitest';
import { keyMomentOf, sceneAfter } from '../../../../src/figures/scenes/scenes.ts';
import { TERMS } from '../../../../src/lab/essentials/terms.ts';
import { eventsBetween } from '../../../../src/lab/narration/model/index.ts';
import { say } from './say.ts';
import { eventAt, YEAR } from './timed-event.ts';

async function momentOf(lab: string, step: string) {
  const { entries, scene } = await keyMomentOf(lab, step);
  const sinceUs = entries[0]!.atUs;
  return { scene, sinceUs, events: eventsBetween(entries, sinceUs) };
}

test.each([
  ['backup', 'snapshot', /snapshot was saved/],
  ['backup', 'one-alone', /Only cp-1 was restored/],
  ['backup', 'all', /restored from a snapshot/],
  ['backup', 'forgotten', /rolled etcd back/],
  ['backup', 'noticed', /bumped revision.* stopped web-2/],
  ['balancer', 'frozen', /kubelet calls it directly/],
  ['balancer', 'dark', /healthy, but cut off/],
  ['build-external', 'kubelets', /runs with no API server/],
  ['build-external', 'members', /majority/],
  ['build-external', 'init', /no etcd of its own/],
  ['build-external', 'join', /added no etcd member/],
  ['build-stacked', 'packages', /restarts in a loop/],
  ['build-stacked', 'balancer', /No API server exists yet/],
  ['build-stacked', 'init', /wrote certificates and manifests/],
  ['build-stacked', 'third', /survives 1 failure/],
  ['build-stacked', 'worker', /bootstrap token/],
  ['build-stacked', 'replace', /cp-3.* was removed/],
  ['certificates', 'authorities', /3 separate CAs/],
  ['certificates', 'renew', /only the files on the nodes/],
  ['certificates', 'restart', /still uses its expired certificate/],
  ['etcd', 'find', /under one key/],
  ['etcd', 'secret', /Secret safe straight from etcd/],
  ['etcd', 'make-room', /compacted and defragmented/],
  ['external', 'look', /hosts of their own/],
  ['external', 'one-member', /Every API server uses/],
  ['leases', 'holder', /cp-1 holds the Lease/],
  ['leases', 'two-elections', /Lease stays with cp-1/],
  ['leases', 'cannot-renew', /couldn’t renew/],
  ['leases', 'holder-off', /after 1\d s/],
  ['overload', 'list-cost', /list of pods took/],
  ['overload', 'fix', /load is gone/],
  ['quorum', 'cut', /Only the side with 2 of 3/],
  ['runtime', 'containers', /through the CRI/],
  ['runtime', 'broken', /manifest changed.* new one crashes/],
  ['stacked', 'member-back', /recovered by itself/],
  ['stacked', 'server', /so does the etcd member/],
  ['upgrade', 'plan', /one minor version/],
  ['upgrade', 'apply', /upgraded the control plane on cp-1/],
  ['upgrade', 'control-plane', /add-ons/],
])('%s/%s names the mechanism, unless that spoils a puzzle', async (lab, step, pattern) => {
  const { scene, ...moment } = await momentOf(lab, step);
  expect(say(scene, moment)).toMatch(pattern);
  expect(say(scene, { ...moment, disclosure: 'symptoms' }) ?? '').not.toMatch(pattern);
  expect(say(scene, { ...moment, isSpoiler: (text) => pattern.test(text) }) ?? '').not.toMatch(
    pattern,
  );
});

test('a background service’s first request isn’t taken for the reader’s', async () => {
  const scene = await sceneAfter('upgrade', 'plan');
  const requests = scene.cluster!.requests.filter(({ result }) => result === 'ok').slice(-1);
  const early = { ...scene, cluster: { ...scene.cluster!, requests, operations: [], actions: [] } };
  const machines = scene.machines.map((host) =>
    host.role === 'workstation' ? { ...host, units: [] } : host,
  );
  const moment = { sinceUs: requests[0]!.atUs - 1 };
  expect(say({ ...early, machines }, moment)).toContain('The request to Service shop');
  expect(say(early, moment)).not.toContain('The request');
});

test('an operation gives way to a later change, a fault and the next step', async () => {
  const { scene, sinceUs } = await momentOf('backup', 'snapshot');
  const later = eventAt(scene.atUs + 1, YEAR);
  expect(say(scene, { sinceUs, events: [later] })).not.toContain('snapshot');
  const links = [{ from: 'cp-1', to: 'cp-2', state: 'cut' }] as const;
  expect(say({ ...scene, links }, { sinceUs })).toContain('dropped');
  expect(say(scene, { sinceUs: scene.atUs })).not.toContain('snapshot');
});

test.each([
  ['build-external', 'members', /^A majority of etcd’s members/],
  ['stacked', 'your-turn', /^cp-3 was added to etcd.* 3 of 3/],
  ['leases', 'your-turn', /^The kube-controller-manager manifest changed/],
  ['stacked', 'replace', /member was replaced by cp-4.* 2 of 3/],
  ['external', 'your-turn', /2 members were removed/],
])('%s/%s ends on what the reader did', async (lab, step, pattern) => {
  expect(say(await sceneAfter(lab, step), { sinceUs: 0 })).toMatch(pattern);
});

test('a scheduler that waits for its Lease doesn’t hide the API’s return', async () => {
  const healthy = await sceneAfter('runtime', 'containers');
  const waiting = { role: 'standby', leaseExpiryUs: healthy.atUs } as const;
  const components = healthy.cluster!.components.map((one) =>
    one.name === 'kube-scheduler' ? { ...one, ...waiting } : one,
  );
  const scene = { ...healthy, cluster: { ...healthy.cluster!, components } };
  const events = [
    eventAt(0, { kind: 'component', host: 'cp-1', name: 'kube-scheduler', change: 'exited' }, 0),
    eventAt(1, { kind: 'component', host: 'cp-1', name: 'kube-apiserver', change: 'running' }, 0),
  ];
  expect(say(scene)).toContain('isn’t active yet');
  expect(say(scene, { events })).toMatch(/^The API is back/);
  const cleared = eventAt(0, { kind: 'alarm', isRaised: false }, 0);
  expect(say(scene, { events: [cleared], focus: ['etcd'] })).toMatch(/^etcd accepts writes again/);
});

test('a pod that a restore dropped from etcd wasn’t deleted', async () => {
  const scene = await sceneAfter('backup', 'all');
  const { sinceUs } = await momentOf('backup', 'all');
  const pod = { change: 'deleted', count: 1, name: 'web-2', namespace: 'default' } as const;
  const { atUs } = scene;
  const events = [
    eventAt(atUs, { kind: 'quorum', change: 'regained', available: 3, members: 3 }, 3),
    eventAt(atUs, { kind: 'pod', ...pod }, 1),
  ];
  expect(say(scene, { sinceUs, events })).toMatch(/^etcd was restored from a snapshot/);
  const later = eventAt(atUs - 1, YEAR);
  expect(say(scene, { sinceUs, events: [later, ...events] })).not.toContain('deleted');
});

test('Essentials counts etcd’s members without calling them stacked', async () => {
  const { scene, ...moment } = await momentOf('essentials-stacked', 'quorum');
  const untaught = TERMS.filter(({ taughtAt }) => !taughtAt);
  expect(say(scene, moment)).toMatch(/^etcd is stacked/);
  expect(say(scene, { ...moment, untaught })).toMatch(/^etcd has 3 of 3 members, and needs 2/);
});
