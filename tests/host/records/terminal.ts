import { stripVTControlCharacters } from 'node:util';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { Session } from '../../../labs/host/session.ts';

const TIMEOUT_US = 300 * SECOND;

export function wait(session: Session, seconds: number): void {
  session.runTo(session.nowUs + Math.round(seconds * SECOND));
}

/** Runs a command in the lesson's first terminal and returns its output. */
export function run(session: Session, line: string): string {
  const terminal = session.lesson.words.firstTerminal;
  const deadlineUs = session.nowUs + TIMEOUT_US;
  const waitUntil = (isDone: () => boolean): void => {
    while (!isDone()) {
      if (session.nowUs > deadlineUs) throw new Error(`\`${line}\` did not finish`);
      wait(session, 0.05);
    }
  };
  waitUntil(() => session.hasPrompt(terminal));
  session.takeOutput(terminal);
  const before = session.endedCommands(terminal);
  session.input({ type: 'type', terminal, text: `${line}\r` });
  waitUntil(() => session.endedCommands(terminal) > before);
  const screen = stripVTControlCharacters(session.takeOutput(terminal)).replaceAll('\r', '');
  return screen.split('\n').slice(1, -1).join('\n').trim();
}
