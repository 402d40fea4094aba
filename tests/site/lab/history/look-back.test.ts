import { expect, test } from 'vitest';
import type {
  LabReply,
  LabRequest,
  RecordedInput,
  StepResult,
} from '../../../../labs/host/protocol/protocol.ts';
import { words } from '../../../../labs/lessons/essentials-control-plane/steps.ts';
import { marksOf } from '../../../../src/lab/history/marks.ts';
import { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { findStepStart } from '../../../../src/lab/session/step-start.ts';
import { chooseTopic } from '../../../../src/lab/narration/why-topic.ts';
import { eventAt } from '../narration/timed-event.ts';

const event = eventAt(0, { kind: 'quorum', change: 'lost', available: 1, members: 3 }, 1);

function open(isBuilt = true): {
  answer: (atUs: number) => void;
  asked: number[];
  session: LabSession;
} {
  const asked: number[] = [];
  const send = (request: LabRequest): void =>
    void (request.type === 'look-back' && asked.push(request.atUs));
  let reply!: (message: LabReply) => void;
  const session = new LabSession(words, {
    isPersisted: false,
    host: (listener) => ((reply = listener), { send, close: () => undefined }),
  });
  session.open();
  reply({ type: 'scene', scene: { atUs: 100, machines: [], links: [] }, traffic: [] });
  reply({
    type: 'history',
    startUs: 5,
    entries: [{ atUs: 5, health: isBuilt ? { api: { level: 'down' } } : {}, events: [event] }],
  });
  session.phase.value = { name: 'live' };
  const answer = (atUs: number): void =>
    reply({ type: 'past', scene: { atUs, machines: [], links: [] } });
  return { answer, asked, session };
}

test('a fast drag asks only for its latest moment, and leaves the live scene alone', () => {
  const { answer, asked, session } = open();
  for (const atUs of [10, 20, 30]) session.lookBack(atUs);
  answer(10);
  answer(30);
  expect(asked).toEqual([10, 30]);
  expect([session.history.shownScene.value?.atUs, session.scene.value?.atUs]).toEqual([30, 100]);
});

test.each<[string, (session: LabSession) => unknown]>([
  ['a skip', (session) => session.skip(10)],
  ['a fault', (session) => session.fault({ kind: 'jump-calendar', days: 1 }, '')],
  ['another step', (session) => session.showStep('etcd')],
  ['a rewind', (session) => session.hold('rewind', true)],
  ['a cover', (session) => (session.isCovered.value = true)],
  ['the inspector', ({ diagram }) => (diagram.selected.value = { type: 'host', host: 'cp-1' })],
  ['the Requests tab', ({ diagram }) => (diagram.tab.value = 'requests')],
  ['Why? about the present', (session) => session.askWhy({ subject: 'cp-1' })],
])('%s ends a look back, even if its scene is on the way', (_, act) => {
  const { answer, session } = open();
  session.lookBack(10);
  expect(session.history.lookBackUs.value).toBe(10);
  act(session);
  answer(10);
  expect(session.history.lookBackUs.value).toBeUndefined();
  expect(session.history.shownScene.value?.atUs).toBe(100);
});

test('Why? is about the moment or its mark, and its answer lasts until the handle moves', () => {
  const { session } = open();
  const { history, why } = session;
  session.lookBack(5);
  session.askWhy(chooseTopic(session).query);
  expect(why.query.value).toEqual({ subject: 'cluster', atUs: 5, event: 'quorum' });
  expect(history.lookBackUs.value).toBe(5);
  session.lookBack(10);
  expect(why.query.value).toBeUndefined();
  session.askWhy(chooseTopic(session).query);
  expect(why.query.value).toEqual({ subject: 'cluster', atUs: 10 });
  history.returnToNow();
  expect(why.query.value).toBeUndefined();
});

test('a cluster that isn’t built yet has a past, but no strips', () => {
  const { asked, session } = open(false);
  session.lookBack(10);
  expect([asked, session.history.hasStrips.value]).toEqual([[10], false]);
});

test('a puzzle hides the turning points, and a cover hides the history', () => {
  const { asked, session } = open();
  expect(marksOf(session).map(({ label }) => label)).toEqual(['quorum lost']);
  session.showStep('your-turn');
  expect([marksOf(session), session.history.hasStrips.value]).toEqual([[], true]);
  session.isCovered.value = true;
  session.lookBack(10);
  expect([asked, session.history.hasStrips.value]).toEqual([[], false]);
});

test('a step starts where an earlier one ended, or after its setup', () => {
  const results: StepResult[] = [
    { id: 'a', state: 'passed', tasksDoneUs: [10, 20] },
    { id: 'done-later', state: 'passed', tasksDoneUs: [50] },
    { id: 'b', state: 'passed', tasksDoneUs: [30] },
    { id: 'c', state: 'current' },
  ];
  expect(results.map(({ id }) => findStepStart(results, id, []))).toEqual([0, 20, 20, 50]);
  const text = "# Ready for the step 'c'\r";
  const setup = {
    atUs: 70,
    input: { type: 'type', terminal: 'workstation', text },
  } as RecordedInput;
  expect(findStepStart(results, 'c', [setup])).toBe(70);
});
