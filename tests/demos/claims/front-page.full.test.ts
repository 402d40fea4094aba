// Plays the front page's figure, and checks that each of its sentences is true when it's shown.
import { expect, test } from 'vitest';
import { frontPage } from '../../../labs/demos/front-page.ts';
import { podsOf } from '../../../labs/demos/shop.ts';
import type { DemoRun } from '../../../labs/host/demo/index.ts';
import { playControls } from '../../../labs/host/demo/figure.ts';
import { sampled } from '../../sampling.ts';
import { expectAboutHalf, expectSameInPlayground, open, podsIn } from './play.ts';
import { shell, use, watch } from './play.ts';

const says = (run: DemoRun, words: RegExp): void => expect(run.status.text).toMatch(words);
const listServing = (run: DemoRun) => podsIn(run).filter((pod) => pod.isReady && pod.isRunning);
const nodesOf = (run: DemoRun) =>
  listServing(run)
    .map(({ node }) => node)
    .sort();
const namesOf = (run: DemoRun): string[] => podsIn(run).map(({ name }) => name);

/** The button must delete the pod in its own place, and no other. */
function expectReplaced(run: DemoRun, node: string, place: number): void {
  const before = namesOf(run);
  const { name } = podsOf(run.state, node)[place - 1]!;
  use(run, `${node}/pod-${place}`);
  expect(run.session.commands.at(-1)).toMatchObject({
    code: 0,
    line: expect.stringContaining(name),
  });
  watch(run, 15);
  says(run, /was replaced/);
  expect(before.filter((one) => !namesOf(run).includes(one))).toEqual([name]);
  expect(listServing(run)).toHaveLength(2);
}

test('the cluster survives losing one control-plane node, and the shop survives two', async () => {
  const run = await open('front-page');
  const [first, second, restore] = run.demo.experiment.map(({ uses }) => uses);
  says(run, /the workers run the shop/);
  expect(nodesOf(run)).toEqual(['worker-1', 'worker-2']);
  expect(watch(run, 5)).toEqual({ api: 0, app: 0 });

  use(run, first![0]!);
  says(run, /Some of your `kubectl` requests fail/);
  const failover = watch(run, 20);
  expect([failover.api! > 0, failover.app]).toEqual([true, 0]);
  says(run, /still works/);
  expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
  expectReplaced(run, 'worker-1', 1);
  expect(run.status.isGoalMet).toBe(false);

  playControls(run, ...second!);
  says(run, /can’t change anything/);
  expect(run.status.isGoalMet).toBe(true);
  expect(run.state.scene.cluster!.etcd).toEqual({
    members: 3,
    available: 1,
    needed: 2,
    hasQuorum: false,
  });
  expect(watch(run, 20)).toEqual({ api: 1, app: 0 });

  const names = namesOf(run);
  use(run, `${podsIn(run)[0]!.node}/pod-1`);
  says(run, /delete got no answer/);
  expect(run.session.commands.at(-1)!.code).toBe(1);
  expect(watch(run, 10).app).toBe(0);

  for (const control of restore!) use(run, control);
  watch(run, 60);
  says(run, /Everything works/);
  expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
  expect(namesOf(run), 'a deletion that no leader received never happens').toEqual(names);
  for (const name of names) expect(shell(run, `kubectl get pod ${name}`).code).toBe(0);
  expectReplaced(run, podsIn(run)[0]!.node!, 1);
});

test('each sentence starts with a whole one, because the page gives that its own line', () => {
  const texts = frontPage.phases.map(({ text }) => text);
  expect(texts.filter((text) => !/^\*\*[^*]+\.\*\* /.test(`${text}`))).toEqual([]);
});

sampled(test)('a pod is replaced from any place that has one', async () => {
  const run = await open('front-page');
  expect(run.status.disabled).toEqual(['worker-1/pod-2', 'worker-2/pod-2']);
  const { length } = run.session.record;
  use(run, 'worker-1/pod-2');
  expect([run.uses, run.session.record.length], 'an empty place').toEqual([[], length]);
  expectReplaced(run, 'worker-1', 1);
  expectReplaced(run, 'worker-2', 1);
  await expectSameInPlayground(run);

  for (const [node, other] of [
    ['worker-1', 'worker-2'],
    ['worker-2', 'worker-1'],
  ] as const) {
    // That fills both places, without the five minutes that a dead worker takes.
    shell(run, `kubectl uncordon ${node}; kubectl cordon ${other}`);
    while (podsOf(run.state, other).length > 0) expectReplaced(run, other, 1);
    expectReplaced(run, node, 2);
  }
});

sampled(test)(
  'a dead worker’s pod is replaced on the other, and losing both stops the shop',
  async () => {
    const run = await open('front-page');
    use(run, 'worker-1');
    says(run, /users see errors/);
    expectAboutHalf(watch(run, 40).app);
    watch(run, 25);
    says(run, /avoids the dead worker/);
    expect(watch(run, 20)).toEqual({ api: 0, app: 0 });
    watch(run, 250);
    expect(nodesOf(run), 'before the five minutes are over').toEqual(['worker-2']);
    watch(run, 40);
    says(run, /other worker runs the whole shop/);
    expect(nodesOf(run)).toEqual(['worker-2', 'worker-2']);
    expectReplaced(run, 'worker-2', 2);

    use(run, 'worker-2');
    says(run, /shop is down/);
    watch(run, 1);
    expect(watch(run, 10)).toEqual({ api: 0, app: 1 });
    playControls(run, 'worker-2', 'worker-1');
    says(run, /Everything works/);
    expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
    expect(nodesOf(run), 'pods don’t move back').toEqual(['worker-2', 'worker-2']);
  },
);

sampled(test)('without a quorum, nothing stops traffic to a dead worker', async () => {
  const run = await open('front-page');
  for (const host of ['cp-1', 'cp-2', 'worker-2']) use(run, host);
  watch(run, 60);
  says(run, /users see errors/);
  expectAboutHalf(watch(run, 60).app);
});
