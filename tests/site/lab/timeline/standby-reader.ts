/* A reader of a paused lab that has a standby, and the plain replay to compare its Undo with. */
import { expect, vi } from 'vitest';
import type {
  LabConnection,
  LabHost,
  LabReply,
  LabRequest,
  OpenRequest,
  Recording,
  StepResult,
} from '../../../../labs/host/protocol/protocol.ts';
import type { LessonText } from '../../../../labs/lessons/kit/definition/steps.ts';
import { nameSetupMarks } from '../../../../labs/host/protocol/setup-mark.ts';
import { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { Relay } from '../../../../src/lab/session/relay.ts';
import { loadStandby } from '../../../../src/lab/timeline/load-standby.ts';
import { rewinderOf, type Rewinder } from '../../../../src/lab/timeline/rewinder.ts';
import { ServerHost } from '../../../host/server-host.ts';

const WAIT = { timeout: 60_000, interval: 5 };
const SECOND_US = 1_000_000;

export interface Worker {
  readonly asked: LabRequest[];
  isOpen: boolean;
  /** A silent worker gets no requests, like one that the browser has ended. */
  isSilent: boolean;
  crash(): void;
}

/** What the reader and their next inputs can tell of a lab. */
export interface Outcome {
  readonly traceHash: string;
  readonly endUs: number;
  readonly inputs: unknown[];
  readonly decisions: string[];
  readonly steps: readonly StepResult[];
  readonly terminals: Record<string, string>;
}

export class Reader {
  readonly workers: Worker[] = [];
  readonly relay: Relay;
  readonly session: LabSession;
  readonly rewinder: Rewinder;

  constructor(words: LessonText) {
    this.relay = new Relay((receive) => this.#startWorker(receive));
    this.session = new LabSession(words, { host: this.relay.host });
    this.rewinder = rewinderOf(this.session, this.relay);
    this.session.open();
    loadStandby(this.session, this.relay);
  }

  get open(): Worker[] {
    return this.workers.filter(({ isOpen }) => isOpen);
  }

  /** The newer of two open workers. */
  get standby(): Worker | undefined {
    return this.open[1];
  }

  get isCaughtUp(): boolean {
    return this.rewinder.standby.value?.isReady.value === true;
  }

  async pause(): Promise<void> {
    await until(() => this.session.isLive.peek() && this.session.clock.value.nowUs > 0);
    this.session.setSpeed(0);
  }

  async skip(seconds: number): Promise<void> {
    const { endUs } = await this.relay.record(Number.MAX_SAFE_INTEGER);
    const { clock } = this.session;
    this.session.skip(seconds);
    await until(() => clock.value.nowUs >= endUs + seconds * SECOND_US && !clock.value.isBusy);
  }

  /** Ctrl-C first ends whatever the previous line left running. */
  async run(line: string, terminal = 'workstation'): Promise<void> {
    this.session.type(terminal, '\x03');
    await this.skip(1);
    this.session.type(terminal, `${line}\r`);
    await this.skip(1);
  }

  async outcome(): Promise<Outcome> {
    const recording = await this.relay.record(0);
    const { session } = this;
    const printed = session.terminals.value.map((name) => [name, session.feed(name).history]);
    return outcomeOf(recording, session.steps.value, Object.fromEntries(printed));
  }

  /** Where an Undo should arrive, according to a replay from the start. */
  async replayUndo(): Promise<Outcome> {
    const outcome = await replay(this.rewinder.expectedRequest);
    const shown = Object.entries(outcome.terminals).map(([name, text]) => [
      name,
      nameSetupMarks(text, this.session.words.steps),
    ]);
    return { ...outcome, terminals: Object.fromEntries(shown) };
  }

  #startWorker(receive: (reply: LabReply) => void): LabConnection {
    const connection = new ServerHost().host(receive);
    const crash = (): void => {
      connection.close();
      receive({ type: 'crash', message: 'no power' });
    };
    const worker: Worker = { asked: [], isOpen: true, isSilent: false, crash };
    this.workers.push(worker);
    return {
      send(request) {
        worker.asked.push(request);
        if (!worker.isSilent) connection.send(request);
      },
      close() {
        worker.isOpen = false;
        connection.close();
      },
    };
  }
}

export async function until(isTrue: () => unknown): Promise<void> {
  await vi.waitFor(() => expect(isTrue()).toBeTruthy(), WAIT);
}

async function replay(
  request: OpenRequest,
  host: LabHost = new ServerHost().host,
): Promise<Outcome> {
  const replies: LabReply[] = [];
  const connection = host((reply) => replies.push(reply));
  connection.send(request);
  await until(() => replies.some(({ type }) => type === 'clock'));
  connection.send({ type: 'ask-record' });
  await until(() => replies.some(({ type }) => type === 'record'));
  connection.close();
  const printed: Record<string, string[]> = {};
  for (const reply of replies) {
    if (reply.type === 'opened') for (const name of reply.terminals) printed[name] = [];
    if (reply.type === 'output') printed[reply.terminal]!.push(reply.text);
  }
  const { steps } = replies.findLast((reply) => reply.type === 'steps')!;
  return outcomeOf(
    replies.find((reply) => reply.type === 'record')!,
    steps,
    printed,
  );
}

function outcomeOf(
  { endUs, record, traceHash }: Recording,
  steps: readonly StepResult[],
  printed: Record<string, string[]>,
): Outcome {
  return {
    traceHash,
    endUs,
    // An election is recorded when it begins if its result is known by then, and else when it ends.
    inputs: record.map((input) => ({ ...input, decisions: undefined })),
    decisions: record.flatMap(({ decisions = [] }) => decisions.map(String)).toSorted(),
    steps,
    terminals: Object.fromEntries(
      Object.entries(printed).map(([name, chunks]) => [name, chunks.join('')]),
    ),
  };
}
