import { Condition, wait, type Process, type Task } from '../../cluster/kernel/index.ts';
import { isFullScreenAfter, LEAVE_FULL_SCREEN } from '../full-screen.ts';
import type { Destination } from './destination.ts';
import { EscapeFilter } from './escape.ts';
import { ReceiveBuffer, type SshChannel } from './protocol.ts';

/** How a session ended: the remote program exited, the user typed `~.`, or the connection ended. */
type Ending = 'exited' | 'escaped' | 'closed' | 'lost';

/** The client side of a session, after authentication. */
export class ClientSession {
  readonly #process: Process;
  readonly #channel: SshChannel;
  readonly #destination: Destination;
  readonly #hasTerminal: boolean;
  readonly #changed = new Condition();
  #ending: Ending | undefined;
  #exitCode = 255;
  #isFullScreen = false;

  constructor(
    process: Process,
    channel: SshChannel,
    destination: Destination,
    hasTerminal: boolean,
  ) {
    this.#process = process;
    this.#channel = channel;
    this.#destination = destination;
    this.#hasTerminal = hasTerminal;
  }

  /** Returns ssh's exit code. */
  *run(): Task<number> {
    const process = this.#process;
    const output = new ReceiveBuffer(this.#channel);
    const errors = new ReceiveBuffer(this.#channel);
    const restore = this.#makeRaw();
    const writers = [
      process.go(output.run((text) => process.print(text))),
      process.go(errors.run((text) => process.warn(text))),
    ];
    process.go(this.#receive(output, errors));
    process.go(this.#sendInput());
    while (this.#ending === undefined) yield* wait(this.#changed.changed);
    output.close();
    errors.close();
    for (const writer of writers) yield* wait(writer.done);
    // The real client leaves a remote editor's screen up, for the user to clear with `reset`.
    const isCutOff = this.#ending !== 'exited' && process.streams[1]?.terminal !== undefined;
    if (isCutOff && this.#isFullScreen) yield* process.print(LEAVE_FULL_SCREEN);
    yield* this.#printCloseMessage(this.#ending);
    restore();
    return this.#ending === 'exited' ? this.#exitCode : 255;
  }

  /** Puts the local terminal into raw mode, and returns a function that restores it. */
  #makeRaw(): () => void {
    const terminal = this.#process.streams[0]?.terminal;
    if (!this.#hasTerminal || terminal === undefined) return () => undefined;
    const before = terminal.mode;
    terminal.mode = 'raw';
    const restore = (): void => {
      terminal.mode = before;
    };
    this.#process.hold({ release: restore });
    this.#process.onSignal('SIGWINCH', () => {
      this.#channel.send({ type: 'window-change', ...terminal.size });
    });
    return restore;
  }

  *#receive(output: ReceiveBuffer, errors: ReceiveBuffer): Task<void> {
    let hasExited = false;
    for (;;) {
      const packet = yield* this.#channel.receive();
      if (packet === 'lost' || packet === 'EOF') {
        if (hasExited) this.#end('exited');
        else this.#end(packet === 'EOF' ? 'closed' : 'lost');
        return;
      }
      if (packet.type === 'data') {
        this.#isFullScreen = isFullScreenAfter(packet.text, this.#isFullScreen);
        output.give(packet.text);
      } else if (packet.type === 'stderr') errors.give(packet.text);
      else if (packet.type === 'exit-status') {
        hasExited = true;
        this.#exitCode = packet.code;
      }
    }
  }

  *#sendInput(): Task<void> {
    const escapes = new EscapeFilter();
    while (!this.#destination.readsNoInput) {
      const text = yield* this.#process.read();
      if (text === '') break;
      const { send, isOver } = this.#hasTerminal
        ? escapes.filter(text)
        : { send: text, isOver: false };
      if (!(yield* this.#channel.sendData('data', send))) return;
      if (isOver) {
        this.#end('escaped');
        return;
      }
    }
    this.#channel.send({ type: 'eof' });
  }

  #end(ending: Ending): void {
    this.#ending ??= ending;
    this.#changed.notify();
  }

  /**
   * `~.` isn't echoed: OpenSSH queues that text, but exits before it writes it.
   *
   * Source: OpenSSH 9.2, clientloop.c: the end of `client_loop`
   */
  *#printCloseMessage(ending: Ending): Task<void> {
    const { host, isQuiet } = this.#destination;
    if (ending === 'lost') {
      yield* this.#process.warn('client_loop: send disconnect: Broken pipe\r\n');
      return;
    }
    if (isQuiet) return;
    if (ending === 'closed') {
      yield* this.#process.warn(`Connection to ${host} closed by remote host.\r\n`);
    }
    if (this.#hasTerminal) yield* this.#process.warn(`Connection to ${host} closed.\r\n`);
  }
}
