import { SECOND } from '../../../../labs/cluster/kernel/index.ts';
import { openObserved } from '../../../../labs/host/scene.ts';
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import type { Session } from '../../../../labs/host/session.ts';
import { findLesson } from '../../../../labs/lessons/index.ts';
import { detailsOf } from '../../../../src/lab/inspector/details/index.ts';
import { followEvents } from '../../../../labs/observers/history/events/index.ts';
import type { Target } from '../../../../src/diagram/target.ts';

export interface ObservedLab {
  readonly session: Session;
  scene(): Scene;
  /** Types a command and throws unless it succeeds. Returns its output. */
  run(command: string): string;
  /** Performs one of the inspector's actions. */
  perform(target: Target, label: string): void;
  /** Returns everything narrated since the previous wait. */
  wait(seconds: number): string[];
  /** The turning points of all waits so far. */
  readonly labels: readonly string[];
}

export async function openObservedLab(id: string): Promise<ObservedLab> {
  const lesson = findLesson(id)!;
  const { readScene: scene, session } = await openObserved(lesson);
  const compare = followEvents();
  const labels: string[] = [];
  let before = scene();
  const run = (command: string): string => {
    const terminal = 'workstation';
    const ended = session.endedCommands(terminal);
    const endUs = session.nowUs + 90 * SECOND;
    session.input({ type: 'type', terminal, text: `${command}\r` });
    while (session.endedCommands(terminal) === ended && session.nowUs < endUs)
      session.runTo(session.nowUs + SECOND / 50);
    const output = session.takeOutput(terminal);
    if (session.nowUs >= endUs || session.commands.at(-1)?.code !== 0) throw new Error(output);
    return output;
  };
  const perform = (target: Target, label: string): void => {
    const action = detailsOf(scene(), target)?.actions.find((one) => one.label === label);
    if (!action) throw new Error(`No action is labelled "${label}".`);
    if (action.fault) session.input({ type: 'fault', fault: action.fault });
    else run(action.command);
  };
  const wait = (seconds: number): string[] =>
    Array.from({ length: seconds }).flatMap(() => {
      session.runTo(session.nowUs + SECOND);
      const after = scene();
      const changes = compare(before, after);
      labels.push(...changes.flatMap(({ label }) => label ?? []));
      before = after;
      return changes.map(({ text }) => text);
    });
  return { session, scene, run, perform, wait, labels };
}
