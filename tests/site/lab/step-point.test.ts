// How the lab shows a step's point: its tabs, its key view, its marks and its tangents.
import { parse } from 'node-html-parser';
import { afterEach, expect, test, vi } from 'vitest';
import type { Scene, Story } from '../../../labs/host/protocol/protocol.ts';
import type { LessonText, StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { readHtmlSections } from '../../../scripts/build/search/sections.ts';
import { withoutCourseFocus } from '../../../src/lab/essentials/chapter-limits.ts';
import { hasTab } from '../../../src/lab/essentials/held-back.ts';
import { keyMomentOf, showKeyMoment, showKeyView } from '../../../src/lab/session/key-view.ts';
import { LabSession } from '../../../src/lab/session/lab-session.ts';
import {
  dateCommands,
  findLatestOutput,
  findMarks,
  findPastMarks,
} from '../../../src/lab/terminal/find-marks.ts';
import { chooseMarks, frameMarks, isButtonAtTop } from '../../../src/lab/terminal/frame-marks.ts';
import { revealMarks } from '../../../src/lab/terminal/reveal-marks.ts';

const plain: StepText = { id: 'plain', title: '', text: '', hints: [], solution: [], done: '' };
const step: StepText = { ...plain, id: 'key', focus: ['etcd'], keyView: 'etcd' };
const words: LessonText = {
  id: 'stacked',
  title: '',
  summary: '',
  minutes: 1,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [step, plain, { ...plain, id: 'your-turn', isUnguided: true }],
  tabs: ['requests'],
};

afterEach(() => void vi.unstubAllGlobals());

function open(): LabSession {
  const connection = { send: () => undefined, close: () => undefined };
  const session = new LabSession(words, { isPersisted: false, host: () => connection });
  session.phase.value = { name: 'live' };
  session.history.handleReply({
    type: 'history',
    startUs: 0,
    entries: [{ atUs: 0, health: { api: { level: 'down' } }, events: [] }],
  });
  return session;
}

const TABS = ['architecture', 'workloads', 'network', 'inside', 'requests'];

test.each([
  ['stacked', 'plain', ['architecture', 'inside', 'requests']],
  ['stacked', 'your-turn', TABS],
  ['team/ours', 'plain', TABS],
])('the tabs of /%s/ in the step %s', (slug, id, tabs) => {
  const session = open();
  session.showStep(id);
  const page = parse(`<div class="q-stepper" data-slug="${slug}"></div>`);
  vi.stubGlobal('document', Object.assign(page, { documentElement: { dataset: {} } }));
  expect(TABS.filter((tab) => hasTab(session, tab))).toEqual(tabs);
});

test('a team’s page drops the course’s focus, and keeps its own', () => {
  const labs = [words, { ...words, id: 'team/ours' }, { ...words, markdown: { closing: '' } }];
  const kept = labs.map((one) => withoutCourseFocus(one).steps[0]!.focus);
  expect(kept).toEqual([undefined, ['etcd'], ['etcd']]);
});

test('a key view opens unless the reader chose a tab, and ends with its step', () => {
  const session = open();
  const { diagram } = session;
  diagram.isTabChosen = true;
  showKeyView(session, step);
  expect(diagram.tab.value).toBe('architecture');
  for (const { id } of [plain, step]) session.showStep(id);
  showKeyView(session, step);
  expect([diagram.tab.value, diagram.inside.value.view]).toEqual(['inside', 'etcd']);
  expect(session.history.isLookingBack.value).toBe(false);
  session.showStep(plain.id);
  expect(diagram.tab.value).toBe('architecture');
});

test.each([
  ['a point that’s over', { atUs: 5, isShownNow: false }, 5],
  ['a point that still shows', { atUs: 5, isShownNow: true }, 5],
  ['nothing if the point was never true', { isShownNow: false }, undefined],
])('a step offers %s', (_, keyMoment, atUs) => {
  const session = open();
  session.steps.value = [{ id: plain.id, state: 'passed', keyMoment }];
  expect(keyMomentOf(session, plain)?.atUs).toBe(atUs);
});

test('an Inside view goes back to its point only when asked', () => {
  const session = open();
  const { diagram, history } = session;
  const keyMoment = { atUs: 3, isShownNow: false };
  session.steps.value = [{ id: step.id, state: 'passed', keyMoment, tasksDoneUs: [4] }];
  const scene = { atUs: 5 } as Scene;
  history.handleReply({ type: 'kept-inside', step: step.id, view: 'etcd', doneUs: 4, scene });
  session.showStep(step.id);
  showKeyView(session, step);
  expect([diagram.tab.value, history.pastInside.value]).toEqual(['inside', undefined]);
  showKeyMoment(session, step, keyMomentOf(session, step)!);
  expect([diagram.tab.value, history.pastInside.value?.scene.atUs]).toEqual(['inside', 5]);
});

test('an Inside view is kept as it was at the key moment', () => {
  const session = open();
  const { history } = session;
  const story: Story = { view: 'etcd', subjects: [], frames: [] };
  const scene = { atUs: 5 } as Scene;
  history.handleReply({ type: 'kept-inside', step: 'key', view: 'etcd', doneUs: 5, scene, story });
  session.story.value = { ...story };
  session.lookBack(5, history.keptInside.value['key']);
  session.showView('etcd');
  expect(history.pastInside.value?.story).toBe(story);
  expect(history.shownScene.value).toBe(scene);
  session.diagram.open('kubelet');
  expect(history.isLookingBack.value).toBe(false);
});

// `$` stands for the prompt, and `>` starts a wrapped row.
const toRows = (screen: string) =>
  screen.split('|').map((row) => ({
    text: row.replace('$', 'root@cp-1:~#').replace(/^>/, ''),
    isWrapped: row.startsWith('>'),
  }));

test.each([
  ['whole words', 'Ready', '$ grep Ready|NotReady Ready Ready2|$', ['1:9 Ready']],
  ['punctuation', '(0/1)', '$ get|a(0/1)b|$', ['1:1 (0/1)']],
  ['a wider column', 'a  b', '$ get|a   b|$', ['1:0 a   b']],
  ['a wrapped line', 'timed out', '$ get|it timed |>out|$', ['1:3 timed ', '2:0 out']],
  ['the latest output', 'OK', '$ get|OK|$ get -v|OK|$ sleep 1|$', ['3:0 OK']],
  ['output without a newline', 'ok', '$ get|ok$ echo ok', ['1:0 ok']],
  ['the task’s own earlier command', 'OK', '$ get|OK|$ ls|a|$', ['1:0 OK']],
  ['after BusyBox’s prompt', 'OK', '/ # get|OK|/ # get -v|OK|/tmp #', ['3:0 OK']],
  ['no other earlier command', 'OK', '$ put|OK|$ ls|a|$', []],
])('marks: %s', (_, mark, screen, expected) => {
  const found = findMarks(toRows(screen), { command: 'get', marks: [mark] });
  expect(found.map(({ column, row, text }) => `${row}:${column} ${text}`)).toEqual(expected);
});

test.each([
  ['output that was cleared', 15, []],
  ['a command that was repeated later', 25, [1]],
  ['not the next task’s command', 30, [1]],
  ['the last command', 45, [5]],
])('marks after a reload: %s', (_, doneUs, expected) => {
  const rows = toRows('$ get|OK|$ put|OK|$ get|OK|$');
  const inputs = ['get', 'get', 'put', 'get', 'get'].map((line, at) => ({
    atUs: (at + 1) * 10,
    input: { type: 'type' as const, terminal: at < 4 ? 'cp-1' : 'cp-2', text: `${line}\r` },
    results: [{ machine: 'cp-1', line, code: 0 }],
  }));
  const tasks = [{ command: 'get', marks: ['OK'] }, { command: 'put' }];
  const found = findPastMarks(rows, dateCommands(rows, inputs, 'cp-1'), tasks, doneUs);
  expect(found.map(({ row }) => row)).toEqual(expected);
});

test.each([
  [['lease  cp-3_c6d9  86s'], ['HOLDER', 'cp-3']],
  [['one    cp-1_3c94  86s', 'two    cp-2_c46b  86s'], ['HOLDER']],
])('a marked heading above %j marks %j', (table, expected) => {
  const lines = ['root@cp-1:~# get', 'NAME   HOLDER     AGE', ...table, 'root@cp-1:~# '];
  const rows = lines.map((text) => ({ text, isWrapped: false }));
  expect(findMarks(rows, { marks: ['HOLDER'] }).map(({ text }) => text)).toEqual(expected);
});

test.each([
  ['the latest output’s', '$ get|OK|$ put|OK|$', [3]],
  ['none if another command has printed since', '$ get|OK|$ put|timed out|$', []],
  ['those before a silent command', '$ get|OK|$ sleep 5|$', [1]],
])('the marks to scroll to are %s', (_, screen, expected) => {
  const rows = toRows(screen);
  const marks = rows.flatMap(({ text }, row) =>
    text === 'OK' ? [[{ row, column: 0, text }]] : [],
  );
  // The key task comes last, and here it's the earliest.
  const chosen = chooseMarks(marks.toReversed(), findLatestOutput(rows));
  expect(chosen.map(({ row }) => row)).toEqual(expected);
});

// Rows 50 to 59 are in view, and a command is on row 20.
test.each([
  ['nowhere if the same text is in view', '30:0:a 55:0:a 56:99:a', [50, 0]],
  ['up to a mark', '30:0:a', [29, 0]],
  ['up to a command that’s near', '23:0:a', [20, 0]],
  ['to where the most marks are', '30:0:a 39:0:b 55:0:b', [30, 0]],
  ['sideways', '55:100:true', [50, 28]],
  ['not sideways if it’s wide and shows a mark', '55:40:a 55:100:b', [50, 0]],
  ['no further than the first mark that’s cut off', '55:90:a 55:200:b', [50, 90]],
])('the terminal scrolls %s', (_, places, [row, column]) => {
  const marks = places
    .split(' ')
    .map((place) => place.split(':'))
    .map(([y, x, text]) => ({ row: Number(y), column: Number(x), text: text! }));
  const viewport = { rows: 10, columns: 80, endRow: 50, isCommand: (at: number) => at === 20 };
  expect(frameMarks(marks, viewport)).toEqual({ row, column });
});

test.each([
  [[59], 70, true],
  [[59], 10, false],
  [[55], 70, false],
  [[50, 59], 70, false],
  [[51, 59], 70, true],
])('with marks on rows %j at column %i, the button moves up: %s', (rows, column, isAtTop) => {
  const marks = rows.map((row) => ({ row, column, text: 'waiting' }));
  expect(isButtonAtTop(marks, { row: 50, column: 0 }, { rows: 10, columns: 80 })).toBe(isAtTop);
});

test.each<[string, (session: LabSession) => void]>([
  ['types', (session) => session.onType.forEach((listener) => listener('workstation', 'k'))],
  ['leaves the step', (session) => session.showStep(plain.id)],
])('a passed step keeps its diagram whole until the reader %s', (_, act) => {
  const session = open();
  const { mode, outputHeight } = session.terminalSize;
  session.showStep(step.id);
  outputHeight.value = 500;
  revealMarks(session, step, Promise.resolve());
  expect(mode.value).toBeUndefined();
  outputHeight.value = 600;
  expect(mode.value).toBeUndefined();
  act(session);
  outputHeight.value = 600;
  expect(mode.value).toBe('grown');
});

test('a terminal that the reader maximized stays so when the step passes', () => {
  const session = open();
  session.showStep(step.id);
  session.terminalSize.toggle();
  revealMarks(session, step, Promise.resolve());
  expect(session.terminalSize.mode.value).toBe('maximized');
});

test('search links into a tangent, except in Your turn', () => {
  const fold = '<details class="q-tangent"><summary>Why?</summary><div id="b">So.</div></details>';
  const html = `<h2 id="a">A</h2>${fold}<p>More.</p><h2 id="c">Your turn</h2>${fold}`;
  const page = parse(`<main>${html}</main>`).querySelector('main')!;
  const found = readHtmlSections(page).map(({ anchor, text }) => `${anchor} ${text}`);
  expect(found).toEqual(['b So.', 'a More.']);
});
