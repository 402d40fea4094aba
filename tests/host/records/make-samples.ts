// Plays a lesson and returns its record, for `npm run record`. See docs/compatibility.md.
import { openSession } from '../../../labs/host/open-session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import type { Session } from '../../../labs/host/session.ts';
import type { Lesson } from '../../../labs/lessons/lesson.ts';
import { writeLink } from '../../../src/lab/records/lab-link.ts';
import { RECORD_FORMAT } from '../../../src/lab/records/record-format.ts';
import { run, wait } from './terminal.ts';

export interface Sample {
  readonly build: string;
  readonly lesson: string;
  readonly link: string;
  readonly commands: readonly { readonly line: string; readonly code: number }[];
  /** Commands to run after the replay, with the output they had in the original lab. */
  readonly answers: readonly { readonly ask: string; readonly answer: string }[];
}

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

export async function makeSample(lesson: Lesson, build: string): Promise<Sample> {
  const { id, profile, steps } = lesson.words;
  const session = await openSession({ lesson });
  for (const step of steps) {
    wait(session, 2.3);
    playStep(session, step.id);
    session.checkSteps();
  }
  const questions = profile === 'etcd' ? ['etcdctl get "" --prefix'] : typeGeneratedValues(session);
  const file = { machine: lesson.words.firstTerminal, path: '/root/saved/note.txt' };
  session.input({ type: 'write-file', ...file, text: 'saved in the Files pane ✓\n' });
  questions.push(`cat ${file.path}`);
  session.input({ type: 'fault', fault: { kind: 'jump-calendar', days: 2 } });
  questions.push('date +%F');
  const { record: inputs, ...rest } = session.recording(0);
  const head = { ...rest, format: RECORD_FORMAT, build, stamp: '', count: inputs.length } as const;
  const link = await writeLink(`/${id}/`, id, { head, inputs });
  const commands = session.commands.map(({ line, code }) => ({ line, code }));
  const answers = questions.map((ask) => ({ ask, answer: run(session, ask) }));
  return { build, lesson: id, link, commands, answers };
}
