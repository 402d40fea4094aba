// These tests share one lab and run in step order. Each tries faulty operators, then a correct one.
import { beforeAll, expect, test } from 'vitest';
import { readCatchUp } from '../../../tests/lessons/chapter-text.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt } from '../../../tests/lessons/your-turn.ts';
import { openSession } from '../../host/open-session.ts';
import type { Session } from '../../host/session.ts';
import { fillIn } from '../write-scheduler/reader-program.ts';
import { lesson } from './lesson.ts';
import { REWORD, SCALE } from './steps.ts';

let session: Session;

const solutionOf = (id: string) => lesson.words.steps.find((step) => step.id === id)!.solution;

beforeAll(async () => {
  session = await openSession({ lesson });
  attempt(session, 'define', solutionOf('define'));
});

test('solving a step fills in the file, until the reader has edited it', () => {
  // The line is run by hand, because the other tests need these steps unsolved.
  const fill = (file: string) => attempt(session, 'create', [fillIn('operator.ts', file)]);
  const read = (file: string) => session.cluster.machine('workstation').files.read(`/root/${file}`);
  attempt(session, 'create', ['cp operator.ts skeleton.ts']);
  for (const file of ['operator-create.ts', 'operator-own.ts']) {
    fill(file);
    expect(read('operator.ts')).toBe(read(`solutions/${file}`));
  }
  attempt(session, 'create', ['cp skeleton.ts operator.ts']);
  fill('operator.ts');
  expect(read('operator.ts')).toBe(read('skeleton.ts'));
});

const STOP = 'pkill node; sleep 1';

test('the create step rejects the unedited skeleton and a handmade Deployment', () => {
  expect(attempt(session, 'create', ['node operator.ts &'])).toContain('no Deployment `hello`');
  const byHand = 'kubectl create deployment hello --image=nginx';
  expect(attempt(session, 'create', [byHand])).toContain('made with kubectl');
  const lines = ['kubectl delete deployment hello', `${STOP}; node event-operator.ts &`];
  expect(attempt(session, 'create', lines)).toContain('Test the patch');
  expect(attempt(session, 'create', [STOP, REWORD])).toContain('does it patch');
  const restart = 'node solutions/operator-create.ts &';
  expect(attempt(session, 'create', [restart])).toBeUndefined();
});

/** Runs a solution after editing it with a sed script. */
function runEdited(script: string, file = 'solutions/operator.ts'): string {
  return `${STOP}; sed '${script}' ${file} > operator.ts; node operator.ts & sleep 5`;
}

test('a missing or mistyped owner reference is reported', () => {
  expect(attempt(session, 'own', [])).toContain('no owner reference');
  const quoted = runEdited('s/site.metadata.uid!/"site.metadata.uid"/');
  expect(attempt(session, 'own', [quoted, STOP])).toContain('garbage collector deleted');
  const mistyped = runEdited('s/kind: .Website./kind: "website"/');
  expect(attempt(session, 'own', [mistyped])).toContain('must name');
  expect(attempt(session, 'own', solutionOf('own'))).toBeUndefined();
});

const WATCH_DEPLOYMENTS = '/kube.watch(Deployment/d';
const DELETE_PODS = 'kubectl delete pods -l app=hello';
const TIMESTAMP = 's/observedGeneration:/lastUpdateTime: new Date().toISOString(), &/';

test('a missing status, a missing watch and a hot loop each get their own advice', () => {
  const clear = `kubectl patch site hello --subresource=status --type=merge -p '{"status":null}'`;
  expect(attempt(session, 'status', [clear])).toContain('no `status.readyReplicas`');
  const noGeneration = runEdited('s/site.metadata.generation/undefined/');
  expect(attempt(session, 'status', [noGeneration])).toContain('Set `status.observedGeneration`');
  expect(attempt(session, 'status', [runEdited(WATCH_DEPLOYMENTS), SCALE])).toContain(
    'Does a change to the Deployment trigger a reconcile?',
  );
  const restarted = [runEdited(WATCH_DEPLOYMENTS), DELETE_PODS];
  expect(attempt(session, 'status', restarted)).toContain('isn’t watching Deployments');
  expect(attempt(session, 'status', [runEdited(TIMESTAMP)])).toContain('hot loop');
  expect(attempt(session, 'status', [runEdited(''), DELETE_PODS])).toBeUndefined();
});

const DRILL = 'bash drill.sh';

test.each([
  ['no operator', STOP, 'Is the operator running?'],
  [
    'event handlers',
    `${STOP}; node event-operator.ts &`,
    'not your code. Its first failure: A deleted Deployment stayed deleted.',
  ],
  ['no patch', runEdited('s/if (actual) await.*/if (actual) {}/'), 'manual change was not undone'],
  ['no owner', runEdited('s/desired.metadata.ownerReferences/const _/'), 'set an owner reference'],
  ['no status', runEdited('s/await kube.patchStatus/void /'), 'status is missing or stale'],
  ['a hot loop', runEdited(TIMESTAMP), 'never settles'],
])('the drill fails with %s', (_what, start, advice) => {
  expect(attempt(session, 'drill', [start, DRILL, STOP])).toContain(advice);
});

test('an operator started after a failed drill isn’t blamed for that failure', () => {
  expect(attempt(session, 'drill', [runEdited(''), STOP])).toContain('since the last drill');
});

test('the drill passes an operator that polls instead of watching', () => {
  const poll = 'for (;;) { (await kube.list(Website)).forEach(enqueue); await pause(); }';
  const pause = 'const pause = () => new Promise((resolve) => setTimeout(resolve, 5000));';
  const polling = runEdited(`s/^const watches/${pause} ${poll} &/`);
  expect(attempt(session, 'drill', [polling, DRILL])).toBeUndefined();
});

test('the drill asks the reader to stop and start an operator that it can’t see', async () => {
  const passed = ['define', 'create', 'own', 'status'];
  session = await openSession({ lesson, passed });
  // pgrep doesn't find a program started by its full path, so this mimics one outside the lab.
  const start = '/usr/bin/node solutions/operator.ts';
  attempt(session, 'drill', [...solutionOf('define'), `${start} &`]);
  expect(attempt(session, 'drill', [`yes '' | ${DRILL}`])).toContain('still running');
  const waitFor = (what: string) => `until ${what} >/dev/null 2>&1; do sleep 1; done`;
  const reader = `${waitFor('grep Killing log')}; pkill node; echo; sleep 10; ${start} >&2 & echo`;
  expect(attempt(session, 'drill', [`{ ${reader}; } | ${DRILL} > log`])).toBeUndefined();
});

const withService = (script: string): string => runEdited(script, 'solutions/operator-service.ts');
const DELETE = 'kubectl delete service hello; sleep 3';
const WATCH_SERVICES = '/kube.watch(Service/d';

testAttempts(lesson, [
  {
    what: 'only creating the Service',
    lines: [withService('s/await kube.patch(Service.*/{}/'), DELETE],
  },
  {
    what: 'not watching Services',
    lines: [withService(WATCH_SERVICES), 'sleep 10', DELETE],
    refusal: 'hasn’t come back',
  },
  {
    what: 'restarting the operator to get it back',
    lines: [withService(WATCH_SERVICES), 'sleep 10', DELETE, withService(WATCH_SERVICES)],
    refusal: 'leave the operator running',
  },
  {
    what: 'the wrong port, corrected in code that only creates the Service',
    lines: [withService('s/5678/80/'), 'sleep 3', withService('s/await kube.patch(Service.*/{}/')],
    refusal: 'listen on 5678. It’s older than your last edit',
  },
  {
    what: 'editing operator.ts while a solution is running',
    lines: [
      'pkill node; node solutions/operator.ts &',
      'cp solutions/operator-service.ts operator.ts',
    ],
    refusal: 'A solution is running, not your file',
  },
  {
    what: 'exposing it by hand',
    lines: [runEdited(''), 'kubectl expose deployment hello --port=80 --target-port=5678'],
    refusal: 'made with kubectl',
    needsCleanup: true,
  },
]);

test('your turn: catching up works in a new lab, and a save can’t replace the watch', async () => {
  session = await openSession({ lesson });
  const run = (...lines: string[]) => attempt(session, 'your-turn', lines) ?? 'passed';
  const catchUp = readCatchUp('write-operator');
  expect(run(catchUp)).toBe('There is no Service `hello` yet. Your operator has to create it.');
  run(REWORD);
  expect(session.isDone('create')).toBe(true);

  const save = (script: string) => `sed '${script}' solutions/operator-service.ts > operator.ts`;
  expect(run(save(WATCH_SERVICES))).toContain('Now delete it');
  const comment = 'echo // edited >> operator.ts';
  expect(run(DELETE, comment)).toContain('a save restarted your operator');
  expect(run(`${DELETE}; echo // >> queue.ts; sleep 5`)).toContain('a save restarted');
  expect(run(`${DELETE}; pkill node; node operator.ts &`)).toContain('leave the operator running');
  expect(run(DELETE, 'kubectl annotate website hello a=b')).toContain('leave the Website alone');

  expect(run(catchUp, 'sleep 2', save(''))).toContain('Now delete it');
  expect(run('echo // >> operator.ts; sleep 1.5', 'kubectl delete service hello')).toBe('passed');
});

testKeyMoment(lesson, { step: 'create', cause: /Website/, effect: /2 desired, 2 ready/ });
