import { beforeEach, expect, it } from 'vitest';
import { words } from '../../../../labs/lessons/wish/steps.ts';
import { waitSecondsOf } from '../../../../labs/host/protocol/step-wait.ts';
import type { CommandTrace } from '../../../../labs/host/protocol/protocol.ts';
import { LabState } from '../../../../src/lab/session/lab-state.ts';
import { StepNavigator } from '../../../../src/lab/session/step-navigator.ts';

const views = ['workloads', 'network', 'architecture'] as const;
const steps = views.map((view, at) => ({
  id: `${at}`,
  title: 'Look',
  text: 'Look at the cluster.',
  hints: [],
  solution: [],
  done: 'you looked.',
  view,
  highlight: [`cp-${at}`],
}));

let lab: LabState;
let navigator: StepNavigator;

const onScreen = (): string => `${lab.shownStep} ${lab.diagram.tab} ${lab.diagram.highlight}`;

function startTrace(isBlocked: boolean): void {
  lab.trace.value = { hops: [{ isBlocked }] } as unknown as CommandTrace;
  lab.diagram.tab.value = 'architecture';
}

function reach(current: number): void {
  lab.steps.value = steps.map(({ id }, at) => ({
    id,
    state: at < current ? 'passed' : at === current ? 'current' : 'later',
  }));
}

beforeEach(() => {
  lab = new LabState({ ...words, steps }, {});
  navigator = new StepNavigator(lab, () => (lab.trace.value = undefined));
  reach(0);
  reach(1);
});

it('keeps a passed step and its view until the next command', () => {
  expect(onScreen()).toBe('0 workloads cp-0');
  navigator.handleCommand('keyboard');
  expect(onScreen()).toBe('1 network cp-1');
});

it('stays on a passed step when a command from that step’s section runs', () => {
  navigator.show('0');
  navigator.handleCommand('button');
  expect(onScreen()).toBe('0 workloads cp-0');
});

it('closes a trace when the reader goes to another step', () => {
  startTrace(true);
  navigator.show('0');
  expect(onScreen()).toBe('0 architecture cp-0');
  navigator.show('1');
  expect([lab.trace.value, onScreen()]).toEqual([undefined, '1 network cp-1']);
});

it('closes a finished trace when a command advances to the next step', () => {
  startTrace(false);
  navigator.handleCommand('keyboard');
  expect([lab.trace.value, onScreen()]).toEqual([undefined, '1 network cp-1']);
});

it('keeps a blocked trace open during a command, which might unblock it', () => {
  startTrace(true);
  navigator.handleCommand('keyboard');
  expect(onScreen()).toBe('1 architecture cp-0');
  navigator.show('1');
  expect(onScreen()).toBe('1 network cp-1');
});

it('keeps a trace that has no hops yet, and still switches the view', () => {
  lab.trace.value = { id: 1, hops: [], isStale: false };
  navigator.show('1');
  expect([lab.trace.value?.id, onScreen()]).toEqual([1, '1 network cp-1']);
});

it('returns to the step’s view when a trace is closed', () => {
  startTrace(true);
  navigator.leaveTrace();
  expect(onScreen()).toBe('0 workloads cp-0');
});

it('moves the card and the text to the first unfinished step after a rewind', () => {
  const followed: unknown[] = [];
  lab.onNavigate.add((id) => followed.push(id));
  lab.run.value++;
  navigator.handleRewind();
  reach(0);
  lab.phase.value = { name: 'live' };
  reach(1);
  expect([followed.at(-1), onScreen()]).toEqual(['1', '1 network cp-1']);
  reach(2);
  expect([followed.at(-1), onScreen()]).toEqual(['1', '1 network cp-1']);
});

it('leaves the Requests tab open', () => {
  lab.diagram.tab.value = 'requests';
  navigator.handleCommand('keyboard');
  expect(onScreen()).toBe('1 requests cp-1');
});

it('offers to skip time only on steps that ask for a wait', () => {
  const solution = ['sleep 5', 'sleep 300; kubectl get nodes'];
  expect(waitSecondsOf({ solution, text: 'List the nodes five minutes later.' })).toBe(300);
  expect(waitSecondsOf({ solution, text: 'Find the pod that waits.' })).toBeUndefined();
});

it('advances from a passed step even if an earlier one is unfinished', () => {
  lab.steps.value = [
    { id: '0', state: 'current' },
    { id: '1', state: 'passed' },
    { id: '2', state: 'later', why: 'Go on.' },
  ];
  navigator.show('1');
  navigator.handleCommand('keyboard');
  expect(lab.shownStep.value).toBe('2');
  navigator.show('0');
  reach(2);
  expect(lab.shownStep.value).toBe('0');
});
