import type { LabReply, LabRequest } from '../../../labs/host/protocol/protocol.ts';
import { codeSpan } from '../../ui/code-span.ts';
import type { LabState } from './lab-state.ts';
import { PromptWatcher } from './terminal/prompt-watcher.ts';
import { TerminalFeed } from './terminal/terminal-feed.ts';

/** A terminal that isn't on a simulated host, such as the WebContainer's shell. */
export interface ExternalTerminal {
  readonly feed: TerminalFeed;
  readonly type: (text: string) => void;
  readonly resize: (columns: number, rows: number) => void;
}

/** The page's side of a lab's terminals: their output, and the input that waits for a prompt. */
export class LabTerminals {
  readonly #state: LabState;
  readonly #send: (request: LabRequest) => void;
  readonly #feeds = new Map<string, TerminalFeed>();
  readonly #externalTerminals = new Map<string, ExternalTerminal>();
  readonly #prompts = new Map<string, PromptWatcher>();

  constructor(state: LabState, send: (request: LabRequest) => void) {
    this.#state = state;
    this.#send = send;
  }

  get hasWaitingCommand(): boolean {
    return [...this.#prompts.values()].some((prompt) => prompt.isWaiting);
  }

  /** Forgets the previous run's output and prompts. External terminals stay open. */
  reset(): void {
    this.#feeds.clear();
    this.#prompts.clear();
  }

  isExternal(terminal: string): boolean {
    return this.#externalTerminals.has(terminal);
  }

  addExternal(terminal: string, external: ExternalTerminal): void {
    this.#externalTerminals.set(terminal, external);
    this.#state.terminals.value = [...this.#state.terminals.value, terminal];
  }

  removeExternal(terminal: string): void {
    if (!this.#externalTerminals.delete(terminal)) return;
    const { shownTerminal, terminals, words } = this.#state;
    terminals.value = terminals.value.filter((name) => name !== terminal);
    if (shownTerminal.value === terminal) shownTerminal.value = words.firstTerminal;
  }

  feed(terminal: string): TerminalFeed {
    let feed = this.#externalTerminals.get(terminal)?.feed ?? this.#feeds.get(terminal);
    if (feed === undefined) this.#feeds.set(terminal, (feed = new TerminalFeed()));
    return feed;
  }

  /** Whether the terminal has no room for another waiting command. */
  isFull(terminal: string): boolean {
    return this.#promptOf(terminal).isFull;
  }

  typeKeys(terminal: string, text: string, isDelayed: boolean): void {
    this.#promptOf(terminal).typeKeys(text, isDelayed);
  }

  /** Types a command now if the terminal shows a prompt, and otherwise queues it. */
  runCommand(machine: string, command: string, onTyped?: () => void, onCleared?: () => void): void {
    const prompt = this.#promptOf(machine);
    if (prompt.isFull) return onCleared?.();
    const dequeue = this.#state.queue.add(codeSpan(command), () => {
      prompt.clear();
      this.#state.statusMessage.value = '';
      onCleared?.();
    });
    const isTyped = prompt.run(command, () => {
      dequeue();
      onTyped?.();
    });
    if (!isTyped) {
      const hint = 'Press Ctrl-C to stop the running command.';
      this.#state.statusMessage.value = `Waiting for the prompt on ${machine}. ${hint}`;
    }
  }

  resize(terminal: string, columns: number, rows: number): void {
    const external = this.#externalTerminals.get(terminal);
    if (external === undefined) this.#send({ type: 'resize', terminal, columns, rows });
    else external.resize(columns, rows);
  }

  handleOpened(reply: Extract<LabReply, { type: 'opened' }>): void {
    const { shownTerminal, terminals } = this.#state;
    terminals.value = [...reply.terminals, ...this.#externalTerminals.keys()];
    if (!terminals.value.includes(shownTerminal.value)) shownTerminal.value = reply.firstTerminal;
  }

  handleOutput(reply: Extract<LabReply, { type: 'output' }>): void {
    this.feed(reply.terminal).push(reply.text);
    for (const listener of this.#state.onOutput) listener(reply.terminal, reply.text);
    // Do this last, because seeing a prompt makes the watcher type the next queued command.
    this.#promptOf(reply.terminal).handleOutput(reply.text);
  }

  #type(terminal: string, keys: string): void {
    const { prompt } = this.#promptOf(terminal);
    const text = (prompt && this.#state.mapKeys?.(terminal, keys, prompt)) ?? keys;
    for (const listener of this.#state.onType) listener(terminal, text);
    // Entering a new line clears the message about the previous one.
    if (text.includes('\r') && !this.hasWaitingCommand) this.#state.statusMessage.value = '';
    const external = this.#externalTerminals.get(terminal);
    if (external === undefined) this.#send({ type: 'type', terminal, text });
    else external.type(text);
  }

  #promptOf(terminal: string): PromptWatcher {
    let prompt = this.#prompts.get(terminal);
    if (prompt === undefined) {
      prompt = new PromptWatcher((text) => this.#type(terminal, text));
      this.#prompts.set(terminal, prompt);
    }
    return prompt;
  }
}
