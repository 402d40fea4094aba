/* Schedulers that a reader might write, and what the checks say about each. */
import { expect, test } from 'vitest';
import { drawView } from '../../../src/diagram/index.ts';
import { sceneAfter } from '../../../src/figures/scenes/scenes.ts';
import { followText } from '../../../tests/lessons/chapter-reader.ts';
import { readCatchUp } from '../../../tests/lessons/chapter-text.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt } from '../../../tests/lessons/your-turn.ts';
import { SIZES } from '../../../tests/site/diagram/sizes.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { exerciseFiles } from './exercise.ts';
import { lesson } from './lesson.ts';
import { START_JOB } from './your-turn.ts';

type Edit = readonly [from: string, to: string];

/** Command lines that save a solution, with some edits, as `scheduler.ts` and start it. */
function start(solution: string, ...edits: Edit[]): string[] {
  let source = exerciseFiles[`solutions/${solution}.ts`]!;
  for (const [from, to] of edits) {
    if (!source.includes(from)) throw new Error(`${solution} doesn't contain: ${from}`);
    source = source.replace(from, to);
  }
  return [`pkill node; cat > scheduler.ts <<'END'\n${source}END`, 'node scheduler.ts & sleep 1'];
}

test('each step explains typical mistakes, and passes once they are fixed', async () => {
  const session = await openSession({ lesson, passed: ['by-hand'] });
  const run = (step: string, ...lines: string[]) => attempt(session, step, lines) ?? 'passed';
  const recreate = (app: string) => `kubectl delete pods -l app=${app} --wait=false; sleep 3`;

  expect(run('bind', 'kubectl apply -f scheduler-tests/bind.yaml')).toContain('has no node');
  const steals: Edit = ['pod.spec.schedulerName !== NAME', 'false'];
  expect(run('bind', ...start('scheduler-bind', steals))).toContain('`other-scheduler`');
  expect(run('bind', ...start('scheduler-bind'))).toContain('from before your last edit');
  expect(run('bind', recreate('theirs'))).toBe('passed');

  expect(run('filter', 'kubectl apply -f scheduler-tests/filter.yaml')).toContain(
    'to the node `worker-1`',
  );
  const faults = 'kubectl cordon worker-1; ssh worker-2 systemctl stop kubelet; sleep 60';
  expect(run('filter', faults)).toMatch(/`cp-1`, which has the taint.*before the nodes changed/);
  const filterBy = (condition: string) => {
    const edit: Edit = ['isReady && !spec.unschedulable && !isTainted', condition];
    return run('filter', ...start('scheduler-filter', edit), recreate('careful'));
  };
  const isWorker = "!spec.taints?.some((taint) => taint.key.includes('control-plane'))";
  expect(filterBy(`isReady && ${isWorker}`)).toContain('`worker-1`, which is cordoned');
  expect(filterBy(`!spec.unschedulable && ${isWorker}`)).toContain('which is `NotReady`');
  expect(filterBy('!isTainted')).toBe('passed');

  expect(run('score', 'kubectl uncordon worker-1')).toContain('kubelet on `worker-2` is stopped');
  const restore = 'ssh worker-2 systemctl start kubelet; sleep 20';
  const firstNode = run('score', restore, 'kubectl apply -f scheduler-tests/score.yaml');
  expect(firstNode).toContain('`worker-1` has 10 pods and `worker-2` has 1');
  const scoreWith = (...edits: Edit[]) =>
    run('score', ...start('scheduler-score', ...edits), recreate('spread'));
  const onlyRunning: Edit = ['(p) => !p.meta', "(p) => p.status.phase === 'Running' && !p.meta"];
  expect(scoreWith(onlyRunning)).toContain('Count the pods you’ve just bound');
  expect(run('score', 'kubectl delete pod web-2')).toContain('before you changed the other pods');
  const onWorker = '{"spec":{"template":{"spec":{"nodeName":"worker-3"}}}}';
  run('score', `kubectl -n kube-system patch deployment coredns -p '${onWorker}'; sleep 20`);
  expect(scoreWith(), 'counting CoreDNS is fine').toBe('passed');

  const { files } = session.cluster.machine('workstation');
  const own = files.read('/root/scheduler.ts');
  playStep(session, 'your-turn');
  expect(session.isDone('your-turn')).toBe(true);
  expect(files.read('/root/scheduler.ts'), 'Solve keeps the reader’s file').toBe(own);
  // A solution that kept running would compete with the reader's scheduler.
  run('your-turn', 'pgrep -a node > running.txt');
  expect(files.read('/root/running.txt')).toBe('');
});

const RUN_JOB = `${START_JOB}; sleep 20`;
const RESTART = 'pkill node; node scheduler.ts &';

test('your turn: catching up restores the workers, and working code is never blamed', async () => {
  const session = await openSession({ lesson });
  const run = (...lines: string[]) => attempt(session, 'your-turn', lines);
  run('kubectl cordon worker-1; ssh worker-2 systemctl stop kubelet; sleep 40');
  run(readCatchUp('write-scheduler'));
  expect(run(START_JOB)).toContain('OutOfcpu');

  run('cp solutions/scheduler.ts .');
  expect(followText(session, [{ run: { command: `${START_JOB}; sleep 1` } }], 0)).toEqual([]);
  const messages = new Set<string | undefined>();
  for (let second = 0; second < 60 && !session.isDone('your-turn'); second++) {
    messages.add(session.checkSteps().at(-1)!.why);
    session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
  }
  expect(session.isDone('your-turn')).toBe(true);
  expect(messages).toContain('0 of 12 pods have completed. Your scheduler has bound 6 so far.');
  expect([...messages].join(' ')).not.toMatch(/has no node|another try/);
});

testAttempts(lesson, [
  {
    what: 'polling instead of watching',
    lines: [
      ...start('scheduler', [
        'await kube.watch(',
        'for (;;) await scheduleWaitingPods(), await new Promise((r) => setTimeout(r, 1000));\n(',
      ]),
      RUN_JOB,
    ],
  },
  {
    what: 'not counting its own bindings',
    lines: [
      'kubectl apply -f scheduler-tests/batch.yaml; sleep 2',
      ...start('scheduler', ['pod.spec.nodeName = node.metadata.name;', '']),
    ],
    refusal: 'OutOfcpu',
    needsCleanup: true,
  },
  {
    what: 'never retrying',
    lines: [...start('scheduler', ['!isGone && ', '']), RUN_JOB],
    refusal: '6 of 12 pods have completed. Pods that didn’t fit at first need another try',
  },
  {
    what: 'restarting the scheduler instead of retrying',
    lines: [
      ...start('scheduler', ['!isGone && ', '']),
      RUN_JOB,
      ...start('scheduler', ['!isGone && ', '']),
      'sleep 20',
    ],
    refusal: 'a save restarted your scheduler partway',
  },
  {
    what: 'restarting it by hand instead of retrying',
    lines: [...start('scheduler', ['!isGone && ', '']), RUN_JOB, 'sleep 10', RESTART, 'sleep 10'],
    refusal: 'you restarted your scheduler partway',
  },
  {
    what: 'handing the Job to kube-scheduler',
    lines: ['grep -v schedulerName scheduler-tests/batch.yaml | kubectl apply -f -; sleep 20'],
    refusal: 'must ask for `my-scheduler`',
  },
]);

testKeyMoment(lesson, {
  step: 'filter',
  cause: /worker-1: Ready, cordoned/,
  effect: /careful.*3 desired, 3 ready/,
});

test('kube-scheduler doesn’t count a pod that waits for another scheduler', async () => {
  const scene = await sceneAfter('write-scheduler', 'filter');
  const textOf = (view: 'architecture' | 'workloads'): string =>
    drawView(view, scene, SIZES['1920×1080'], [])
      .boxes.flatMap(({ texts }) => texts.map(({ text }) => text))
      .join(' ');
  expect(textOf('workloads')).toMatch(/theirs\S* Pending/);
  expect(textOf('architecture')).toContain('scheduler assigns pods to nodes');
  expect(textOf('architecture')).not.toContain('Pending');
});

test('the figure fits a laptop’s screen, and doesn’t draw the reader’s program', async () => {
  const scene = await sceneAfter('write-scheduler', 'filter');
  const { boxes, height } = drawView('workloads', scene, SIZES['1366×768']);
  expect.soft(height).toBeLessThanOrEqual(SIZES['1366×768'].height);
  expect(boxes.filter(({ target }) => target?.type === 'program')).toEqual([]);
});
