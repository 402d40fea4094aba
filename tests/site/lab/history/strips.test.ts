import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import type { EventFact } from '../../../../labs/observers/account/event-shape.ts';
import { describeCommand } from '../../../../src/lab/history/command-labels.ts';
import {
  effectOf,
  marksOfRecord,
  promoteCauses,
  stripsOf,
} from '../../../../src/lab/history/marks.ts';
import { placeLabels } from '../../../../src/ui/strips/place-labels.ts';
import { seekByKey, seekByPointer } from '../../../../src/ui/strips/seek.ts';
import { listMoments, type Mark, type Strip } from '../../../../src/ui/strips/strip.ts';
import Strips from '../../../../src/ui/strips/Strips.tsx';
import { scaleTime } from '../../../../src/ui/strips/time-scale.ts';
import { eventAt } from '../narration/timed-event.ts';

const S = 1_000_000;

test('a ten-second blip stays visible beside a five-minute wait and an idle hour', () => {
  const scale = scaleTime({ fromUs: 0, untilUs: 3_910 * S }, [3_600 * S, 3_610 * S]);
  const blip = scale.shareOf(3_610 * S) - scale.shareOf(3_600 * S);
  expect(blip).toBeGreaterThan(0.05);
  expect(1 - scale.shareOf(3_610 * S)).toBeGreaterThan(3 * blip);
  expect(scale.timeAt(scale.shareOf(3_604 * S))).toBe(3_604 * S);
});

test('the list has each change of level in the period, with its length', () => {
  const levels = ['down', 'up', 'partial', 'partial', 'up'] as const;
  const api: Strip = {
    name: 'API',
    changes: levels.map((level, at) => ({ level, atUs: at * 35 * S })),
  };
  expect(listMoments([api], [], { fromUs: 60 * S, untilUs: 200 * S })).toEqual([
    { atUs: 60 * S, text: 'API: up for another 10 s' },
    { atUs: 70 * S, text: 'API: some fail for 1 min 10 s' },
    { atUs: 140 * S, text: 'API: up' },
  ]);
});

test.each([
  ['ArrowLeft', undefined, 30],
  ['ArrowLeft', 20, 10],
  ['ArrowLeft', 10, 10],
  ['ArrowRight', 15, 20],
  ['ArrowRight', 30, undefined],
  ['Home', 30, 10],
  ['End', 10, undefined],
  ['Escape', 10, undefined],
  ['Escape', undefined, null],
  ['Tab', 10, null],
])('%s moves the handle from %s to %s', (key, from, to) => {
  expect(seekByKey(key, [10, 20, 20, 30], from)).toBe(to);
});

test('a span doesn’t repeat the label of the handle that’s in it', () => {
  const changes = (['partial', 'up'] as const).map((level, at) => ({ level, atUs: at * 50 * S }));
  const period = { fromUs: 0, untilUs: 60 * S };
  const isNamedAt = (atUs: number | undefined): boolean =>
    render(h(Strips, { atUs, marks: [], period, strips: [{ name: 'API', changes }] })).includes(
      '<b>some fail</b>',
    );
  expect([10 * S, 55 * S, undefined].map(isNamedAt)).toEqual([false, true, true]);
});

test('a pointer snaps to a near mark, and the right end is the present', () => {
  const scale = scaleTime({ fromUs: 0, untilUs: 100 }, [50]);
  const track = { scale, momentsUs: [50], failures: [] };
  const times = [-9, 30, 47, 98].map((x) => seekByPointer(track, x, 100));
  expect(times).toEqual([0, 30, 50, undefined]);
});

test.each([S / 100, S, 30 * S])('a pointer on a failure of %i µs lands inside it', (lengthUs) => {
  const failure = { fromUs: 200 * S, untilUs: 200 * S + lengthUs };
  const momentsUs = [0, failure.fromUs - 1, failure.fromUs, failure.untilUs];
  const scale = scaleTime({ fromUs: 0, untilUs: 500 * S }, momentsUs);
  // The other strip fails throughout.
  const track = { scale, momentsUs, failures: [{ fromUs: 0, untilUs: 500 * S }, failure] };
  const left = scale.shareOf(failure.fromUs) * 240;
  const right = Math.max(left + 3, scale.shareOf(failure.untilUs) * 240);
  for (const x of [left, (left + right) / 2, right]) {
    expect(seekByPointer(track, x, 240)).toBeGreaterThanOrEqual(failure.fromUs);
    expect(seekByPointer(track, x, 240)).toBeLessThan(failure.untilUs);
  }
  expect(seekByPointer(track, right + 2, 240)).toBeGreaterThanOrEqual(failure.untilUs);
});

const FACTS: Readonly<Record<string, EventFact>> = {
  'quorum lost': { kind: 'quorum', change: 'lost', available: 1, members: 3 },
  'cp-2 marked down': { kind: 'backend', host: 'cp-2', isUp: false, backends: 3, backendsUp: 2 },
  'new etcd leader': { kind: 'leader', host: 'cp-1', name: 'etcd', hasPeers: true },
  'new scheduler leader': { kind: 'leader', host: 'cp-1', name: 'kube-scheduler', hasPeers: true },
  'new controller leader': {
    kind: 'leader',
    host: 'cp-1',
    name: 'kube-controller-manager',
    hasPeers: true,
  },
  'worker-1 NotReady': { kind: 'node', host: 'worker-1', change: 'not-ready' },
};

/** With the facts that the lab's own mark of this label has. */
function markAt(atUs: number, kind: Mark['kind'], label: string): Mark {
  const [name = '', state] = label.split(' ');
  const effect = kind === 'event' && effectOf(FACTS[label]!);
  return {
    atUs,
    kind,
    label,
    text: label,
    ...(effect && { effect }),
    ...((state === 'on' || state === 'off') && { power: { name, isOn: state === 'on' } }),
    ...((state === 'on' || name === 'Start') && { intent: 'repair' }),
  };
}

test('labels never overlap, and a fault shares its label with its effect', () => {
  const mark = (kind: Mark['kind'], label: string, seconds: number): Mark =>
    markAt(seconds * S, kind, label);
  const marks = [
    mark('command', 'kubectl get', 95),
    mark('fault', 'cp-2 off', 100),
    mark('fault', 'cp-3 off', 101),
    mark('event', 'quorum lost', 101),
    mark('command', 'kubectl scale', 150),
    mark('fault', 'cp-2 on', 399),
  ];
  const labels = [...placeLabels(marks, (atUs) => atUs / S, 400).values()];
  expect(labels.map(({ isBefore, text }) => [text, isBefore])).toEqual([
    ['cp-2 on', true],
    ['cp-2, cp-3 off: quorum lost', false],
    ['kubectl get', true],
  ]);
});

test.each([
  ['kubectl scale deployment shop', 'kubectl scale'],
  ['ssh cp-1 systemctl stop kubelet', 'stop kubelet'],
  ['curl worker-1:30080', 'curl'],
  ['for h in a b; do ssh $h iptables -F; done', 'iptables changed'],
  ["ssh cp-1 'mkdir -p off; mv /etc/kubernetes/manifests/*.yaml off/'", 'manifests removed'],
  ['ssh cp-1 sed -i s/a/b/ /etc/kubernetes/manifests/etcd.yaml', 'manifest edited'],
  ['apt-mark unhold kubeadm && apt-get install kubeadm && kubeadm upgrade node', 'kubeadm upgrade'],
  ['kubectl exec tools -- wget -qO- shop', 'wget'],
  ['kubectl -n shop delete pod a', 'kubectl delete'],
  ['kubectl rollout undo deployment shop', 'rollout undo'],
  ['kubectl port-forward service/shop 8080:80', 'kubectl port-forward'],
  ['mkdir off', ''],
  ['sleep 30', ''],
])('`%s` is labeled “%s”', (line, label) => expect(describeCommand(line).label).toBe(label));

test.each([
  ['kubectl -n shop get pods', 'probe'],
  ['ssh cp-1 etcdctl snapshot save backup.db', 'probe'],
  ['ssh cp-1 systemctl start kubelet', 'repair'],
  ['ssh cp-1 mv etcd.yaml /etc/kubernetes/manifests/', 'repair'],
  ['ssh cp-1 systemctl stop kubelet', undefined],
  ['ssh cp-1 etcdctl member remove 1', undefined],
])('the intent of `%s` is %s', (line, intent) => expect(describeCommand(line).intent).toBe(intent));

test('an app’s strip leaves out the outage of an earlier app', () => {
  const entries = ['web', 'shop'].map((name, atUs) => ({
    atUs,
    events: [],
    health: { app: { name, isServed: true, level: 'down' as const } },
  }));
  expect(stripsOf(entries, false)[1]).toEqual({
    name: 'shop',
    changes: [{ atUs: 0 }, { atUs: 1, level: 'down' }],
  });
});

test('an app’s strip keeps what happened while another app had it', () => {
  const shop = { name: 'shop', isServed: true, level: 'up' } as const;
  const blog = { ...shop, name: 'blog' };
  const entries = [
    { app: shop },
    { app: blog, otherApps: [{ name: 'shop', level: 'down' as const }] },
    { app: shop, otherApps: [blog] },
  ].map((health, atUs) => ({ atUs, events: [], health }));
  const { changes, name } = stripsOf(entries, false)[1]!;
  expect([name, ...changes.map(({ level }) => level)]).toEqual(['shop', 'up', 'down', 'up']);
});

test.each([
  ['the present', {}, 'web'],
  ['a time when it ran', { atUs: 15 }, 'shop'],
  ['a step about it', { step: { solution: ['kubectl delete pod/shop'] }, stepStartUs: 15 }, 'shop'],
  ['a later step', { step: { solution: ['kubectl get pod/shop'] }, stepStartUs: 25 }, 'web'],
  ['a step about another app', { step: { solution: ['curl web'] }, stepStartUs: 15 }, 'web'],
])('the app on the strip once the shop is deleted, for %s', (_, interest, expected) => {
  const entries = ['web', 'shop', 'web'].map((name, at) => ({
    atUs: at * 10,
    events: [],
    health: { app: { name, isServed: true, level: 'up' as const } },
  }));
  expect(stripsOf(entries, false, interest)[1]!.name).toBe(expected);
});

test('a restart of an app’s container is marked, though its strip has no gap', () => {
  const events = ['default', 'kube-system'].map((namespace) =>
    eventAt(0, { kind: 'pod', change: 'restarted', count: 1, name: 'a', namespace }, 1),
  );
  const marks = marksOfRecord([], [{ atUs: 0, health: {}, events }], () => true);
  expect(marks.map(({ label }) => label)).toEqual(['container restarted']);
});

test('the command that starts an outage ranks as a fault, and a look at it doesn’t', () => {
  const labels = ['kubectl scale', 'kubectl delete', 'kubectl get'];
  const actions = labels.map((label, atUs): Mark => ({
    atUs,
    kind: 'command',
    text: '',
    ...describeCommand(label),
  }));
  const entries = (['up', 'down'] as const).map((level, at) => ({
    atUs: at * S,
    events: [],
    health: { api: { level } },
  }));
  expect(promoteCauses(actions, entries).map(({ kind }) => kind)).toEqual([
    'command',
    'fault',
    'command',
  ]);
  expect(promoteCauses(actions, entries).at(-1)!.label).toBe('');
});

test('the latest fault keeps its label, and a repair isn’t shown as causing a failure', () => {
  const textsOf = (...marks: [kind: 'fault' | 'event', label: string][]): string[] => {
    const timed = marks.map(([kind, label], atUs) => markAt(atUs, kind, label));
    return [...placeLabels(timed, () => 0, 600).values()].map(({ text }) => text);
  };
  expect(textsOf(['fault', 'Stop etcd'], ['fault', 'cp-1 off'])).toEqual(['cp-1 off']);
  expect(textsOf(['fault', 'Start etcd'], ['event', 'cp-2 marked down'])).toEqual(['Start etcd']);
  for (const late of ['new scheduler leader', 'new controller leader', 'worker-1 NotReady'])
    expect(textsOf(['fault', 'cp-2 off'], ['event', late])).toEqual(['cp-2 off']);
});

test('switching a host to the state that it’s already in has no label', () => {
  const faults = [
    [0, 'power-off', 'cp-1'],
    [0, 'power-off', 'cp-2'],
    [1, 'power-on', 'cp-3'],
    [9, 'power-off', 'cp-2'],
    [20, 'power-on', 'cp-2'],
  ] as const;
  const inputs = faults.map(([at, kind, machine]) => ({
    atUs: at * S,
    input: { type: 'fault', fault: { kind, machine } } as const,
  }));
  const entryOf = (at: number, hosts: string[], isOn: boolean) => ({
    atUs: at * S,
    health: {},
    events: [eventAt(at * S, { kind: 'power', hosts, isOn })],
  });
  const entries = [entryOf(0, ['cp-1', 'cp-2'], false), entryOf(20, ['cp-2'], true)];
  const marks = marksOfRecord(inputs, entries, () => true);
  expect(marks.map(({ label }) => label)).toEqual(['cp-1 off', 'cp-2 off', '', '', 'cp-2 on']);
  const placed = [...placeLabels(marks, (atUs) => (20 * atUs) / S, 600).values()];
  expect(placed.map(({ text }) => text)).toEqual(['cp-2 on', 'cp-1, cp-2 off']);
});

test.each([
  ['etcd-1 off, 1 new etcd leader, 2 etcd-3 off, 2 quorum lost', 'etcd-1, etcd-3 off: quorum lost'],
  ['etcd-1 off, 1 new etcd leader, 3 etcd-3 off, 4 quorum lost', 'etcd-1, etcd-3 off: quorum lost'],
  ['etcd-1 off, 0 quorum lost, 2 etcd-3 off', 'etcd-1, etcd-3 off: quorum lost'],
  ['cp-1 off, 1 new etcd leader, 2 cp-3 off', 'cp-1, cp-3 off'],
  ['cp-1 off, 2 cp-3 off, 4 new etcd leader', 'cp-1, cp-3 off: new etcd leader'],
  ['cp-1 off, 1 Stop etcd, 2 quorum lost', 'Stop etcd: quorum lost'],
])('a merged label has the result of its last fault: %s', (timeline, expected) => {
  const marks = `0 ${timeline}`.split(', ').map((one): Mark => {
    const label = one.slice(2);
    const kind = /off|Stop/.test(label) ? 'fault' : 'event';
    return markAt(Number(one[0]) * S, kind, label);
  });
  const labels = [...placeLabels(marks, (atUs) => atUs / S, 600).values()];
  expect(labels.map(({ text }) => text)).toEqual([expected]);
});
