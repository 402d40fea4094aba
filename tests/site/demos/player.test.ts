// When a figure plays its recording and when its live cluster, with a fake page and worker.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { DemoAction, DemoReply, LiveFrame } from '../../../labs/host/protocol/demo.ts';
import { EDIT_RULE, type FigureFrame } from '../../../labs/host/protocol/figure.ts';
import { timeOf } from '../../../src/demos/draw/layouts.ts';
import type { Shown } from '../../../src/demos/play/figure-view.ts';
import { LiveRun, STILLS_MAX } from '../../../src/demos/play/live-run.ts';
import { listStills, Playback } from '../../../src/demos/play/playback.ts';
import { Player } from '../../../src/demos/play/player.ts';
import { demoFigure } from '../../../src/figures/scenes/scenes.ts';
import { prefersReducedMotion } from '../../../src/ui/motion.ts';

const page = vi.hoisted(() => ({
  sent: [] as DemoAction[],
  reply: undefined as unknown as (reply: DemoReply) => void,
  shown: undefined as unknown as Shown,
  launch: vi.fn<() => void>(),
  explainFailure: vi.fn<(message: string, retry: () => void) => void>(),
}));
vi.mock('../../../src/demos/play/demo-worker.ts', () => ({
  explainFailure: page.explainFailure,
  connectDemo: (_: string, onReply: typeof page.reply) => {
    page.reply = onReply;
    return (action: DemoAction) => page.sent.push(action);
  },
}));
vi.mock('../../../src/demos/play/flights.ts', () => ({
  launch: page.launch,
  setDotsRate: () => undefined,
}));
vi.mock('../../../src/demos/play/figure-view.ts', () => ({
  FigureView: class {
    stage = { querySelectorAll: () => [] };
    show = (shown: Shown): void => void (page.shown = shown);
  },
}));

const id = 'front-page';
const recording = await demoFigure(id);
const atRest = listStills(recording.clips[0]!)[0]!;
const [firstSwitch] = recording.experiment[0]!.uses as [string];

beforeEach(() => {
  page.sent = [];
  vi.clearAllMocks();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  prefersReducedMotion.value = false;
});

/** Opens the figure, and scrolls it into view. */
function open(isPaused = () => false, rate = () => 1, figure = recording) {
  let observe: (entries: { isIntersecting: boolean }[]) => void;
  vi.stubGlobal('document', { hidden: false, addEventListener: () => undefined });
  vi.stubGlobal('IntersectionObserver', function (callback: typeof observe) {
    observe = callback;
    return { observe: () => undefined };
  });
  const root = {
    dataset: {} as Record<string, string>,
    querySelectorAll: () => [],
    setAttribute: () => undefined,
    removeAttribute: () => undefined,
    toggleAttribute: () => undefined,
  };
  const options = { Drawing: () => null, isPaused, rate };
  const player = new Player(root as unknown as HTMLElement, figure, options);
  const scroll = (isIntersecting: boolean): void => observe([{ isIntersecting }]);
  scroll(true);
  return { player, root, scroll };
}

/** Sends a frame from the worker, `afterUs` into the live run. */
function sendFrame(handled: number, afterUs = 1, more: Partial<LiveFrame> = {}): FigureFrame {
  const panel = { ...atRest.frame.panels[0]!, atUs: timeOf(atRest.frame) + afterUs };
  const frame = { ...atRest.frame, text: 'live', panels: [panel] };
  const run = recording.clips[1]!.runs[0]!;
  page.reply({ type: 'demo-frame', id, handled, frame, requests: [], run, isIdle: false, ...more });
  return frame;
}

const listActions = (): string[] => page.sent.map(({ action }) => action);

test('the button, and the switch that does the same, need no cluster', () => {
  const { player } = open();
  player.prepare(firstSwitch);
  player.use(firstSwitch);
  expect(page.shown.now.frame.off, 'at once').toContain(firstSwitch);
  expect(page.shown.action).toBe(recording.experiment[1]!.label);
  player.press();
  vi.advanceTimersByTime(recording.clips[2]!.durationMs);
  expect(page.shown.now.frame.isGoalMet).toBe(true);
  expect(page.sent).toEqual([]);
});

test('a figure has no timer while it’s out of view or paused, and then plays on', () => {
  let isPaused = false;
  const { player, scroll } = open(() => isPaused);
  player.press();
  scroll(false);
  const { now } = page.shown;
  expect(vi.getTimerCount()).toBe(0);
  vi.advanceTimersByTime(60_000);
  scroll(true);
  expect([page.shown.now, vi.getTimerCount()]).toEqual([now, 1]);

  isPaused = true;
  player.update();
  expect([page.shown.isStopped, vi.getTimerCount()]).toEqual([true, 0]);
});

test('with reduced motion, the frames change but no dot moves', () => {
  prefersReducedMotion.value = true;
  const { player } = open();
  player.press();
  const { now } = page.shown;
  vi.advanceTimersByTime(20_000);
  expect(page.shown.now).not.toBe(now);
  expect(page.launch).not.toHaveBeenCalled();
  prefersReducedMotion.value = false;
  vi.advanceTimersByTime(5_000);
  expect(page.launch).toHaveBeenCalled();
});

test('another switch hands over at the frame that’s showing, until the button is pressed', () => {
  const { player, root, scroll } = open();
  player.press();
  vi.advanceTimersByTime(2_000);
  const { now } = page.shown;
  player.use('worker-1');
  expect(page.sent).toEqual([
    { action: 'follow', log: { uses: recording.clips[1]!.uses, endUs: timeOf(now.frame) } },
    { action: 'use', control: 'worker-1' },
    { action: 'play', rate: 1 },
  ]);
  expect(page.shown).toMatchObject({ now, isBehind: true });

  const frame = sendFrame(1);
  expect(page.shown).toMatchObject({ now: { frame }, isBehind: false });
  expect([root.dataset['moves'], vi.getTimerCount()]).toEqual(['live', 0]);
  player.use(recording.experiment[1]!.uses[0]!);
  expect(listActions().at(-1), 'the recording no longer applies').toBe('use');
  scroll(false);
  expect(page.sent.at(-1)).toEqual({ action: 'play', rate: 0 });

  player.press();
  expect(page.sent.at(-1)).toEqual({ action: 'follow', log: new Playback(recording).log });
  sendFrame(2);
  expect(page.shown.now, 'a late frame is ignored').toEqual(atRest);
});

test('a cluster that’s started early follows each frame once', () => {
  const { player } = open();
  player.prepare('worker-1');
  player.press();
  vi.advanceTimersByTime(60_000);
  const logs = page.sent.flatMap((sent) => (sent.action === 'follow' ? sent.log.endUs : []));
  const frames = recording.clips.slice(0, 2).flatMap(listStills);
  expect(logs).toEqual(frames.map(({ frame }) => timeOf(frame)));
});

test('a frame is shown only once it reflects every use', () => {
  const { player } = open();
  player.use('worker-1');
  player.use('worker-2');
  const requests = recording.clips[0]!.loop.slice(0, 2);
  page.launch.mockClear();
  sendFrame(1, 1, { requests });
  expect(page.shown).toMatchObject({ now: atRest, isBehind: true });
  const frame = sendFrame(2, 2, { requests });
  expect(page.shown.now.frame).toBe(frame);
  player.update();
  expect(page.launch).toHaveBeenCalledTimes(requests.length);
});

test('an idle cluster offers Play, which wakes it', () => {
  const { player } = open();
  player.use('worker-1');
  sendFrame(1, 1, { isIdle: true });
  expect(player.isStopped).toBe(true);
  page.sent = [];
  player.resume();
  player.update();
  expect([player.isStopped, page.sent]).toEqual([false, [{ action: 'play', rate: 1 }]]);
});

test('a cluster that fails before it’s needed isn’t reported, and is tried again', () => {
  const { player } = open();
  player.prepare('worker-1');
  page.reply({ type: 'demo-failed', id, message: 'offline' });
  player.press();
  expect(page.explainFailure).not.toHaveBeenCalled();
  page.sent = [];
  player.use('worker-1');
  expect(listActions()).toEqual(['follow', 'use', 'play']);
});

test('a cluster that fails when it’s needed is reported, and the recording plays on', () => {
  const { player, root } = open();
  player.press();
  const { now } = page.shown;
  player.use('worker-1');
  page.reply({ type: 'demo-failed', id, message: 'offline' });
  expect(root.dataset).toEqual({ state: 'open', moves: '1' });
  expect(page.shown).toMatchObject({
    now,
    isBehind: false,
    clock: 'The live cluster isn’t available',
  });
  player.press();
  vi.advanceTimersByTime(recording.clips[2]!.durationMs);
  expect(page.shown.now.frame.isGoalMet).toBe(true);

  const [[message, retry]] = page.explainFailure.mock.calls as [[string, () => void]];
  expect(message).toBe('offline');
  page.sent = [];
  retry();
  expect(page.sent).toContainEqual({ action: 'use', control: 'worker-1' });
  expect(sendFrame(1)).toBe(page.shown.now.frame);
});

test('a retry makes every press that the failed cluster had been given', () => {
  const { player } = open();
  const controls = ['worker-1', 'worker-2', 'worker-1'];
  for (const control of controls) player.use(control);
  page.reply({ type: 'demo-failed', id, message: 'offline' });
  expect(page.shown.pending).toEqual([]);
  page.explainFailure.mock.calls[0]![1]();
  expect(page.shown.pending).toEqual(controls);
  sendFrame(controls.length);
  expect(page.shown.pending).toEqual([]);
});

test('slow motion stretches the recording and the live cluster, from the moment it’s chosen', () => {
  let rate = 1;
  const { player } = open(undefined, () => rate);
  player.press();
  vi.advanceTimersByTime(400);
  rate = 0.25;
  player.update();
  vi.advanceTimersByTime(400);
  player.update();
  expect(page.shown).toMatchObject({ progress: { elapsedMs: 500 }, isSlow: true });
  player.use('worker-1');
  expect(page.sent.at(-1)).toEqual({ action: 'play', rate: 0.25 });
});

test('a live run looks back through its own frames, and then through the recording', () => {
  const playback = new Playback(recording);
  playback.press();
  playback.step(1);
  const live = new LiveRun(id, { onFrame: () => undefined, onFailure: () => undefined });
  live.follow(playback.log);
  live.use('worker-1', playback);
  const startUs = playback.log.endUs - timeOf(atRest.frame);
  const frames = Array.from({ length: STILLS_MAX - 1 }, (_, at) => sendFrame(1, startUs + at + 1));
  expect(live.lookBack(timeOf(frames[0]!)).frame).toBe(frames[0]);
  expect(live.lookBack(Infinity)).toBe(live.still);
  expect(live.lookBack(timeOf(atRest.frame))).toEqual(atRest);

  for (const at of [0, 1]) sendFrame(1, startUs + STILLS_MAX + at);
  expect(live.lookBack(timeOf(frames[0]!)).frame, 'the oldest is forgotten').not.toBe(frames[0]);
});

const trial = [
  { uses: [firstSwitch], label: 'Break it' },
  { uses: ['worker-1', 'worker-2'], label: 'Repair it' },
];
const editOf = (source: string): DemoAction => ({ action: 'use', control: EDIT_RULE, source });
const listUses = (): DemoAction[] => page.sent.filter(({ action }) => action === 'use');

function openWithRule(): Player {
  return open(undefined, undefined, { ...recording, rule: { name: 'quorum', trial } }).player;
}

test('an edited rule takes over at rest, and the button goes round its trial', () => {
  const player = openWithRule();
  player.press();
  player.prepareEdit();
  expect(page.sent).toEqual([{ action: 'follow', log: new Playback(recording).log }]);
  player.runEdit('first');
  const labels = [0, 1, 2].map((at) => {
    const { action } = page.shown;
    player.press();
    if (at === 0) player.runEdit('second');
    return action;
  });
  expect(labels).toEqual(['Break it', 'Repair it', 'Break it']);
  const use = (control: string): DemoAction => ({ action: 'use', control });
  expect(listUses()).toEqual([
    editOf('first'),
    use(firstSwitch),
    editOf('second'),
    ...['worker-1', 'worker-2', firstSwitch].map(use),
  ]);
  expect(listActions().filter((action) => action === 'follow')).toHaveLength(1);
});

test('starting again keeps the edit, until it’s dropped', () => {
  const player = openWithRule();
  player.runEdit('mine');
  player.use('worker-2');
  expect(page.shown.action, 'the trial no longer fits').toBe('Start again');
  page.sent = [];
  player.press();
  expect(page.sent).toEqual([
    { action: 'follow', log: new Playback(recording).log },
    editOf('mine'),
  ]);
  expect(page.shown.action).toBe('Break it');

  page.sent = [];
  player.dropEdit();
  expect([listUses(), page.shown.action]).toEqual([[], recording.experiment[0]!.label]);
});

test('a retry after a failed download runs the edit again', () => {
  openWithRule().runEdit('mine');
  page.reply({ type: 'demo-failed', id, message: 'offline' });
  page.sent = [];
  page.explainFailure.mock.calls[0]![1]();
  expect(listUses()).toEqual([editOf('mine')]);
});
