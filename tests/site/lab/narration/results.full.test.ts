// What the sentence and the diagram make of real commands and of a real failover.
import { expect, test } from 'vitest';
import { SECOND } from '../../../../labs/cluster/kernel/index.ts';
import {
  componentsOf,
  findHost,
  findLeader,
} from '../../../../labs/observers/account/components.ts';
import { isFailing } from '../../../../labs/observers/account/verdict.ts';
import { followEvents } from '../../../../labs/observers/history/events/index.ts';
import type { TimedEvent } from '../../../../src/lab/narration/model/sentence.ts';
import { openObservedLab } from '../inspector/observed-lab.ts';
import { say } from './say.ts';

test('a command is reported by its result', async () => {
  const lab = await openObservedLab('playground/stacked-1-2');
  const [compare, events] = [followEvents(), [] as TimedEvent[]];
  const after = (command: string): string => {
    const before = lab.scene();
    lab.run(`${command} || true`);
    lab.wait(5);
    const scene = lab.scene();
    events.push(
      ...compare(before, scene).map((event) => ({ ...event, atUs: scene.atUs - SECOND })),
    );
    return say(scene, { events, sinceUs: 0 })!;
  };
  after('kubectl create configmap settings');
  expect(after('kubectl create deployment web --image=nginx')).toMatch(
    /^Deployment web was created/,
  );
  expect(after('kubectl label deployment web tier=front')).toMatch(/^Deployment web was updated/);
  expect(after('kubectl expose deployment web --port=80')).toMatch(/^Service web was created/);
  const patch = (type: string): string =>
    `kubectl patch service web -p '{"spec":{"type":"${type}"}}'`;
  expect(after(patch('Nonsense'))).not.toContain('updated');
  expect(after(`${patch('NodePort')} --dry-run=server`)).not.toContain('updated');
  expect(after('kubectl delete configmap settings --dry-run=server')).not.toContain('deleted');
  expect(after('kubectl delete configmap missing')).not.toContain('deleted');
  expect(after(patch('NodePort'))).toMatch(/^Service web was updated\. It has \d ready endpoint/);
});

test('a standby’s countdown to the Lease never goes up', async () => {
  const lab = await openObservedLab('playground/stacked-3-2');
  const { session } = lab;
  const names = ['kube-scheduler', 'kube-controller-manager'] as const;
  // Each standby polls at its own times, so some haven't yet read the renewal before this.
  for (const name of names) {
    const { host: machine } = findLeader(lab.scene(), name)!;
    session.input({
      type: 'fault',
      fault: { kind: 'kill', signal: 'SIGSTOP', machine, unit: name },
    });
  }
  const expiries = new Map<string, Set<number>>();
  let unread = 0;
  for (let tick = 0; tick < 60; tick++) {
    for (const { host, isLeaseUnread, leaseExpiryUs, name } of componentsOf(lab.scene())) {
      const key = `${host}/${name}`;
      if (isLeaseUnread) unread++;
      if (leaseExpiryUs) expiries.set(key, (expiries.get(key) ?? new Set()).add(leaseExpiryUs));
    }
    session.runTo(session.nowUs + SECOND / 5);
  }
  expect([...expiries.values()].map(({ size }) => size)).toEqual([1, 1, 1, 1]);
  expect(unread).toBeGreaterThan(0);
});

test('in any order of switches, the sentence claims only what the account says', async () => {
  const lab = await openObservedLab('playground/stacked-3-2');
  lab.run('kubectl create deployment shop --image=nginx --replicas=2');
  lab.run('kubectl create service nodeport shop --tcp=80');
  lab.wait(10);
  const [compare, events] = [followEvents(), [] as TimedEvent[]];
  const told = new Set<string>();
  let scene = lab.scene();
  for (const machine of 'cp-3 cp-1 cp-1 worker-1 worker-2 cp-2 cp-3 worker-1 lb lb'.split(' ')) {
    const kind = findHost(scene, machine)!.isOn ? 'power-off' : 'power-on';
    lab.session.input({ type: 'fault', fault: { kind, machine } });
    for (let tick = 0; tick < 12; tick++) {
      const before = scene;
      lab.session.runTo(lab.session.nowUs + (tick * SECOND) / 2);
      scene = lab.scene();
      events.push(...compare(before, scene).map((event) => ({ ...event, atUs: scene.atUs })));
      const [text, { api, app }] = [say(scene, { events, sinceUs: 0 })!, scene.health!];
      told.add(text);
      if (/API (still works|is back)|cluster is healthy/.test(text)) expect(api!.level).toBe('up');
      if (/still serves|cluster is healthy/.test(text)) expect(app!.level).toBe('up');
      if (isFailing(app)) expect(text).toMatch(/(shop|app) is down|Some \w+ (requests|pods)/);
      if (isFailing(api)) expect(text).toMatch(/^.*API.* (shop|app|Some \w+) /);
    }
  }
  expect(told.size).toBeGreaterThan(10);
});
