import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { Session } from '../../labs/host/session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { followText } from './chapter-reader.ts';
import { explainUnpassedStep } from './selected-lessons.ts';

const TYPO = 'kubectl create deployment shop --image=ngnix --replicas=3';
const SHOP = 'kubectl create deployment shop --image=nginx --replicas=3';
const NAMES_TYPO = 'the image `ngnix`, not `nginx`';

/** The lesson, the step, the reader's mistake, and part of what the step card then says. */
const mistakes: readonly (readonly [string, string, string, string])[] = [
  ['wish', 'wish', TYPO, NAMES_TYPO],
  ['wish', 'wish', 'kubectl create deployment shop --image=nginx', 'fewer than three'],
  ['wish', 'visitor', TYPO, NAMES_TYPO],
  ['controllers', 'contradict', `${SHOP}; kubectl scale deploy shop --replicas=0`, 'no replicas'],
  ['kubelet', 'pods', TYPO, NAMES_TYPO],
  ['proxy', 'service', `${SHOP}; kubectl expose deploy shop --port=8080`, 'targets port 8080'],
  ['names', 'name', 'kubectl run tools --image=busybox', '`-- sleep infinity`'],
  ['tunnel', 'forward', TYPO, NAMES_TYPO],
  ['scheduler', 'by-hand', 'kubectl run placed --image=ngnix', NAMES_TYPO],
  ['scheduler', 'full', 'kubectl create deployment big --image=ngnix', NAMES_TYPO],
  [
    'apiserver',
    'right',
    'kubectl create clusterrole node-reader --verb=get --resource=pods; ' +
      'kubectl create clusterrolebinding alice-reads-nodes --clusterrole=node-reader --user=alcie',
    '`--as`',
  ],
];

async function openAfter(id: string, step: string, command: string): Promise<Session> {
  const lesson = findLesson(id)!;
  const ids = lesson.words.steps.map((one) => one.id);
  const session = await openSession({ lesson, passed: ids.slice(0, ids.indexOf(step)) });
  expect(followText(session, [{ run: { command: `${command}; sleep 30` } }], 0)).toEqual([]);
  return session;
}

const adviceOf = (session: Session): string | undefined =>
  session.checkSteps().find(({ state }) => state === 'current')?.why;

test.each(mistakes)('%s, %s: Solve repairs `%s`', async (id, step, command, advice) => {
  const session = await openAfter(id, step, command);
  expect(adviceOf(session)).toContain(advice);
  playStep(session, step);
  expect(explainUnpassedStep(session, step)).toBe('');
  const failedCreates = session.commands.filter(
    ({ code, line }) => code !== 0 && /kubectl (create|run|expose)/.test(line),
  );
  expect(failedCreates.map(({ line }) => line)).toEqual([]);
});

test('the suggested command fixes the typo', async () => {
  const session = await openAfter('wish', 'wish', TYPO);
  const [, fix] = /Run `(.+)`/.exec(adviceOf(session)!)!;
  followText(session, [{ run: { command: `${fix}; sleep 30; kubectl get pods` } }], 0);
  expect(explainUnpassedStep(session, 'wish')).toBe('');
});

test('another image that works is accepted, and Solve keeps it', async () => {
  const command = 'kubectl create deployment shop --image=httpd --replicas=3';
  const session = await openAfter('wish', 'no-node', command);
  playStep(session, 'no-node');
  expect(explainUnpassedStep(session, 'no-node')).toBe('');
  expect(session.commands.filter(({ line }) => line.includes('delete'))).toEqual([]);
});

test('the card says so when Solve gives up', async () => {
  const taint = 'kubectl taint nodes worker-1 worker-2 closed=yes:NoSchedule';
  const session = await openAfter('wish', 'wish', taint);
  playStep(session, 'wish');
  expect(adviceOf(session)).toMatch(/^The solution didn’t work.*Not all pods are running/);
  followText(session, [{ run: { command: 'kubectl get pods' } }], 0);
  expect(adviceOf(session)).not.toContain('solution');
});
