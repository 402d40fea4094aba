/* The heap that a lab's history holds, in MB. */
import { deserialize, serialize } from 'node:v8';
import { MINUTE } from '../../../labs/cluster/kernel/index.ts';
import { openObserved } from '../../../labs/host/scene.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { HistoryLog } from '../../../labs/observers/history/index.ts';
import { run } from '../../host/records/terminal.ts';
import { countRunning, createCommand, lesson as tenWorkers } from './deployment.ts';
import { heapUsed } from './heap.ts';

/** An hour with a rollout and a two-minute power cut every five minutes. */
export function historyOfHour(): Promise<number> {
  return measure(findLesson('playground/stacked-3-2')!, (session) => {
    run(session, createCommand(6));
    for (let round = 0; round < 12; round++) {
      const machine = ['cp-1', 'worker-1', 'cp-2', 'worker-2'][round % 4]!;
      run(session, 'kubectl rollout restart deployment shop');
      session.input({ type: 'fault', fault: { kind: 'power-off', machine } });
      session.runTo(session.nowUs + 2 * MINUTE);
      session.input({ type: 'fault', fault: { kind: 'power-on', machine } });
      session.runTo(session.nowUs + 3 * MINUTE);
    }
  });
}

export function historyOfPods(pods: number): Promise<number> {
  return measure(tenWorkers, (session) => {
    run(session, createCommand(pods));
    session.runTo(session.nowUs + 2 * MINUTE);
    if (countRunning(session.takeScene()) !== pods) throw new Error('not all pods are running');
  });
}

/** Weighs a copy, which shares the same objects. It repeats strings, so it errs high. */
async function measure(lesson: Lesson, play: (session: Session) => void): Promise<number> {
  const { readScene, session } = await openObserved(lesson);
  const times: number[] = [];
  const read = () => {
    times.push(session.nowUs);
    return readScene();
  };
  const log = new HistoryLog(session.cluster.kernel, Object.assign(read, readScene));
  play(session);
  const bytes = serialize([log.entries, times.map((atUs) => log.sceneAt(atUs))]);
  const before = heapUsed();
  const copy: unknown = deserialize(bytes);
  const used = heapUsed() - before;
  // Using both here keeps them from being collected before the measurement.
  if (!copy || log.startUs > times[0]!) throw new Error('the history no longer covers the run');
  return Math.round(used / 100_000) / 10;
}
