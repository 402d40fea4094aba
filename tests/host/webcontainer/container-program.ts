import { onTestFinished } from 'vitest';
import { encodeFrame, FrameDecoder } from '../../../labs/host/protocol/frames.ts';
import type { LabReply, LabRequest } from '../../../labs/host/protocol/protocol.ts';
import { programFile, TerminalProcess } from '../../browser/webcontainer/terminal-process.ts';
import { makeTestFolder } from '../test-folder.ts';

/** Runs the WebContainer host's program on a worst-case terminal. See `TerminalProcess`. */
export class ContainerProgram {
  /** The program's working directory, which mirrors the workstation's files. */
  readonly folder: string;
  readonly replies: LabReply[] = [];
  diagnostics = '';
  readonly exit: Promise<number>;
  readonly terminal: TerminalProcess;
  readonly #decoder = new FrameDecoder('lab');
  readonly #text = new TextDecoder();
  #onReply: () => void = () => undefined;

  constructor({ echoesAlways = false, port = 0, onFinished = onTestFinished } = {}) {
    this.folder = makeTestFolder({}, onFinished);
    let ended: (code: number) => void;
    this.exit = new Promise((resolve) => {
      ended = resolve;
    });
    this.terminal = new TerminalProcess({
      command: 'node',
      args: [programFile],
      cwd: this.folder,
      env: { PORT: String(port) },
      echoesAlways,
      onOutput: (chunk) => this.#take(this.#text.decode(chunk)),
      onExit: (code) => ended(code),
    });
    onFinished(() => this.terminal.kill());
  }

  send(request: LabRequest): void {
    this.terminal.write(encodeFrame('page', request));
  }

  async wait(isWanted: (reply: LabReply) => boolean): Promise<LabReply> {
    for (;;) {
      const found = this.replies.find(isWanted);
      if (found) return found;
      await new Promise<void>((resolve) => {
        this.#onReply = resolve;
      });
    }
  }

  #take(chunk: string): void {
    const { diagnostics, messages } = this.#decoder.push(chunk);
    this.diagnostics += diagnostics;
    this.replies.push(...(messages as LabReply[]));
    this.#onReply();
  }
}
