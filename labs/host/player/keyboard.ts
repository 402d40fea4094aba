import type { Process } from '../../cluster/kernel/index.ts';
import { baseName } from '../../cluster/machine/index.ts';
import type { ConfirmationView } from '../../shell/kubeadm/cli/confirm.ts';
import { disconnectKeysOf } from '../protocol/ssh.ts';
import type { Session } from '../session.ts';
import { exitKeysOf } from './exit-keys.ts';

const CTRL_C = '\u0003';
/** Ctrl-E, then Ctrl-U. Unlike Ctrl-C, it needs no answer from the far end of an ssh session. */
const CLEAR_LINE = '\u0005\u0015';

/** The keys for one command: those that get to a prompt, the line, and answers while it runs. */
export class Keyboard {
  readonly terminal: string;
  readonly #session: Session;
  readonly #isRunbook: boolean;
  /** By program: how often the player has tried to exit it. */
  readonly #exitAttempts = new Map<string, number>();
  readonly #answered = new WeakSet<Process>();
  #entered: { readonly line: string; readonly prompt: number; readonly atUs: number } | undefined;

  constructor(session: Session, terminal: string, isRunbook: boolean) {
    this.terminal = terminal;
    this.#session = session;
    this.#isRunbook = isRunbook;
  }

  /** Enters the line, or else tries to end what the reader left running and returns false. */
  maybeEnter(line: string): boolean {
    const session = this.#session;
    if (this.#prompt === undefined) {
      this.#exitProgram();
      return false;
    }

    // Half-typed input would become part of the command.
    if (!this.#isRunbook && session.isHalfTyped(this.terminal)) this.interrupt();
    this.#entered = { line, prompt: this.#prompt ?? 0, atUs: session.nowUs };
    // A bracketed paste keeps tabs from completing, and enters several lines as one command.
    if (this.#isRunbook) this.#press(`${CLEAR_LINE}\u001b[200~${line}\u001b[201~\r`);
    else this.#press(`${line.replaceAll('\n', '\r')}\r`);
    return true;
  }

  /** Returns the exit code once the prompt is back. Until then, it answers what's waiting. */
  awaitExit(): number | undefined {
    const entered = this.#entered;
    const prompt = this.#prompt;
    if (prompt === undefined && entered) this.#answer(entered.atUs);
    if (prompt === undefined || prompt === entered?.prompt) return undefined;

    const ended = this.#session.commands.findLast(({ line }) => line === entered?.line);
    // A command that opens another shell, such as `ssh HOST`, hasn't ended yet.
    return ended !== undefined && ended.atUs >= entered!.atUs ? ended.code : 0;
  }

  interrupt(): void {
    this.#press(CTRL_C);
  }

  /** The number of the prompt, if a command may be typed there. */
  get #prompt(): number | undefined {
    const session = this.#session;
    if (!this.#isRunbook && !session.isAtPrompt(this.terminal)) return undefined;
    return session.cluster.consoles.get(this.terminal)!.tty.prompt;
  }

  #exitProgram(): void {
    const session = this.#session;
    const machine = session.cluster.machine(this.terminal);
    if (!machine.isOn || !machine.systemd.isBooted) return;
    const freeze = session.observeSsh()[this.terminal]?.freeze;
    if (freeze && !this.#isRunbook) return this.#press(disconnectKeysOf(freeze));

    const foreground = session.foreground(this.terminal) ?? '';
    // A runbook's commands need the ssh session that is open, so only what runs in it is ended.
    const program = this.#isRunbook && foreground.startsWith('ssh ') ? '' : foreground;
    const attempt = (this.#exitAttempts.get(program) ?? 0) + 1;
    this.#exitAttempts.set(program, attempt);
    this.#press(exitKeysOf(program, attempt));
  }

  /** Quits a pager, as after `journalctl`, and answers kubeadm's "Are you sure?". */
  #answer(sinceUs: number): void {
    if (this.#findStarted('less', sinceUs).length > 0) return this.#press('q');
    for (const process of this.#findStarted('kubeadm', sinceUs)) {
      const view = process.view?.() as Partial<ConfirmationView> | undefined;
      if (view?.kind !== 'confirmation' || this.#answered.has(process)) continue;
      this.#answered.add(process);
      this.#press('y\r');
    }
  }

  #findStarted(program: string, sinceUs: number): Process[] {
    return [...this.#session.cluster.machines.values()].flatMap(({ processes }) =>
      [...processes.values()].filter(
        ({ argv, startedAtUs }) => startedAtUs >= sinceUs && baseName(argv[0] ?? '') === program,
      ),
    );
  }

  #press(text: string): void {
    this.#session.input({ type: 'type', terminal: this.terminal, text });
  }
}
