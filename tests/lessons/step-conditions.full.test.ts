// The facts that a step asserts give its key moment, at whatever pace the reader works.
import { describe, expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { addKeyMoments } from '../../labs/host/key-moment/index.ts';
import type { Fault, StepResult } from '../../labs/host/protocol/protocol.ts';
import { openObserved } from '../../labs/host/scene.ts';
import type { Session } from '../../labs/host/session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { findLesson, lessons } from '../../labs/lessons/index.ts';
import { solutionOf } from '../../labs/lessons/kit/checklists/steps.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import type { Step } from '../../labs/lessons/kit/tasks/index.ts';
import { holdAll, select } from '../../labs/observers/account/facts.ts';
import { SETTLED } from '../../labs/observers/account/recovery.ts';
import { HistoryLog } from '../../labs/observers/history/index.ts';
import { keyMomentOf } from '../../src/figures/scenes/scenes.ts';
import { say } from '../site/lab/narration/say.ts';
import { sampled } from '../sampling.ts';
import { perform, resultOf } from './essentials-tasks.ts';
import { isSelected } from './selected-lessons.ts';

const SLOW_PAUSE_US = 45 * SECOND;
const RETRY_SECONDS = 10;
const TICK_MAX_SECONDS = 600;

const cases = lessons
  .filter(({ words }) => isSelected(words.id))
  .flatMap((lesson) =>
    (lesson.declared ?? [])
      .filter(({ asserts }) => asserts)
      .map((step) => ({ lab: lesson.words.id, id: step.id, lesson, step })),
  );
type Case = (typeof cases)[number];

/** The steps that end by undoing their point, so that the diagram has to go back to it. */
const UNDONE = [
  'essentials-control-plane/scheduler',
  'essentials-control-plane/controllers',
  'essentials-control-plane/outage',
  'essentials-worker-nodes/kube-proxy',
  'essentials-worker-nodes/eviction',
  'essentials-single-node/single-node',
  'essentials-stacked/api-servers',
  'essentials-stacked/leader-election',
  'essentials-external/external',
  'apiserver/wrong-proof',
  'scheduler/picky',
  'scheduler/fit',
  'scheduler/stays',
  'rollouts/drain',
  'rollouts/adopt',
  'rollouts/held',
  'runtime/no-runtime',
  'lifecycle/diagnose',
  'lifecycle/terminate',
  'names/partition',
  'names/plugin',
  'tunnel/closed',
  'tunnel/without',
  'storage/claim',
  'storage/out-of-service',
  'balancer/frozen',
  'stacked/replace',
  'webhooks/mutate',
  'webhooks/fail-closed',
  'webhooks/fail-open',
  'build-stacked/network',
  'build-stacked/replace',
  'build-external/members',
  'certificates/renew',
  'certificates/restart',
  'write-operator/status',
];

/** The steps that begin with their point already true, so that no event starts it. */
const ALREADY_TRUE = ['build-stacked/network'];

/** The steps that a quick reader passes during a failover, which has to end first. */
const PASSED_EARLY = ['essentials-five-nodes/your-turn'];

/** Steps of each kind. scenes.full.test.ts records every step's moment at Solve's pace. */
const FAST_IN_CI = [
  'essentials-control-plane/scheduler',
  'essentials-worker-nodes/kubelet',
  'essentials-stacked/leader-election',
  'scheduler/fit',
  'stacked/member',
  ...ALREADY_TRUE,
  ...PASSED_EARLY,
];

async function openAt(lesson: Lesson, id: string) {
  // With an empty solution, the solver stops once it has reached the starting state.
  const steps = lesson.words.steps.map((step) => ({ ...step, solution: [] }));
  const { readScene, session } = await openObserved({
    ...lesson,
    words: { ...lesson.words, steps },
  });
  const log = new HistoryLog(session.cluster.kernel, readScene);
  session.beforeFault = () => log.prepareForFault();
  session.afterFault = () => log.noteFault();
  playStep(session, id);
  const readPoint = () =>
    addKeyMoments(session, session.checkSteps({ hasTimes: true }), log).find(
      (result) => result.id === id,
    )!.keyMoment;
  return { log, readPoint, readScene, session };
}

function switchHosts(kind: 'power-on' | 'power-off', ...hosts: string[]): Fault[] {
  return hosts.map((machine) => ({ kind, machine }));
}

/** Leaves out the wait that a solution ends with, and tries again if that was too early. */
function work(session: Session, { id, tasks }: Step, pauseUs: number): void {
  for (const [at, task] of tasks.entries()) {
    const all = solutionOf(task);
    const last = all.at(-1);
    const lines = typeof last === 'string' && /^sleep \d+$/.test(last) ? all.slice(0, -1) : all;
    const isOpen = (): boolean => (resultOf(session, id).tasksDone ?? Infinity) <= at;
    session.runTo(session.nowUs + pauseUs);
    perform(session, lines);
    for (let seconds = 1; isOpen() && seconds < TICK_MAX_SECONDS; seconds++) {
      perform(session, seconds % RETRY_SECONDS === 0 && task.command ? lines : []);
      session.runTo(session.nowUs + SECOND);
    }
  }
}

async function expectKeyMoment({ id, lab, lesson, step }: Case, pauseUs: number): Promise<void> {
  const { log, session } = await openAt(lesson, id);
  const startUs = session.nowUs;
  work(session, step, pauseUs);
  const read = () =>
    addKeyMoments(session, session.checkSteps({ hasTimes: true }), log).find(
      (one) => one.id === id,
    )!;
  const atPass = read();
  expect(atPass.state).toBe('passed');
  if (UNDONE.includes(`${lab}/${id}`)) {
    expect(atPass.keyMoment).toEqual({ atUs: expect.any(Number), isShownNow: false });
  }
  session.runTo(session.nowUs + (PASSED_EARLY.includes(`${lab}/${id}`) ? 30 : 5) * SECOND);
  const { atUs = -1 } = read().keyMoment!;
  expect(atUs).toBeGreaterThan(startUs);
  // The moment is the event itself, and not the command that noticed it.
  const clearest = [...step.asserts!, ...(step.clearestWith ?? [])];
  const facts = holdAll(log.sceneAt(atUs), clearest) ? clearest : step.asserts!;
  const held = [atUs - 1, atUs].map((us) => holdAll(log.sceneAt(us), facts));
  expect(held).toEqual([ALREADY_TRUE.includes(`${lab}/${id}`), true]);
}

describe('a step’s key moment is when its point became true', () => {
  const name = ({ lab }: Case): string => lab;
  const isFastInCi = ({ id, lab }: Case): boolean => FAST_IN_CI.includes(`${lab}/${id}`);
  test.for(sampled(cases, { ci: isFastInCi, deep: 20, name }))('$lab/$id, at a fast pace', (one) =>
    expectKeyMoment(one, 0),
  );

  const ci = ({ id }: Case): boolean => id === 'external' || id === 'eviction';
  test.for(sampled(cases, { ci, name }))('$lab/$id, at a slow pace', (one) =>
    expectKeyMoment(one, SLOW_PAUSE_US),
  );

  test.for(cases)('$lab/$id, in its article', async ({ id, lab, step }) => {
    expect(holdAll((await keyMomentOf(lab, id)).scene, step.asserts!)).toBe(true);
  });
});

test('a request that no node could hold isn’t the stuck rollout', async () => {
  const lesson = findLesson('scheduler')!;
  const { log, session } = await openAt(lesson, 'fit');
  const request = 'kubectl set resources deployment big --requests=cpu=500';
  perform(session, [request, 'sleep 10']);
  const correctedUs = session.nowUs;
  perform(session, [`${request}m`, 'sleep 10', 'kubectl get pods']);
  const results = addKeyMoments(session, session.checkSteps({ hasTimes: true }), log);
  expect(results.find(({ id }) => id === 'fit')!.keyMoment!.atUs).toBeGreaterThan(correctedUs);
});

test('a reader who is ahead of the failover gets the moment when it was over', async () => {
  const lesson = findLesson('essentials-external')!;
  const { log, session } = await openAt(lesson, 'external');
  // The load balancer's next connection goes to cp-3, so the request succeeds at once.
  const faults = ['cp-1', 'cp-2'].map((machine) => ({ kind: 'power-off' as const, machine }));
  perform(session, [...faults, 'kubectl scale deployment shop --replicas=3', 'sleep 30']);
  const [{ keyMoment, tasksDoneUs }] = addKeyMoments(
    session,
    session.checkSteps({ hasTimes: true }),
    log,
  ) as [StepResult];
  const levels = [tasksDoneUs![1]!, keyMoment!.atUs!].map(
    (us) => log.sceneAt(us).health!.api!.level,
  );
  expect(levels).toEqual(['partial', 'up']);
});

const failovers: [lab: string, id: string, second: string][] = [
  ['essentials-external', 'external', 'cp-2'],
  ['essentials-five-nodes', 'your-turn', 'cp-4'],
];

test.each(sampled(failovers, { ci: 1, name: ([lab]) => lab }))(
  'in %s, a quick reader’s key moment says that the API survived',
  async (lab, id, second) => {
    const lesson = findLesson(lab)!;
    const { log, session } = await openAt(lesson, id);
    const faults = ['cp-1', second].map((machine) => ({ kind: 'power-off' as const, machine }));
    perform(session, [...faults, 'kubectl scale deployment shop --replicas=3']);
    // The write counts, even though the failover isn't over.
    expect(session.checkSteps({ hasTimes: true })[0]!.tasksDoneUs).toHaveLength(2);
    expect.soft(say(log.latest)).toContain(`still sends requests to cp-1 and ${second}.`);
    perform(session, ['sleep 40']);
    const [{ keyMoment }] = addKeyMoments(session, session.checkSteps({ hasTimes: true }), log) as [
      StepResult,
    ];
    const scene = log.sceneAt(keyMoment!.atUs!);
    expect(say(scene)).toMatch(/^The API still works without/);
    expect(scene.cluster!.workloads.find(({ name }) => name === 'shop')!.ready).toBe(3);
  },
);

describe('a reader who loses etcd straight after two control-plane nodes', () => {
  async function rush(pause: readonly string[]) {
    const lab = await openAt(findLesson('essentials-external')!, 'external');
    perform(lab.session, [
      ...switchHosts('power-off', 'cp-1', 'cp-2'),
      'kubectl scale deployment shop --replicas=3',
      ...pause,
      ...switchHosts('power-off', 'etcd-3', 'etcd-2'),
      'kubectl scale deployment shop --replicas=4',
    ]);
    expect(resultOf(lab.session, 'external').state).toBe('passed');
    return lab;
  }

  test('has a key moment if the API worked, although the new pod never came', async () => {
    const { log, readPoint } = await rush(['sleep 10']);
    expect(readPoint()).toEqual({ atUs: expect.any(Number), isShownNow: false });
    expect(log.sceneAt(readPoint()!.atUs!).health!.api!.level).toBe('up');
    expect(select(log.latest, 'pod', { app: 'shop' })).toHaveLength(2);
  });

  test('gets the moment of their own write, if the failover never ended', async () => {
    const { log, readPoint } = await rush([]);
    expect(readPoint()).toEqual({ atUs: expect.any(Number), isShownNow: false });
    const scene = log.sceneAt(readPoint()!.atUs!);
    expect(scene.health!.api!.level).toBe('partial');
    expect(scene.cluster!.apiRequest).toMatchObject({ status: 200 });
    expect(select(scene, 'host', { role: 'etcd', isOn: false })).toEqual([]);
  });
});

const recoveries: [lab: string, host: string][] = [
  ['stacked', 'cp-2'],
  ['external', 'etcd-1'],
];

test.each(sampled(recoveries, { ci: 1, name: ([lab]) => lab }))(
  'the key moment of the recovery in /%s/ has no failing API server',
  async (lab, host) => {
    const { log, readPoint, session } = await openAt(findLesson(lab)!, 'back');
    perform(session, ['sleep 90', ...switchHosts('power-on', host)]);
    // The cluster was healthy before the step's outage too.
    expect(readPoint()).toEqual({ isShownNow: false });
    perform(session, ['until kubectl get nodes; do sleep 1; done']);
    // One API server is enough for the point, and the others come later.
    expect(readPoint()).toEqual({ atUs: expect.any(Number), isShownNow: true });
    perform(session, ['sleep 200']);
    const scene = log.sceneAt(readPoint()!.atUs!);
    const servers = select(scene, 'component', { name: 'kube-apiserver', isOn: true });
    expect(servers.length).toBeGreaterThan(1);
    expect(servers.filter(({ isWorking }) => !isWorking)).toEqual([]);
  },
);

describe('Your turn starts from a settled cluster', () => {
  function setUp(session: Session, onInput?: () => void): void {
    session.beforeInput = onInput;
    session.setUp('your-turn');
    for (let seconds = 0; session.isSolving && seconds < TICK_MAX_SECONDS; seconds++) {
      session.runTo(session.nowUs + SECOND);
    }
    session.beforeInput = undefined;
    expect(session.isSolving).toBe(false);
  }

  test('after the API server has restarted, only the stopped scheduler shows', async () => {
    const lesson = findLesson('essentials-control-plane')!;
    const { readScene, session } = await openAt(lesson, 'your-turn');
    expect(holdAll(readScene(), SETTLED)).toBe(true);
    const server = { machine: 'cp-1', unit: 'kube-apiserver' };
    perform(session, [{ kind: 'stop', ...server }, 'sleep 60', { kind: 'start', ...server }]);
    perform(session, ['until kubectl get pods; do sleep 1; done']);
    expect(holdAll(readScene(), SETTLED)).toBe(false);

    setUp(session);
    expect(holdAll(readScene(), SETTLED)).toBe(true);
    const stop: Fault = { kind: 'stop', machine: 'cp-1', unit: 'kube-scheduler' };
    perform(session, [stop, 'sleep 3', 'kubectl scale deployment shop --replicas=4']);
    expect(perform(session, ['kubectl get pods']).match(/Pending/g)).toHaveLength(2);
  });

  test('a setup waits for a node to report before it injects its fault', async () => {
    const { readScene, session } = await openAt(findLesson('stacked')!, 'look');
    perform(session, ['ssh worker-1 systemctl stop kubelet; sleep 60']);
    // The kubelet's first report fails, and it tries again ten seconds later.
    const link = { from: 'worker-1', to: 'lb' };
    perform(session, [{ kind: 'cut', ...link }, 'ssh worker-1 systemctl start kubelet; sleep 20']);
    let wasSettled = false;
    setUp(session, () => {
      const scene = readScene();
      if (scene.machines.every(({ isOn }) => isOn)) wasSettled = holdAll(scene, SETTLED);
    });
    expect(select(readScene(), 'host', { isOn: false })).toMatchObject([{ name: 'cp-3' }]);
    expect(wasSettled).toBe(true);
  });
});
