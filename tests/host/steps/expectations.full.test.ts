// One notation: the same actions and expectations in a team's step, a demo and an incident.
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { runPreloaded, SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { Demo } from '../../../labs/demos/demo.ts';
import { DemoRun } from '../../../labs/host/demo/index.ts';
import { parts } from '../../../labs/host/parts.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { playTask } from '../../../labs/host/player/play-task.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import { findProblem } from '../../../labs/incidents/validate.ts';
import { findFault } from '../../../labs/lessons/kit/definition/check-lesson.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import * as course from '../../../labs/lessons/kit/teams/for-teams.ts';
import { toLesson } from '../../../labs/lessons/kit/teams/team.ts';
import type { Fact } from '../../../labs/observers/account/facts.ts';
import { incident as template } from '../../../scripts/generate/new/incident.ts';
import { Attempt, codeFor } from '../../incidents/attempt.ts';
import { explainFailedFix } from '../../incidents/prove.ts';
import { readChapter } from '../../lessons/chapter-text.ts';
import { explainUnpassedStep } from '../../lessons/selected-lessons.ts';
import { tryVariants } from '../../lessons/tasks/try-variants.ts';

const CORDON: readonly course.Action[] = [
  { path: '/srv/cordon.sh', text: 'kubectl cordon worker-1\n' },
  'sh /srv/cordon.sh',
];
const MARK = { machine: 'worker-1', command: 'touch /srv/checked' };
const isUncordoned: course.Expectation = {
  asserts: [course.none('node', { isCordoned: true })],
  otherwise: 'A node is cordoned.',
};
const isMarked: course.Expectation = {
  run: { machine: 'worker-1', command: 'test -f /srv/checked' },
  otherwise: 'The node wasn’t checked.',
};

function taskOf(
  id: string,
  check: course.Task['check'],
  ...solution: course.Action[]
): course.Task {
  return { id, text: `Do ${id}.`, hint: 'Think.', check, solution };
}

function asserting(...asserts: Fact[]): course.Task {
  return taskOf('a', { asserts, otherwise: 'No.' });
}

function labOf(...tasks: course.Task[]): Lesson {
  return labWith({ id: 'repair', title: 'Repair', done: 'it works.', tasks });
}

function labWith(step: course.Step): Lesson {
  const lab = course.declareLab({
    title: 'Cordon',
    summary: 'A node is cordoned.',
    minutes: 1,
    profile: 'kubernetes',
    firstTerminal: 'workstation',
    steps: [step],
  });
  const topology = course.withSetup(course.stackedTopology(1, 1), ...CORDON);
  return toLesson('team/cordon', { ...lab, seed: 'cordon', topology, clusterGeneration: 9 });
}

describe('in a step', () => {
  const lesson = labOf(
    taskOf('uncordon', isUncordoned, 'kubectl uncordon worker-1', 'sleep 2'),
    taskOf('mark', isMarked, MARK),
  );

  test('each expectation explains itself until it’s met, also in a replay', async () => {
    const session = await openSession({ lesson });
    const why = (): string | undefined => session.checkSteps()[0]!.why;
    expect(why()).toBe(isUncordoned.otherwise);
    runPreloaded(playTask(session, ['kubectl uncordon worker-1', 'sleep 10']));
    expect(why()).toBe(isMarked.otherwise);
    runPreloaded(playTask(session, [MARK, 'sleep 1']));
    expect(session.checkSteps()[0]!.state).toBe('passed');

    const again = await openSession({ lesson, seed: session.seed });
    playRecord(again, session.recording(0));
    expect(again.isDone('repair')).toBe(true);
  });

  test('the manual’s first example passes, although its task undoes its start', async () => {
    const source = /```ts\n(.*?)```/s.exec(readFileSync('docs/steps.md', 'utf8'))![1]!;
    const step = runInNewContext(`(${source})`, { ...course }) as course.Step;
    const session = await openSession({ lesson: labWith(step) });
    playStep(session, step.id);
    expect(session.isDone(step.id)).toBe(true);
    expect((await tryVariants(labWith(step))).problems).toEqual([]);
  });

  test('the manual’s example of each kind makes a check', () => {
    const table = /^### Kinds of check$(.*?)^### /ms.exec(
      readFileSync('docs/steps.md', 'utf8'),
    )![1]!;
    const calls = [...table.matchAll(/\| `(\w+\(.*\))` /g)].map(([, call]) => call!);
    expect(calls).toHaveLength(9);
    for (const call of calls) {
      const check = runInNewContext(call, { ...course }) as object;
      expect('judge' in check || 'judgeRun' in check, call).toBe(true);
    }
  });

  test('its author is told which facts are false, and what was found', async () => {
    const task = asserting(
      course.some('node', { name: 'worker-1', isReady: false }),
      course.hasQuorum(true),
      course.none('node', { isCordoned: true }),
      course.exactly(1, 'claim', {}),
      course.requests('api', 'fails', 'unsettled'),
      course.hasQuorum(false),
    );
    const session = await openSession({ lesson: labOf(task) });
    expect(explainUnpassedStep(session, 'repair').split('\n')).toEqual([
      "The step 'repair' is still open after its solution.",
      "Open task 'a': Do a.",
      'The reader sees: No.',
      "False: some('node', { name: 'worker-1', isReady: false })",
      "Found: 0 matching, among { name: 'worker-1', isReady: true }",
      "False: none('node', { isCordoned: true })",
      "Found: 1 matching: { name: 'worker-1', isCordoned: true }",
      "False: exactly(1, 'claim', {})",
      'Found: no claim at all',
      "False: requests('api', 'fails', 'unsettled')",
      "Found: requests('api', 'works')",
      'False: hasQuorum(false)',
      'Found: etcd has { members: 1, available: 1, needed: 1 }',
    ]);
  });

  test('its author is told how a command failed', async () => {
    const session = await openSession({
      lesson: labOf(taskOf('a', { run: 'cat /srv/gone', otherwise: 'No.' })),
    });
    session.runTo(session.nowUs + 2 * SECOND);
    expect(explainUnpassedStep(session, 'repair')).toContain(
      'Ran: cat /srv/gone\nFound: exit code 1, cat: /srv/gone: No such file',
    );
  });

  test('a misspelled view, or host in a start, is named', () => {
    const step = { id: 'a', title: 'A', done: 'b.', tasks: [taskOf('c', isMarked)] };
    expect(() => labWith({ ...step, view: 'workload' as never })).toThrow('`view` must be one of');
    expect(findFault(labWith({ ...step, starts: [course.off('worker1')] }))).toContain(
      "In the `starts` of the step 'a', there's no host 'worker1'.",
    );
    const starts = [course.stopped('worker-1', 'kublet')];
    expect(findFault(labWith({ ...step, starts }))).toContain("there's no unit 'kublet'");
  });

  test('a lab can name a unit that it adds, a container’s program, and all that is drawn', () => {
    const task = taskOf(
      'a',
      isMarked,
      { machine: 'cp-1', path: '/etc/systemd/system/backup.service', text: '[Service]' },
      { kind: 'start', machine: 'cp-1', unit: 'backup' },
      { kind: 'kill', machine: 'worker-1', unit: 'nginx', signal: 'SIGKILL' },
    );
    const highlight = ['lb', 'etcd', 'cp-1/etcd', 'Website/default/hello', 'operator.ts'];
    expect(findFault(labOf({ ...task, highlight }))).toBe('');
  });

  test('Solve passes it without repeating an action', async () => {
    const session = await openSession({ lesson });
    playStep(session, 'repair');
    expect(session.isDone('repair')).toBe(true);
    expect(session.commands.filter(({ line }) => line === MARK.command)).toHaveLength(1);
  });

  test('a command that passed before the previous task was done doesn’t count', async () => {
    const isHere = { run: 'test -f /srv/cordon.sh', otherwise: 'It’s gone.' };
    const removed = course.goal(({ file }) => file!('workstation', '/srv/cordon.sh') && 'Not yet.');
    const session = await openSession({
      lesson: labOf(taskOf('rm', removed), taskOf('back', isHere)),
    });
    session.runTo(session.nowUs + 2 * SECOND);
    runPreloaded(playTask(session, ['rm /srv/cordon.sh', 'sleep 10']));
    expect(session.checkSteps()[0]).toMatchObject({ tasksDone: 1, why: 'It’s gone.' });
  });

  test.each([
    [
      taskOf('a', { run: 'true' } as never),
      "In the check of the task 'a', `otherwise` must be text.",
    ],
    [taskOf('a', { assert: [], otherwise: 'No.' } as never), 'give either `run` or `asserts`'],
    [taskOf('a', { asserts: [], otherwise: 'No.' }), '`asserts` must be a list of facts'],
    [
      taskOf('a', isMarked, { machine: 'cp-7', command: 'ls' }),
      "In the solution of the step 'repair', there's no host",
    ],
    [
      taskOf('a', isMarked, { kind: 'stop', machine: 'cp-1', unit: 'apiserver' }),
      "there's no unit 'apiserver' (did you mean `kube-apiserver`?). The units and static pods are",
    ],
    [
      taskOf('a', isMarked, { kind: 'kill', machine: 'cp-1', unit: 'etdc', signal: 'SIGKILL' }),
      'did you mean `etcd`?',
    ],
    [{ ...taskOf('a', isMarked), highlight: ['deployment/shop'] }, "can't have 'deployment/shop'"],
    [{ ...taskOf('a', isMarked), highlight: ['cp-2/etcd'] }, 'Use a host (workstation, lb, cp-1,'],
    [taskOf('a', { ...isMarked, machine: 'cp-1' } as never), 'a host goes with its command'],
    [taskOf('a', course.some('node', {}) as never), 'a fact has to be in a list'],
    [asserting(course.none('nodes' as never, {} as never)), "there's no subject 'nodes'"],
    [asserting(course.none('node', { ready: false } as never)), "'node' has no `ready`"],
    [asserting(course.none('pod', { node: ['cp-1', 'wroker-1'] })), "there's no host 'wroker-1'"],
    [asserting(course.some('node', { isReady: 'True' } as never)), 'must be true or false'],
    [asserting(course.none('component', { name: 'kube-schedular' as never })), 'one of: etcd, '],
    [asserting(course.none('component', { status: 'stoped' as never })), "can't be 'stoped'"],
    [asserting(course.none('host', { role: 'master' as never })), 'workstation, control-plane'],
    [taskOf('a', course.component('kubelet', 'stopped', 'wroker-1')), "no host 'wroker-1'"],
    [taskOf('a', course.component('kublet', 'stopped', 'worker-1')), 'did you mean `kubelet`?'],
    [taskOf('a', course.power('off', 'cp-2')), "no host 'cp-2'"],
    [asserting(course.requests('api', 'fail' as never)), 'at least one of: works'],
  ])('a mistake is named: %#', (task, message) => {
    expect(findFault(labOf(task))).toContain(message);
  });

  test('a misspelled field of `facts` is refused, since any look would then count', () => {
    expect(() => Reflect.get(course.facts, 'taint')).toThrow('did you mean `taints`?');
    expect(course.look('nodes/cp-1', course.facts.taints).target).toMatchObject({ kind: 'look' });
  });

  test('a misspelled prop of a page’s <Run> is refused, since nothing would test its text', () => {
    const page = '<Run command="ls" print="shop" />\n';
    expect(() => readChapter('a.mdx', page)).toThrow(/a\.mdx: <Run> has no prop `print`.* prints,/);
  });

  test('a lab without Kubernetes refuses a subject that it would never find', () => {
    const inEtcdLab = (fact: Fact): string => {
      const lab = labOf(asserting(fact));
      const words = { ...lab.words, profile: 'etcd' as const };
      return findFault({ ...lab, words, topology: course.etcdTopology(3) });
    };
    expect(inEtcdLab(course.none('component', { isOn: false }))).toContain(
      "no subject 'component'",
    );
    expect(inEtcdLab(course.none('host', { isOn: false }))).toBe('');
  });

  test.each([
    [taskOf('a', (() => undefined) as never), 'Wrap it in goal(…)'],
    [taskOf('a', isMarked, 5 as never), "In the task 'a' of 'repair', 5 isn't an action"],
    [{ ...taskOf('a', isMarked), waitSecs: 5 }, "`waitSecs` isn't a known field"],
    [{ ...taskOf('a', isMarked), comand: 'ls' }, '(did you mean `command`?). The fields are id,'],
    [{ ...taskOf('a', isMarked), hint: '' }, '`hint` is missing'],
  ])('a malformed task is refused: %#', (task, message) => {
    expect(() => labOf(task)).toThrow(message);
  });
});

describe('in a demo', () => {
  const demo: Demo = {
    id: 'cordon',
    goal: 'Cordon a node',
    cluster: 'stacked-1-2',
    setup: [MARK],
    controls: [{ id: 'cordon', label: 'Cordon worker-1', press: [...CORDON, 'sleep 2'] }],
    experiment: [],
    draws: { type: 'nodes', components: ['kubelet'], traffic: [] },
    phases: [
      { asserts: [course.some('node', { isCordoned: true })], text: 'A node is cordoned.' },
      { asserts: [], text: 'All is well.' },
    ],
  };

  test('a button plays the same actions, and the facts choose the sentence', async () => {
    const run = await DemoRun.open(demo, parts);
    expect(run.status.text).toBe('All is well.');
    runPreloaded(run.use('cordon'));
    expect(run.status.text).toBe('A node is cordoned.');
  });

  test.each([
    [{ setup: [{ kind: 'poweroff', machine: 'cp-1' }] }, "there's no fault 'poweroff'"],
    [{ setup: [{ kind: 'stop', machine: 'cp-1', unit: 'etdc' }] }, "there's no unit 'etdc'"],
    [{ phases: [{ run: 'true', text: 'A.' }] }, "a phase can't have `run`"],
    [{ setup: ['kubectl aply'] }, '`kubectl aply` exited with code 1'],
    [{ phases: [{ asserts: [course.some('node', { ready: true } as never)] }] }, 'no `ready`'],
    [{ phases: [{ asserts: [course.none('host', { name: 'wroker-1' })] }] }, "no host 'wroker-1'"],
  ])('a mistake is named: %#', async (change, message) => {
    await expect(DemoRun.open({ ...demo, ...(change as object) }, parts)).rejects.toThrow(message);
  });
});

describe('in an incident', () => {
  const cause = {
    ...template.causes[0]!,
    inject: [CORDON[0]!, { run: CORDON[1]!, note: 'Someone cordons a node.' }, 'sleep 5'],
    fix: ['kubectl uncordon worker-1', MARK],
    wrongFixes: [],
    hosts: ['worker-1'],
    expectations: [{ asserts: [course.some('node', { name: '{host}' })], otherwise: 'It’s gone.' }],
  };
  const expectations = [isUncordoned, isMarked];
  const incident = { ...template, id: 'team/cordon', expectations, causes: [cause] };

  test('the check needs both, and the solution is shown as commands', async () => {
    expect(findProblem(incident)).toBeUndefined();
    const attempt = await Attempt.open(incident, codeFor(incident, 0));
    expect(attempt.check()).toBe(`failed: ${isUncordoned.otherwise}`);
    expect(explainFailedFix(attempt)).toContain(
      "False: none('node', { isCordoned: true })\nFound: 1",
    );
    const [uncordon, mark] = attempt.run.brief.fix;
    attempt.apply([uncordon!]);
    expect(attempt.check()).toBe(`failed: ${isMarked.otherwise}`);
    attempt.apply([mark!]);
    expect(attempt.check()).toMatch(/^passed/);
  });

  test.each([
    [{ inject: [{ run: { kind: 'reboot', machine: 'cp-7' }, note: 'A.' }] }, "no host 'cp-7'"],
    [{ fix: [{ kind: 'power-on', machine: 'cp-1' }] }, 'can’t have a fault'],
    [{ expectations: [{ asserts: 'ready', otherwise: 'No.' }] }, 'a list of facts'],
  ])('a mistake is named: %#', (change, message) => {
    const causes = [{ ...cause, ...(change as object) }];
    expect(findProblem({ ...incident, causes })).toContain(message);
  });
});
