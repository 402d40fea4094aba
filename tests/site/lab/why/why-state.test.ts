import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { HealthLevel } from '../../../../labs/host/protocol/history.ts';
import type {
  LabReply,
  Scene,
  LabRequest,
  WhyAnswer,
} from '../../../../labs/host/protocol/protocol.ts';
import type { StepText } from '../../../../labs/lessons/kit/definition/steps.ts';
import { words } from '../../../../labs/lessons/quorum/steps.ts';
import type { EventFact } from '../../../../labs/observers/account/event-shape.ts';
import { stackedTopology } from '../../../../labs/topology/spec.ts';
import { describeCluster } from '../../../../src/lab/narration/model/index.ts';
import { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { findFailedClient } from '../../../../src/lab/session/why-state.ts';
import { chooseTopic } from '../../../../src/lab/narration/why-topic.ts';
import OutdatedNotice from '../../../../src/lab/why/OutdatedNotice.tsx';
import { fakeScene } from '../../diagram/fake-scene.ts';
import { eventAt } from '../narration/timed-event.ts';

const query = { subject: 'etcd-1' };
const summary = 'Because of `noisy`.';
const answer: WhyAnswer = { query, question: '', summary, outcome: 'partial', links: [], next: [] };

/** A ready lab on a fake host, whose second step has these fields. */
function openLab(second: Partial<StepText> = {}) {
  const steps = [words.steps[0]!, { ...words.steps[1]!, id: 'second', ...second }];
  const asked: LabRequest[] = [];
  let reply: (reply: LabReply) => void = () => undefined;
  const session = new LabSession(
    { ...words, steps },
    {
      isPersisted: false,
      host: (onReply) => {
        reply = onReply;
        return { send: (request) => void asked.push(request), close: () => undefined };
      },
    },
  );
  session.open();
  onTestFinished(() => session.close());
  reply({ type: 'boot', state: 'ready' });
  return { session, asked, reply };
}

test('shows only the reply to the open question, until the lab restarts', () => {
  const { session, asked, reply } = openLab();
  session.askWhy(query);
  expect(asked.at(-1)).toEqual({ type: 'why', query });
  reply({ type: 'why', answer: { ...answer, query: { subject: 'etcd-2' } } });
  reply({ type: 'why', answer: { ...answer, query: { ...query, atUs: 1 } } });
  expect(session.why.reply.value).toBeUndefined();
  reply({ type: 'why', answer });
  expect(session.why.reply.value?.answer).toBe(answer);
  session.open();
  expect(session.why.query.value).toBeUndefined();
});

test('typing `why` asks, and leaves the failed command as the button’s subject', () => {
  const { session, asked, reply } = openLab();
  reply({ type: 'command', line: 'etcdctl get a', code: 1 });
  reply({ type: 'command', line: 'why', code: 127, why: { subject: 'command' } });
  expect(asked.at(-1)).toEqual({ type: 'why', query: { subject: 'command' } });
  expect(session.why.failedClient.value).toBe('etcdctl');
});

test('typing `why` during a puzzle asks nothing, and says so', () => {
  const { session, asked, reply } = openLab({ isUnguided: true });
  session.showStep('second');
  reply({ type: 'command', line: 'why', code: 127, why: { subject: 'command' } });
  expect(asked.filter(({ type }) => type === 'why')).toEqual([]);
  expect(session.statusMessage.value).toMatch(/give away/);
});

test.each<Partial<StepText>>([{ isUnguided: true }, { suspects: [] }, { culprit: 'noisy' }])(
  'a step with %j closes the answer, and hides Why? until it has passed',
  (puzzle) => {
    const { session, asked } = openLab(puzzle);
    session.askWhy(query);
    session.showStep('second');
    expect(session.why.query.value).toBeUndefined();
    session.askWhy(query);
    expect(asked.filter(({ type }) => type === 'why')).toHaveLength(1);
    session.steps.value = [{ id: 'second', state: 'passed' }];
    session.showStep('second');
    expect(session.why.isOffered.value).toBe(true);
  },
);

test('a page’s puzzle and an open incident hide Why?', () => {
  const { diagram, why } = openLab().session;
  why.isPuzzleOpen.value = true;
  expect(why.isOffered.value).toBe(false);
  why.isPuzzleOpen.value = diagram.hasInside.value = false;
  expect(why.isOffered.value).toBe(false);
});

test('a covered diagram hides Why?', () => {
  const { isCovered, why } = openLab().session;
  isCovered.value = true;
  expect(why.isOffered.value).toBe(false);
});

test('the button is about the selection, or else a failed command, or else the cluster', () => {
  const { session } = openLab();
  expect(chooseTopic(session).query).toEqual({ subject: 'cluster' });
  session.why.handleCommand('etcdctl get a', 1);
  expect(chooseTopic(session)).toEqual({
    name: 'why etcdctl failed',
    query: { subject: 'command' },
  });
  session.why.selection.value = { name: 'etcd-1', query };
  expect(chooseTopic(session).query).toBe(query);
});

test('the newest of the selection, a failed command and the sentence wins', () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const { session } = openLab();
  const { why } = session;
  const asked = (lead: string, host = 'etcd-2'): string => {
    why.handleSentence(lead);
    const about = { kind: 'power', impact: 'survived', hosts: [host] } as const;
    const sentence = { about, lead, rest: '', tone: 'bad', place: { host } } as const;
    return chooseTopic(session, sentence).query.subject;
  };
  why.selection.value = { name: 'etcd-1', query };
  expect(asked('All is well')).toBe('etcd-1');
  expect(asked('etcd-1 is off', 'etcd-1')).toBe('etcd-1');
  expect(asked('etcd-2 is off')).toBe('cluster');

  why.handleCommand('etcdctl get a', 1);
  expect(asked('Writes fail')).toBe('command');
  vi.advanceTimersByTime(5_000);
  expect(asked('Writes fail')).toBe('command');
  expect(asked('etcd-2 is back')).toBe('cluster');

  why.selection.value = { name: 'etcd-3', query: { subject: 'etcd-3' } };
  expect(asked('etcd-2 is back')).toBe('etcd-3');
  why.selection.value = undefined;
  expect(asked('etcd-2 is back')).toBe('cluster');
});

const namespace = 'default';

test.each<[string, string, EventFact]>([
  [
    'pod/hello',
    'Pod hello was deleted',
    { kind: 'pod', change: 'deleted', count: 1, namespace, name: 'hello' },
  ],
  [
    'Service/shop',
    'Service shop is gone from the API',
    { kind: 'service', change: 'gone', namespace, name: 'shop' },
  ],
  [
    'Deployment/cart',
    'Deployment cart is gone from the API',
    { kind: 'workload', change: 'gone', type: 'Deployment', namespace, name: 'cart' },
  ],
])('beside a sentence about %s, so is the button', (asked, lead, fact) => {
  const { session } = openLab();
  const sentence = describeCluster({
    scene: fakeScene(stackedTopology(1, 2), 'healthy', 0),
    events: [eventAt(1, fact)],
  });
  expect(sentence?.lead).toBe(lead);
  expect(chooseTopic(session, sentence).query).toEqual({ subject: asked, namespace: 'default' });
});

test('an answer doesn’t name a later step’s culprit', () => {
  const { session, reply } = openLab({ culprit: 'noisy' });
  session.askWhy(query);
  reply({ type: 'why', answer: { ...answer, wouldStop: { hosts: [], text: summary } } });
  expect(JSON.stringify(session.why.reply.value)).not.toContain('noisy');
  expect(session.why.reply.value?.answer.summary).toContain('give away');
});

test.each([
  ['kubectl get nodes', 1, 'kubectl'],
  ['k get nodes', 1, 'kubectl'],
  ['ssh cp-1 "etcdctl get a"', 1, 'etcdctl'],
  ['ssh cp-1 id', 255, 'ssh'],
  ['curl worker-1:30080', 130, 'curl'],
  ['kubectl get nodes', 0, undefined],
  ['kubctl get nodes', 127, undefined],
  ['ssh lb kubectl get nodes', 127, undefined],
  ['ssh cp-1 ls /nothing', 2, undefined],
  ['cat kubectl.txt', 1, undefined],
  ['kubectl get pods | grep nothing', 1, undefined],
  ['kubectl get pods -w', 130, undefined],
])('`%s` with exit code %i failed against the cluster in: %s', (line, code, client) => {
  expect(findFailedClient(line, code)).toBe(client);
});

test('a list’s failure belongs to its last client', () => {
  expect(findFailedClient('kubectl delete svc shop; curl worker-1:30080', 7)).toBe('curl');
});

test('a replay’s last command sets the topic, but doesn’t count as run again', () => {
  const { session, reply } = openLab();
  session.onCommand.add(() => expect.unreachable());
  reply({ type: 'last-command', line: 'etcdctl get a', code: 1 });
  expect(chooseTopic(session).name).toBe('why etcdctl failed');
});

/** A lab whose reader has asked beside “cp-2 is off”, while some API requests failed. */
function askDuringFault(asked: WhyAnswer = answer) {
  const { reply, session } = openLab();
  const show = (lead: string, level: HealthLevel): void =>
    session.why.handlePresent({ lead, tone: 'bad' }, { api: { level } } as Scene['health']);
  const ask = (): void => {
    session.askWhy(asked.query);
    reply({ type: 'why', answer: asked });
  };
  show('cp-2 is off', 'partial');
  ask();
  const notice = (): string => render(h(OutdatedNotice, { session })).replace(/<.*?>/g, '');
  return { ask, notice, show, why: session.why };
}

test.each<[string, HealthLevel]>([
  ['cp-2 is back', 'partial'],
  ['cp-2 is off', 'up'],
])('an open answer says that it’s from earlier after “%s”, with the API %s', (lead, level) => {
  const { ask, notice, show, why } = askDuringFault();
  show('cp-2 is off', 'partial');
  expect(notice()).toBe('');

  show(lead, level);
  expect(notice()).toMatch(/^This answer is from earlier\..* at 00:00, not now\. Ask again$/);
  expect(why.reply.value?.answer).toBe(answer);

  ask();
  expect(notice()).toBe('');
});

test('an answer about a failed command’s moment loses its marks, but needs no second notice', () => {
  const { notice, show, why } = askDuringFault({ ...answer, asOfUs: 1 });
  show('cp-2 is back', 'up');
  expect(why.isOutdated.value).toBe(true);
  expect(notice()).toBe('');
});

test('the present doesn’t outdate an answer about a look back', () => {
  const { show, why } = askDuringFault({ ...answer, query: { ...query, atUs: 1 } });
  show('cp-2 is back', 'up');
  expect(why.isOutdated.value).toBe(false);
});
