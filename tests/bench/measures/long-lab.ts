/* What a lab costs after the same ten commands, spread over a short or a long visit. */
import '../../../labs/host/modules/preload.ts';
import { LabHarness } from '../../host/lab-harness.ts';
import type { Readings } from '../figure.ts';
import { costOf, costOfAsync } from './cost.ts';
import { heapUsed } from './heap.ts';

export const lesson = 'playground/stacked-3-2';
export const commands = [
  'kubectl get nodes',
  'kubectl create deployment shop --image=nginx --replicas=4',
  'kubectl expose deployment shop --port=80',
  'kubectl get pods -o wide',
  'kubectl drain worker-1 --ignore-daemonsets --force',
  'kubectl get pods -o wide',
  'kubectl uncordon worker-1',
  'ssh cp-1 etcdctl endpoint status',
  'kubectl rollout restart deployment shop',
  'kubectl get deployment shop',
];

export async function longLab(minutes: number): Promise<Readings> {
  const emptyBytes = heapUsed();
  const lab = new LabHarness();
  await lab.open({ lesson });
  for (const command of commands) {
    lab.send({ type: 'type', terminal: 'workstation', text: `${command}\r` });
    lab.pass((minutes * 60_000) / commands.length);
  }
  const { endUs, record, seed } = lab.recording();
  // The page holds these, and not the lab.
  lab.replies.length = 0;
  const memory = (heapUsed() - emptyBytes) / 1e6;

  const askAbout = (input: number): void => {
    lab.send({ type: 'why', query: { subject: 'service/shop', atUs: record.at(input)!.atUs } });
    lab.pass(1);
    const [reply] = lab.all('why');
    if (reply?.answer.asOfUs === undefined) throw new Error('Why? didn’t look at the past');
    lab.replies.length = 0;
  };
  const why = costOf(() => askAbout(-2));
  const whyAgain = costOf(() => askAbout(-1));
  const keptMemory = (heapUsed() - emptyBytes) / 1e6;
  // Using the lab here keeps it from being collected before the measurement.
  lab.recording();

  const replay = { endUs, record };
  const reopen = await costOfAsync(() => new LabHarness().open({ lesson, seed, replay }));
  return {
    memory,
    keptMemory,
    reopen: reopen.time,
    steps: reopen.steps,
    why: why.time,
    whyAgain: whyAgain.time,
    whyAgainSteps: whyAgain.steps,
  };
}
