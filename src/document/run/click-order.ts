import type { Fault } from '../../../labs/host/protocol/protocol.ts';
import { formatFault } from '../../ui/format-fault.ts';
import { codeSpan } from '../../ui/code-span.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { CommandOutput } from '../../lab/terminal/command-output.ts';

/**
 * The longest that a fault waits for a running command. Some commands, such as a watch, never end.
 */
export const COMMAND_WAIT_MS = 10_000;

interface Command {
  readonly line: string;
  isTyped: boolean;
}

interface Action {
  /** The commands that must finish first. */
  readonly after: readonly Command[];
  readonly act: () => void;
}

const orders = new WeakMap<LabSession, ClickOrder>();

/**
 * Returns the session's `ClickOrder`. Restarting the lab replaces it and drops any queued clicks.
 */
export function clickOrderOf(session: LabSession): ClickOrder {
  const known = orders.get(session);
  const order = known?.isCurrent ? known : new ClickOrder(session);
  orders.set(session, order);
  return order;
}

/**
 * Keeps a chapter's Run and Do it buttons in the order they were clicked. A fault waits for the
 * commands that hadn't been typed yet, but not for one that was already running.
 */
class ClickOrder {
  readonly #session: LabSession;
  readonly #run: number;
  readonly #unfinished = new Set<Command>();
  readonly #held: Action[] = [];

  constructor(session: LabSession) {
    this.#session = session;
    this.#run = session.run.peek();
  }

  get isCurrent(): boolean {
    return this.#session.run.peek() === this.#run;
  }

  runCommand(line: string, machine: string, onTyped: () => void, onCleared?: () => void): void {
    const session = this.#session;
    const command = { line, isTyped: false };
    this.#unfinished.add(command);
    const drop = (): void => {
      this.#unfinished.delete(command);
      onCleared?.();
    };
    const act = (): void => {
      session.whenReady(() => {
        if (!session.acceptsCommand(machine)) this.#finish(command);
      });
      const handleTyped = (): void => {
        this.#follow(command, machine);
        onTyped();
      };
      session.runCommand(line, machine, handleTyped, drop);
    };
    this.#add(codeSpan(line), { after: [], act }, drop);
  }

  /** Returns false if the fault has to wait for a command. */
  fault(
    fault: Fault,
    message: string,
    onDone: (isInjected: boolean) => void,
    onCleared?: () => void,
  ): boolean {
    const queued = [...this.#unfinished].filter(({ isTyped }) => !isTyped);
    const act = (): void => this.#session.fault(fault, message, onDone);
    this.#add(formatFault(fault), { after: queued, act }, onCleared);
    const last = queued.at(-1);
    if (last)
      this.#session.statusMessage.value = `Waiting for ${codeSpan(last.line)} to run first.`;
    return this.#held.length === 0;
  }

  #add(name: string, { after, act }: Action, onCleared?: () => void): void {
    const dequeue = this.#session.queue.add(name, () => {
      this.#held.length = 0;
      this.#session.statusMessage.value = '';
      onCleared?.();
    });
    const start = (): void => {
      dequeue();
      act();
    };
    this.#held.push({ after, act: start });
    this.#release();
  }

  #follow(command: Command, machine: string): void {
    command.isTyped = true;
    const { onOutput } = this.#session;
    const output = new CommandOutput();
    const finish = (): void => {
      clearTimeout(timer);
      onOutput.delete(handleOutput);
      this.#finish(command);
    };
    const handleOutput = (terminal: string, text: string): void => {
      if (terminal === machine) output.write(text);
      if (output.isDone) finish();
    };
    const timer = setTimeout(finish, COMMAND_WAIT_MS);
    onOutput.add(handleOutput);
  }

  #finish(command: Command): void {
    this.#unfinished.delete(command);
    this.#release();
  }

  #release(): void {
    while (this.isCurrent && this.#held[0]?.after.every((one) => !this.#unfinished.has(one))) {
      this.#held.shift()!.act();
    }
  }
}
