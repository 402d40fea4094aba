/* From asking Why? to a proved cause, when the rules' first suspect is right. */
import { answerExperiment } from '../../../labs/host/experiment/index.ts';
import { parts } from '../../../labs/host/parts.ts';
import { LabHarness } from '../../host/lab-harness.ts';
import type { Readings } from '../figure.ts';
import { costOfAsync } from './cost.ts';
import { commands, lesson } from './long-lab.ts';

export async function provedCause(minutes: number): Promise<Readings> {
  const lab = new LabHarness();
  await lab.open({ lesson });
  // Otherwise, the clock would rest between the commands.
  lab.send({ type: 'watch-entrances' });
  for (const command of commands) {
    lab.send({ type: 'type', terminal: 'workstation', text: `${command}\r` });
    lab.pass((minutes * 60_000) / commands.length);
  }
  lab.send({ type: 'fault', fault: { kind: 'stop', machine: 'lb', unit: 'haproxy' } });
  lab.pass(5_000);

  return costOfAsync(async () => {
    lab.send({ type: 'why', query: { subject: 'cluster' } });
    const { experiment } = lab.all('why')[0]!;
    const { check } = await answerExperiment(experiment!, parts);
    if (check?.state !== 'proved') throw new Error('The replay didn’t prove the cause');
  });
}
