/* Plays an attempt at an incident through the workstation's terminal, as a reader would. */
import { stripVTControlCharacters } from 'node:util';
import { runPreloaded, SECOND } from '../../labs/cluster/kernel/index.ts';
import { incidentLab } from '../../labs/host/incident/incident-lab.ts';
import type { IncidentRun } from '../../labs/host/incident/incident-run.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { actionTask } from '../../labs/host/player/play-task.ts';
import { causeNumberOf, hostIndexOf } from '../../labs/host/protocol/attempt.ts';
import type { Session } from '../../labs/host/session.ts';
import type { Action, NamedIncident } from '../../labs/incidents/incident.ts';
import { followCluster, type StateReader } from '../../labs/observers/state/index.ts';

const TERMINAL = 'workstation';
const LINE_TIMEOUT_US = 2_400 * SECOND;

/** The first attempt code that picks this cause and host. */
export function codeFor({ causes }: NamedIncident, causeIndex: number, hostIndex = 0): string {
  const hostCount = causes[causeIndex]!.hosts?.length ?? 1;
  for (let n = 0; ; n++) {
    const code = causes.length.toString(36) + n.toString(36).padStart(5, '0');
    const isHost = hostIndexOf(code, hostCount) === hostIndex % hostCount;
    if (isHost && causeNumberOf(code) === causeIndex + 1) return code;
  }
}

export class Attempt {
  readonly session: Session;
  readonly run: IncidentRun;
  /** Has followed the cluster since before its setup, as a page's lab does. */
  readonly readState: StateReader;

  private constructor(session: Session, readState: StateReader) {
    this.readState = readState;
    this.session = session;
    this.run = session.incident!;
  }

  static async open(incident: NamedIncident, code: string): Promise<Attempt> {
    let startReading: (() => StateReader) | undefined;
    const session = await openSession({ lesson: incidentLab(incident, code) }, ({ cluster }) => {
      startReading = followCluster(cluster);
    });
    return new Attempt(session, startReading!());
  }

  /** Types a line and waits for it. The output leaves out the echo of the line. */
  type(line: string, columns = 1_000): { code: number; output: string } {
    const { session } = this;
    const ended = session.endedCommands(TERMINAL);
    const deadlineUs = session.nowUs + LINE_TIMEOUT_US;
    session.input({ type: 'resize', terminal: TERMINAL, columns, rows: 50 });
    session.takeOutput(TERMINAL);
    session.input({ type: 'type', terminal: TERMINAL, text: `${line.replaceAll('\n', '\r')}\r` });
    while (session.endedCommands(TERMINAL) === ended) {
      if (session.nowUs > deadlineUs) throw new Error(`'${line}' didn't finish`);
      this.wait(0.1);
    }
    const printed = stripVTControlCharacters(session.takeOutput(TERMINAL)).replaceAll('\r', '');
    const output = printed.split('\n').slice(line.split('\n').length, -1).join('\n');
    return { code: session.commands.findLast((one) => one.machine === TERMINAL)!.code, output };
  }

  /** Throws if a line fails, because a fix that doesn't even run proves nothing. */
  apply(actions: readonly Action[]): void {
    for (const action of actions) {
      if (typeof action !== 'string') {
        const outcome = runPreloaded(actionTask(this.session, action));
        if (outcome !== 0) throw new Error(`${JSON.stringify(action)} ended with ${outcome}`);
        continue;
      }
      const { code, output } = this.type(action);
      if (code !== 0) throw new Error(`'${action}' exited with ${code}:\n${output}`);
    }
  }

  /** Runs `incident check`, and returns the verdict with its message: `failed: …`. */
  check(): string {
    this.type('incident check');
    const { state } = this.run.check;
    return 'message' in state ? `${state.state}: ${state.message}` : state.state;
  }

  wait(seconds: number): void {
    this.session.runTo(this.session.nowUs + seconds * SECOND);
  }
}
