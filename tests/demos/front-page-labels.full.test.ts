// Whatever a reader does on the front page, its sentence agrees with the labels in its drawing.
import { expect, test } from 'vitest';
import { Random, runPreloaded, SECOND } from '../../labs/cluster/kernel/index.ts';
import { frontPage } from '../../labs/demos/front-page.ts';
import type { TrafficView } from '../../labs/demos/view.ts';
import { openDemo } from '../../labs/host/demo/figure.ts';
import type { DemoRun } from '../../labs/host/demo/index.ts';
import { takeFrame } from '../../labs/host/demo/take-frame.ts';
import type { FigurePod } from '../../labs/host/protocol/figure.ts';
import { drawTraffic } from '../../src/diagram/traffic/index.ts';
import { freshSeed, sampled } from '../sampling.ts';

/** A control to use, seconds to wait, or what the sentence has to say now. */
type Step = number | RegExp | string;

const WIDE = 620;
const controls = frontPage.controls.map(({ id }) => id);

const isServing = ({ isReady, isRunning, status }: FigurePod): boolean =>
  isReady && isRunning && status !== 'Terminating';

function look(run: DemoRun) {
  const figure = { id: frontPage.id, goal: frontPage.goal, panels: [{ demo: frontPage }] };
  const frame = takeFrame(figure, [run]).panels[0]!;
  const view = frontPage.draws as TrafficView;
  const { boxes } = drawTraffic({ view, frame, controls, width: WIDE });
  const wordsOf = (id: string): string[] =>
    boxes.find((box) => box.id === id)!.texts.map(({ text }) => text);
  const hosts = (role: string) => frame.hosts.filter((host) => host.role === role);
  return {
    text: frame.text,
    nodes: hosts('control-plane').map(({ name }) => wordsOf(`${name}/state`)[0]!),
    voters: hosts('control-plane').filter(({ name }) =>
      /^(working|not ready,.*quorum)/.test(wordsOf(`${name}/state`).join()),
    ).length,
    workers: hosts('worker').map(({ isOn, name }) => ({
      role: wordsOf(name)[1],
      isRunning: isOn && frame.pods!.some((pod) => pod.node === name && isServing(pod)),
    })),
    pods: boxes
      .filter(({ kind }) => kind === 'pod')
      .map(({ label, texts }) => ({ label, state: texts[1]?.text ?? 'running' })),
  };
}

function findDisagreements({
  nodes,
  pods,
  text,
  voters,
  workers,
}: ReturnType<typeof look>): string[] {
  const count = (state: string): number => pods.filter((pod) => pod.state === state).length;
  const isAllWell = /Everything/.test(text) && !/still starting/.test(text);
  const checks = {
    'a worker’s role': workers.every(
      (worker) => (worker.role === 'runs your app') === worker.isRunning,
    ),
    'a pod’s spoken label': pods.every(({ label, state }) => label.endsWith(`: ${state}`)),
    'a node': !isAllWell || nodes.every((state) => /working|powered off/.test(state)),
    'a working node': !/Everything/.test(text) || nodes.includes('working'),
    'the quorum': !/`kubectl` works|Everything/.test(text) || voters >= 2,
    'a recovery':
      !/starting again/.test(text) || nodes.filter((state) => state === 'powered off').length < 2,
    'the stuck pod': !/is stuck/.test(text) || count('stuck') > 0,
    'the starting pod': !/A pod is starting/.test(text) || count('starting') === 1,
  };
  return Object.entries(checks).flatMap(([what, agrees]) =>
    agrees ? [] : `${what} in ${JSON.stringify({ nodes, pods, workers })}, with “${text}”`,
  );
}

async function play(steps: readonly Step[]): Promise<void> {
  const run = await openDemo(frontPage.id);
  const faults = new Set<string>();
  /** Each node's labels since a switch last moved. */
  let histories: string[][] = [];
  const check = (): void => {
    const shown = look(run);
    for (const fault of findDisagreements(shown)) faults.add(fault);
    for (const [at, state] of shown.nodes.entries()) {
      const history = (histories[at] ??= []);
      if (history.at(-1) !== state) history.push(state);
      if (history.join().endsWith('working,not ready,working')) faults.add(`cp-${at + 1} flickers`);
    }
  };
  for (const step of steps) {
    if (step instanceof RegExp) expect(look(run).text).toMatch(step);
    if (typeof step === 'string') {
      runPreloaded(run.use(step));
      histories = [];
    }
    const endUs = run.session.nowUs + (typeof step === 'number' ? step * SECOND : 0);
    for (check(); run.session.nowUs < endUs; check()) runPreloaded(run.tick());
  }
  expect([...faults], steps.join(' ')).toEqual([]);
}

test('after deletions, dead workers and a short loss of power', async () => {
  await play(
    [
      ['worker-1/pod-1', 'worker-2/pod-1', /until a new pod is ready/, 3, /Each deleted pod/],
      ['cp-3', 8, 'cp-3', 10, 'worker-2', 1, 'worker-2', 4],
      ['worker-1', 1, 'worker-1/pod-1', 1, /is stuck/],
      ['worker-2', 'worker-2/pod-1', /deleting a pod doesn’t help/],
      ['cp-1', 'cp-2', 'worker-1/pod-2', /request to delete the pod failed/],
    ].flat(),
  );
});

test('a delete that timed out is reported when it goes through', async () => {
  await play(
    [
      ['cp-3', 8, 'cp-1', 6, 'worker-1/pod-1', /got no answer.*may still go through/],
      [1, 'cp-3', 5, /went through after all/, 35, /Everything works/],
    ].flat(),
  );
});

test('a shop whose replacement pod went to the dead worker didn’t only run there', async () => {
  await play(['cp-2', 8, 'worker-2', 8, 'worker-1/pod-1', /pods are assigned only to worker-2/]);
});

test('one node alone doesn’t start the control plane', async () => {
  await play(['cp-1', 'cp-2', 'cp-3', 2, 'cp-1', 1, /can’t change anything/, 8]);
});

test('not everything works while no node is ready', async () => {
  await play([
    'cp-1',
    'cp-2',
    'cp-3',
    'cp-1',
    'cp-2',
    'cp-3',
    2.5,
    /almost back/,
    2,
    /works again/,
  ]);
});

const WAITS_S = [0, 0, 1, 3, 6, 9, 15, 60];
const MOVES = 8;
const firstSeed = freshSeed('front page labels') % 100_000;
const seeds = Array.from({ length: 40 }, (_, at) => firstSeed + at);

test.each(sampled(seeds, { ci: 1, deep: 10 }))('after random moves, seed %i', async (seed) => {
  const random = new Random(`front page labels ${seed}`);
  await play(
    Array.from({ length: MOVES }, () => [random.pick(controls), random.pick(WAITS_S)]).flat(),
  );
});
