import type { LabReply, LabRequest } from '../../../labs/host/protocol/protocol.ts';
import { nameSetupMarks } from '../../../labs/host/protocol/setup-mark.ts';
import type { Failure } from './lab-failure.ts';
import type { LabState } from './lab-state.ts';
import type { QueueTarget } from './queue/action-queue.ts';
import { endsLine, formatCommandKeys, Shells } from './terminal/shells.ts';
import { TerminalFeed } from './terminal/terminal-feed.ts';

/** A terminal that isn't on a simulated host, such as the WebContainer's shell. */
export interface ExternalTerminal {
  readonly feed: TerminalFeed;
  readonly type: (text: string) => void;
  readonly resize: (columns: number, rows: number) => void;
}

/** The page's side of a lab's terminals: their keys, their output and their prompts. */
export class LabTerminals implements QueueTarget {
  /** A lab that shows no terminal is always 'ready'. */
  screen: 'loading' | 'ready' | Failure = 'ready';
  shells = new Shells();
  readonly #state: LabState;
  readonly #send: (request: LabRequest) => void;
  readonly #feeds = new Map<string, TerminalFeed>();
  readonly #externalTerminals = new Map<string, ExternalTerminal>();

  constructor(state: LabState, send: (request: LabRequest) => void) {
    this.#state = state;
    this.#send = send;
  }

  /** Forgets the previous run's output and prompts. External terminals stay open. */
  reset(): void {
    this.#feeds.clear();
    this.shells = new Shells();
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

  isLive(): boolean {
    return this.#state.isLive.peek() && this.screen === 'ready';
  }

  hasHost(name: string): boolean {
    return this.#state.terminals.peek().includes(name);
  }

  hasPrompt(terminal: string): boolean {
    return this.shells.promptOf(terminal) !== undefined;
  }

  typeKeys(terminal: string, keys: string): void {
    const prompt = this.shells.promptOf(terminal);
    this.#type(terminal, (prompt && this.#state.mapKeys?.(terminal, keys, prompt)) ?? keys);
  }

  typeCommand(terminal: string, command: string, id: number): void {
    this.#type(terminal, formatCommandKeys(command), id);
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

  handleShells(reply: Extract<LabReply, { type: 'shells' }>): void {
    const { ssh = {} } = reply;
    this.shells.handleReply(reply);
    // Each prompt brings a reply, and most shouldn't redraw the tabs.
    if (JSON.stringify(ssh) !== JSON.stringify(this.#state.ssh.peek())) this.#state.ssh.value = ssh;
  }

  handleOutput(reply: Extract<LabReply, { type: 'output' }>): void {
    const text = nameSetupMarks(reply.text, this.#state.words.steps);
    this.feed(reply.terminal).push(text);
    for (const listener of this.#state.onOutput) listener(reply.terminal, text);
  }

  #type(terminal: string, text: string, id?: number): void {
    for (const listener of this.#state.onType) listener(terminal, text);
    const external = this.#externalTerminals.get(terminal);
    if (external) return external.type(text);
    this.#send({ type: 'type', terminal, text });
    if (endsLine(text)) this.#send(this.shells.usePrompt(terminal, id));
  }
}
