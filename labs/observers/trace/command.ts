import { currentCause, type Process } from '../../cluster/kernel/index.ts';

/** Decides which processes belong to the traced command line. */
export class TracedCommand {
  /** True if the command runs a program in a container, whose traffic is then traced too. */
  hasExec = false;
  readonly #clients = new WeakSet<Process>();
  #firstInput = 0;
  #input: number | undefined;
  #startUs = Infinity;
  #nextLineUs = Infinity;

  get hasStarted(): boolean {
    return this.#input !== undefined;
  }

  get hasSuccessor(): boolean {
    return this.#nextLineUs !== Infinity;
  }

  /** Whether the traced command caused the event that the simulation is processing right now. */
  get isCause(): boolean {
    return this.#input !== undefined && currentCause()?.inputs.includes(this.#input) === true;
  }

  /**
   * Called for each command line. If a line sends no traffic, such as `ls`, the next line is traced
   * instead.
   */
  noteLine(firstInput: number, nowUs: number): void {
    if (this.hasStarted) this.#nextLineUs = Math.min(this.#nextLineUs, nowUs);
    else [this.#firstInput, this.#startUs] = [firstInput, nowUs];
  }

  isFromLaterLine({ isTyped, startedAtUs }: Process): boolean {
    return isTyped && startedAtUs >= this.#nextLineUs;
  }

  has(process: Process): boolean {
    return this.#clients.has(process);
  }

  /** Adds a process that is about to use the network, if it's part of the command. */
  admit(process: Process): boolean {
    if (this.has(process)) return true;
    const { cause, isolation, isTyped, startedAtUs } = process;
    if (startedAtUs < this.#startUs || startedAtUs >= this.#nextLineUs) return false;
    this.#input ??= cause?.inputs.find((input) => input >= this.#firstInput);
    const isClient = this.isCause && (isTyped || (this.hasExec && isolation !== undefined));
    if (isClient) this.#clients.add(process);
    return isClient;
  }
}
