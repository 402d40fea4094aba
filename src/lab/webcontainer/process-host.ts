import type { WebContainer, WebContainerProcess } from '@webcontainer/api';
import { encodeFrame, FrameDecoder } from '../../../labs/host/protocol/frames.ts';
import type {
  LabConnection,
  LabHost,
  LabReply,
  LabRequest,
} from '../../../labs/host/protocol/protocol.ts';
import { readUntilExit } from './process-output.ts';

/**
 * The timeout for the lab's `hello`. The runtime must first parse several megabytes of JavaScript.
 */
const HELLO_LIMIT_MS = 45_000;
/**
 * The maximum characters per write. A replay can be megabytes long, too much for one terminal
 * write.
 */
export const WRITE_MAX = 4_096;

/**
 * A host that runs each lab as a process in a WebContainer. `note` receives any output that isn't
 * part of the protocol. If the process ends unexpectedly, exactly one `crash` reply is delivered.
 */
export function processHost(container: WebContainer, note: (text: string) => void): LabHost {
  return (receive) => new LabProcess(container, note, receive);
}

class LabProcess implements LabConnection {
  readonly #note: (text: string) => void;
  readonly #receive: (reply: LabReply) => void;
  readonly #decoder = new FrameDecoder('lab');
  /** Requests are queued until the process sends `hello`, because its terminal would echo them. */
  #early: LabRequest[] | undefined = [];
  #process: WebContainerProcess | undefined;
  #input: WritableStreamDefaultWriter<string> | undefined;
  #helloTimer: ReturnType<typeof setTimeout> | undefined;
  #isOver = false;

  constructor(
    container: WebContainer,
    note: (text: string) => void,
    receive: (reply: LabReply) => void,
  ) {
    this.#note = note;
    this.#receive = receive;
    this.#run(container).catch((error: unknown) => this.#crash(String(error)));
  }

  send(request: LabRequest): void {
    if (this.#early) this.#early.push(request);
    else this.#write(request);
  }

  close(): void {
    this.#finish();
    this.#process?.kill();
  }

  async #run(container: WebContainer): Promise<void> {
    this.#helloTimer = setTimeout(
      () => this.#crash('The lab process didn’t respond within 45 seconds.'),
      HELLO_LIMIT_MS,
    );
    const process = await container.spawn('node', ['lab.mjs'], {
      terminal: { cols: 80, rows: 24 },
    });
    if (this.#isOver) {
      process.kill();
      return;
    }
    this.#process = process;
    this.#input = process.input.getWriter();
    const code = await readUntilExit(process, (chunk) => this.#take(chunk));
    this.#crash(`The lab process exited with code ${code}.`);
  }

  #take(chunk: string): void {
    if (this.#isOver) return;
    const { diagnostics, messages } = this.#decoder.push(chunk);
    if (diagnostics !== '') this.#note(diagnostics);
    for (const message of messages) {
      const reply = message as LabReply;
      if (reply.type === 'hello') this.#greet();
      if (!this.#isOver) this.#receive(reply);
    }
  }

  #greet(): void {
    clearTimeout(this.#helloTimer);
    const early = this.#early ?? [];
    this.#early = undefined;
    for (const request of early) this.#write(request);
  }

  #write(request: LabRequest): void {
    const frame = encodeFrame('page', request);
    for (let at = 0; at < frame.length; at += WRITE_MAX) {
      // A write fails only if the process has ended, which its exit reports.
      this.#input?.write(frame.slice(at, at + WRITE_MAX)).catch(() => undefined);
    }
  }

  #crash(message: string): void {
    if (this.#isOver) return;
    this.#finish();
    this.#process?.kill();
    this.#receive({ type: 'crash', message });
  }

  #finish(): void {
    this.#isOver = true;
    clearTimeout(this.#helloTimer);
  }
}
