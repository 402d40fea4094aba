// Each change on offer causes its damage, which the same experiment doesn't with the original rule.
// Where CI leaves one out, rules-essay.full.test.ts finds the same damage in its recording.
import { expect, test } from 'vitest';
import { runPreloaded } from '../../../labs/cluster/kernel/index.ts';
import { findFigure } from '../../../labs/demos/index.ts';
import type { TrafficView } from '../../../labs/demos/view.ts';
import { openDemo } from '../../../labs/host/demo/figure.ts';
import type { DemoRun } from '../../../labs/host/demo/index.ts';
import { takeFrame } from '../../../labs/host/demo/take-frame.ts';
import { EDIT_RULE, type FigureFrame } from '../../../labs/host/protocol/figure.ts';
import { select } from '../../../labs/observers/account/facts.ts';
import type { TrialEvent } from '../../../labs/observers/trial-shape.ts';
import { withReturn } from '../../../labs/rules/catalogue.ts';
import { readRuleFiles } from '../../../labs/rules/files.ts';
import { drawTraffic } from '../../../src/diagram/traffic/index.ts';
import { DemoPage } from '../demo-page.ts';
import { replay } from '../live-frames.ts';
import { sampled } from '../../sampling.ts';
import { claimsOfPage, open, podsIn, shell, use, watch } from './play.ts';

function play(run: DemoRun, control: string, seconds: number): void {
  use(run, control);
  watch(run, seconds);
}

function count(run: DemoRun, kind: TrialEvent['kind']): number {
  return select(run.state.scene, 'event', { kind }).length;
}

function frameOf(run: DemoRun): FigureFrame {
  return takeFrame(findFigure(run.demo.id), [run]);
}

/** All the words in the picture. */
function readPicture(run: DemoRun): string {
  const view = run.demo.draws as TrafficView;
  const { boxes } = drawTraffic({ view, frame: frameOf(run).panels[0]!, controls: [], width: 326 });
  return boxes.flatMap(({ texts }) => texts.map(({ text }) => text)).join('\n');
}

function edit(run: DemoRun, returns: string): void {
  const original = readRuleFiles()[run.demo.rule!.name];
  runPreloaded(run.use(EDIT_RULE, withReturn(original, returns)));
}

/** The button's first move after an edit. */
function startTrial(run: DemoRun, seconds: number): void {
  for (const control of run.demo.rule!.trial[0]!.uses) use(run, control);
  watch(run, seconds);
}

const resultsOf = (run: DemoRun): string[] =>
  select(run.state.scene, 'write', {}).map(({ result }) => result);

test('ignoring the health checks sends requests to a dead API server', async () => {
  const run = await open('rule-backends');
  play(run, 'off', 16);
  expect(watch(run, 6).api).toBe(0);
  play(run, 'change', 1);
  expect(watch(run, 6).api).toBeCloseTo(1 / 3);

  edit(run, 'false');
  watch(run, 3);
  expect(readPicture(run), 'two servers are healthy').toContain('sends to no server');
});

test('accepting every update loses an edit', async () => {
  const run = await open('rule-stale');
  const readPrice = (): string => shell(run, 'kubectl get cm shop -o jsonpath={.data}').output;
  play(run, 'edit', 6);
  expect(resultsOf(run)).toEqual(['saved', 'failed']);
  expect(readPrice()).toContain('{"color":"red","price":"15"}');

  use(run, 'change');
  play(run, 'edit', 6);
  expect(resultsOf(run)).toEqual(['saved', 'saved']);
  expect(select(run.state.scene, 'write', { isLost: true })).toMatchObject([{ value: '20' }]);
  expect(readPrice()).toContain('{"color":"blue","price":"15"}');
});

test('a quorum of one saves two prices, and a repaired network doesn’t reconcile them', async () => {
  const run = await open('rule-quorum');
  const readPrices = () => run.state.scene.trial!.copies.map(({ fields }) => fields['price']);
  play(run, 'write', 7);
  expect(resultsOf(run)).toEqual(['saved', 'failed']);
  play(run, 'repair', 5);
  expect(readPrices()).toEqual(['11', '11', '11']);

  use(run, 'change');
  play(run, 'write', 7);
  expect(resultsOf(run)).toEqual(['saved', 'saved']);
  expect(select(run.state.scene, 'copy', { role: 'leader' })).toHaveLength(2);
  play(run, 'repair', 20);
  expect(readPrices()).toEqual(['12', '12', '52']);
  expect(select(run.state.scene, 'copy', { role: 'diverged' })).toHaveLength(2);
  expect(select(run.state.scene, 'write', { isLost: true })).toMatchObject([{ value: '12' }]);
  const read = 'ETCDCTL_ENDPOINTS=etcd-3:2379 etcdctl get /shop/price --print-value-only';
  expect(shell(run, read).output).toMatch(/^52\s*$/m);
});

sampled(test)(
  'always taking the Lease makes three leaders, which create too many pods',
  async () => {
    const run = await open('rule-lease');
    const countLeaders = (): number =>
      select(run.state.scene, 'component', { name: 'kube-controller-manager', role: 'leader' })
        .length;
    play(run, 'scale', 5);
    expect([countLeaders(), count(run, 'created')]).toEqual([1, 3]);
    play(run, 'change', 8);
    play(run, 'scale', 5);
    expect(countLeaders()).toBe(3);
    expect(count(run, 'created')).toBeGreaterThan(5);
  },
);

test('the trial of the Lease times a takeover, which follows the edit', async () => {
  claimsOfPage('rules')('try sinceRenewal >= 5. The button then stops the leader');
  const run = await open('rule-lease');
  for (const wait of [5, 15]) {
    edit(run, `sinceRenewal >= ${wait}`);
    startTrial(run, 0);
    expect(frameOf(run).text).toContain('No controller manager leads');
    watch(run, 2);
    expect(readPicture(run)).toContain('no leader for 2 s');
    watch(run, wait + 4);
    const seconds = Number(/took over after (\d+) s/.exec(frameOf(run).text)?.[1]);
    // The last renewal came before the stop, and a standby looks only every few seconds.
    expect(seconds).toBeGreaterThanOrEqual(wait - 2);
    expect(seconds).toBeLessThanOrEqual(wait + 6);
    expect(readPicture(run)).toContain(`taken over after ${seconds} s`);
    play(run, 'start', 3);
    expect(frameOf(run).text).toContain('One controller manager leads');
  }
});

sampled(test)('counting only ready pods creates a surplus', async () => {
  const run = await open('rule-replicas');
  play(run, 'delete', 5);
  expect([count(run, 'created'), count(run, 'deleted')]).toEqual([2, 0]);
  use(run, 'change');
  play(run, 'delete', 8);
  expect(count(run, 'created')).toBeGreaterThan(6);
  expect(count(run, 'deleted')).toBe(count(run, 'created') - 2);
});

sampled(test)('making every pod fit leaves it to the kubelet to reject them', async () => {
  const run = await open('rule-fit');
  const countFailed = (): number =>
    podsIn(run).filter(({ status }) => status === 'OutOfcpu').length;
  play(run, 'more', 3);
  expect(
    podsIn(run)
      .map(({ status }) => status)
      .sort(),
  ).toEqual(['Pending', 'Running', 'Running']);
  play(run, 'change', 3);
  expect(countFailed()).toBeGreaterThan(10);
  expect(count(run, 'rejected')).toBe(countFailed());
});

sampled(test)('restarting without a wait restarts a crashing container every second', async () => {
  const run = await open('rule-restart');
  play(run, 'crash', 20);
  expect([count(run, 'restarted'), podsIn(run)[0]!.restarts]).toEqual([2, 2]);
  use(run, 'change');
  play(run, 'crash', 20);
  expect(count(run, 'restarted')).toBeGreaterThan(15);
  expect(count(run, 'restarted')).toBe(podsIn(run)[0]!.restarts);
});

sampled(test)('including unready pods sends users to one that returns errors', async () => {
  const run = await open('rule-endpoints');
  play(run, 'break', 14);
  expect(watch(run, 10).app).toBe(0);
  play(run, 'change', 1);
  expect(watch(run, 10).app).toBeGreaterThan(0.1);
});

sampled(test)('giving up after 4 seconds marks a healthy node NotReady', async () => {
  const run = await open('rule-lost');
  play(run, 'off', 60);
  expect(select(run.state.scene, 'node', { isReady: false })).toMatchObject([{ name: 'worker-2' }]);
  expect(count(run, 'false-alarm')).toBe(0);
  play(run, 'change', 30);
  const alarms = select(run.state.scene, 'event', { kind: 'false-alarm', host: 'worker-1' });
  expect(alarms.length).toBeGreaterThan(1);
});

test('the trial of a lost node times its detection, which follows the edit', async () => {
  const run = await open('rule-lost');
  edit(run, 'sinceHeartbeat > 20');
  startTrial(run, 10);
  expect(readPicture(run)).toMatch(/no heartbeat for \d+ s/);
  watch(run, 20);
  const { rule, text } = frameOf(run);
  const seconds = Number(/NotReady (\d+) s after it lost power/.exec(text)?.[1]);
  // Its last heartbeat came up to 10 seconds earlier, and the controller looks every 5.
  expect(seconds).toBeGreaterThanOrEqual(10);
  expect(seconds).toBeLessThanOrEqual(30);
  expect(readPicture(run)).toContain(`noticed after ${seconds} s`);
  expect(rule!.call!.text).toMatch(/^worker-2: .* true$/);
});

test('after a refused edit, the sentence doesn’t speak of a new rule', async () => {
  const run = await open('rule-quorum');
  play(run, 'write', 7);
  edit(run, 'members');
  expect(frameOf(run).text).toContain('the new rule');
  edit(run, '1 +');
  expect(frameOf(run).text).toContain('the original rule');
});

test('a reader’s edit shows its call, its problem and its undoing, and replays', async () => {
  const run = await open('rule-quorum');
  const original = readRuleFiles().quorum;
  const save = (source: string): FigureFrame['rule'] => {
    runPreloaded(run.use(EDIT_RULE, source));
    watch(run, 1);
    return frameOf(run).rule;
  };
  const atRest = { name: 'quorum', call: { text: 'quorum(3) → 2', line: 4 } };
  expect(frameOf(run).rule).toEqual(atRest);
  const broken = withReturn(original, '1 +');
  expect(save(broken)).toEqual({
    name: 'quorum',
    source: broken,
    problem: expect.objectContaining({ kind: 'refused', line: 4 }),
  });
  expect(save(original)).toEqual(atRest);
  const source = `\n${withReturn(original, 'members')}`;
  expect(save(source)).toEqual({
    name: 'quorum',
    source,
    call: { text: 'quorum(3) → 3', line: 5 },
  });

  // The second control comes during the first one's pause.
  play(run, 'write', 1);
  play(run, 'repair', 2);
  const log = { uses: run.uses, endUs: run.session.nowUs };
  const other = await openDemo('rule-quorum');
  replay(other, log);
  expect(frameOf(other)).toEqual(frameOf(run));
  expect(other.leadsTo(log)).toBe(true);
  const uses = run.uses.map((used) => (used.source === source ? { ...used, source: '' } : used));
  expect(other.leadsTo({ ...log, uses })).toBe(false);
});

test('the edits that the essay suggests end differently from the originals', async () => {
  claimsOfPage('rules')('a quorum of all three members, or a back-off that stops at 5 seconds');
  const quorum = await open('rule-quorum');
  runPreloaded(quorum.use(EDIT_RULE, withReturn(quorum.ruleText, 'members')));
  play(quorum, 'write', 8);
  expect(resultsOf(quorum)).toEqual(['failed', 'failed']);

  const restart = await open('rule-restart');
  const capped = restart.ruleText.replace(/(return .*)\bmax\b/, '$1 5');
  runPreloaded(restart.use(EDIT_RULE, capped));
  // The original restarts it twice in this time.
  play(restart, 'crash', 20);
  expect(count(restart, 'restarted')).toBeGreaterThan(3);
});

test('after a refused edit, the sentence no longer speaks of the one before it', async () => {
  const run = await open('rule-quorum');
  play(run, 'write', 7);
  edit(run, 'members');
  expect(frameOf(run).text).toContain('count by the new rule');
  edit(run, 'members -');
  expect(frameOf(run).rule!.problem!.kind).toBe('refused');
  expect(frameOf(run).text).toContain('count by the original rule');
});

test('a page’s edit reaches the live cluster', async () => {
  const page = new DemoPage('rule-quorum');
  const source = withReturn(readRuleFiles().quorum, '3');
  await page.send(
    { action: 'follow', log: { uses: [], endUs: 0 } },
    { action: 'use', control: EDIT_RULE, source },
    { action: 'play', rate: 1 },
  );
  await page.pass(1_000);
  expect(page.last.frame.rule).toMatchObject({ source, call: { text: 'quorum(3) → 3' } });
});

test.each([
  { id: 'rule-backends', returns: "server.name === 'cp-1'", control: 'off', says: /kubectl/ },
  { id: 'rule-endpoints', returns: '!pod.isReady', control: 'break', says: /shop is down/ },
  { id: 'rule-endpoints', returns: 'false', control: 'break', says: /traffic to no pod/ },
])(
  '$id reports an outage that a reader’s own edit causes',
  async ({ control, id, returns, says }) => {
    const run = await open(id);
    edit(run, returns);
    play(run, control, 20);
    expect(Object.values(run.status.verdicts)).toEqual(['fails']);
    expect(frameOf(run).text).toMatch(says);
    expect(frameOf(run).text).toMatch(/fails|down/);
  },
);
