// Plays a lesson and returns its record, for `npm run record`. See docs/compatibility.md.
import { openSession } from '../../../labs/host/open-session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import type { Session } from '../../../labs/host/session.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { writeLink } from '../../../src/lab/session/records/lab-link.ts';
import { RECORD_FORMAT } from '../../../src/lab/session/records/record-format.ts';
import type { Sample } from './sample-files.ts';
import { run, wait } from './terminal.ts';

/**
 * Types a pod name and a ClusterIP copied from the screen. Returns the commands to run after a
 * replay.
 */
function typeGeneratedValues(session: Session): string[] {
  run(session, 'kubectl create deployment sample --image=nginx --replicas=2');
  run(session, 'kubectl expose deployment sample --port=80');
  run(session, 'sleep 20');
  const [pod] = /sample-\S+/.exec(run(session, 'kubectl get pods')) ?? [];
  const [ip] = /10\.[\d.]+/.exec(run(session, 'kubectl get service sample')) ?? [];
  if (pod) run(session, `kubectl label pod ${pod} typed=yes`);
  if (ip) run(session, `ssh worker-2 curl -sSf -m 3 -o /dev/null ${ip}`);
  return ['kubectl get pods -l typed=yes -o name 2>/dev/null | wc -l'];
}

/** Solves a lesson's first `count` steps, with a pause before each. */
export function solveSteps(session: Session, count = Infinity): void {
  for (const step of session.lesson.words.steps.slice(0, count)) {
    wait(session, 2.3);
    playStep(session, step.id);
    session.checkSteps();
  }
}

export async function makeSample(lesson: Lesson, build: string): Promise<Sample> {
  const { firstTerminal, id, profile } = lesson.words;
  const session = await openSession({ lesson });
  solveSteps(session);
  const questions = profile === 'etcd' ? ['etcdctl get "" --prefix'] : typeGeneratedValues(session);
  const file = { machine: firstTerminal, path: '/root/saved/note.txt' };
  session.input({ type: 'write-file', ...file, text: 'saved in the Files pane ✓\n' });
  questions.push(`cat ${file.path}`);
  session.input({ type: 'fault', fault: { kind: 'jump-calendar', days: 2 } });
  questions.push('date +%F');
  return saveSession(session, `/${id}/`, build, questions);
}

/** Makes the session's link, and then runs `questions` for their answers. */
export async function saveSession(
  session: Session,
  page: string,
  build: string,
  questions: readonly string[] = [],
): Promise<Sample> {
  const { id } = session.lesson.words;
  // A page checks the steps all the time, so a real link lists every one that has passed.
  session.checkSteps();
  const { record: inputs, ...rest } = session.recording(0);
  const head = { ...rest, format: RECORD_FORMAT, build, stamp: '', count: inputs.length } as const;
  const link = await writeLink(page, id, { head, inputs });
  const commands = session.commands.map(({ line, code }) => ({ line, code }));
  const answers = questions.map((ask) => ({ ask, answer: run(session, ask) }));
  return { build, lesson: id, link, commands, answers };
}
