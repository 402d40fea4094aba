/*
 * Everything that the reader has asked for and that hasn't ended. Each action ends exactly once, as
 * done or as dropped with a reason. The queue is on the page, so it outlives a worker.
 *
 * Nothing starts unless the lab is live. Then:
 *
 * - A command waits for its terminal's prompt, or the running program could read it as input.
 * - Keys go straight to that program. But keys that had to wait for the lab weren't meant for it,
 *   so they stay behind the commands that were asked for first.
 * - A request that's `isInOrder` waits for the waiting commands, and later commands wait for it.
 */
import { batch, computed, signal } from '@preact/signals';
import type { Prompt } from '../../../../labs/host/protocol/shells.ts';
import { CLEAR_LINE_KEYS } from '../terminal/shells.ts';
import type { Action, DropReason, Outcome } from './action.ts';
import { formatDropped, nameOf } from './drop-notice.ts';

/** The longest that a request waits for a running command. Some, such as a watch, never end. */
export const COMMAND_WAIT_MS = 10_000;
/** For one terminal. */
export const WAITING_COMMANDS_MAX = 20;
const CTRL_C = '\x03';

/** What the queue needs from its lab. */
export interface QueueTarget {
  isLive(): boolean;
  hasHost(name: string): boolean;
  hasPrompt(terminal: string): boolean;
  typeKeys(terminal: string, text: string): void;
  /** The lab reports the end with `handleCommandEnd`. */
  typeCommand(terminal: string, text: string, id: number): void;
}

interface Entry {
  readonly id: number;
  readonly action: Action;
  /** 'early' is for whichever run is live next. The others belong to the current run. */
  state: 'early' | 'waiting' | 'running' | 'ended';
  /** The commands that must end first. */
  after: readonly Entry[];
  /** The prompt that followed a command. */
  next?: Prompt;
  timer?: ReturnType<typeof setTimeout>;
}

const isUnstarted = ({ state }: Entry): boolean => state === 'early' || state === 'waiting';
const isCommand = ({ action }: Entry): boolean => action.kind === 'command';
const isKeys = ({ action }: Entry): boolean => action.kind === 'keys';
const isInOrder = (action: Action): boolean => action.kind === 'request' && !!action.isInOrder;
const terminalOf = (action: Action): string | undefined =>
  action.kind === 'request' ? undefined : action.terminal;

export class ActionQueue {
  /** What was dropped and why, until the reader's next action in a live lab. */
  readonly notice = signal('');
  /** What waits for the lab to start or rewind. */
  readonly early = signal<readonly Action[]>([]);
  /** What waits for a command, in the order asked. */
  readonly waiting = signal<readonly Action[]>([]);
  /** The early keys, which no terminal has echoed yet. */
  readonly earlyKeys = computed(() =>
    this.early.value.map((one) => (one.kind === 'keys' ? one.text : '')).join(''),
  );
  /** Whether anything early is worth naming, unlike a lone Ctrl-C or an erased line. */
  readonly hasEarlyInput = computed(() => formatDropped(this.early.value, 'undone') !== '');
  readonly #target: QueueTarget;
  #entries: Entry[] = [];
  #nextId = 1;
  #isAdvancing = false;

  constructor(target: QueueTarget) {
    this.#target = target;
  }

  add(action: Action): void {
    const isLive = this.#target.isLive();
    if (isLive && (action.kind !== 'keys' || action.text.includes('\r'))) this.notice.value = '';
    // Someone who presses a button again because nothing happened means it once.
    const last = this.#entries.at(-1);
    if (!isLive && last?.state === 'early' && isSame(last.action, action)) {
      this.#drop([last], 'repeated');
    }
    const ahead = this.#unstartedIn(terminalOf(action)).filter(isCommand);
    if (action.kind === 'command' && ahead.length >= WAITING_COMMANDS_MAX) {
      return this.refuse(action, 'full');
    }
    const isOrdered = action.kind === 'keys' ? this.#orderKeys(action) : isInOrder(action);
    const after = isOrdered ? ahead : [];
    this.#entries.push({ id: this.#nextId++, action, state: 'early', after });
    this.advance();
  }

  /** Drops an action without queuing it. */
  refuse(action: Action, reason: DropReason): void {
    this.#drop([{ id: 0, action, state: 'early', after: [] }], reason);
  }

  /** Starts whatever can start. Call when the phase or a prompt has changed. */
  advance(): void {
    // A listener may add an action, which the loop below then finds.
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    try {
      while (this.#target.isLive()) {
        const due =
          this.#entries.find(({ next }) => next) ??
          this.#entries.find((entry) => isUnstarted(entry) && this.#isDue(entry));
        if (due === undefined) break;
        if (due.next) this.#end(due, { status: 'done', next: due.next });
        else this.#start(due);
      }
    } finally {
      this.#isAdvancing = false;
    }
    if (this.#target.isLive()) for (const entry of this.#unstartedIn()) entry.state = 'waiting';
    this.#publish();
  }

  /**
   * The command ends once the lab is live. During a rewind, it's about to be taken back, and its
   * sender mustn't go on to a next one.
   */
  handleCommandEnd(id: number, next: Prompt): void {
    const entry = this.#entries.find((one) => one.id === id);
    if (entry) entry.next = next;
  }

  /** Drops the buttons' actions that haven't started, but not the keys that waited for them. */
  clear(): void {
    this.#drop(
      this.#unstartedIn().filter(({ action }) => nameOf(action) !== undefined),
      'cleared',
    );
    this.advance();
  }

  /** Drops what belongs to the run that has ended. Early actions stay for the next one. */
  dropRun(reason: DropReason): void {
    this.#drop(
      this.#entries.filter(({ state }) => state !== 'early'),
      reason,
    );
  }

  dropEarly(reason: DropReason): void {
    this.#drop(
      this.#entries.filter(({ state }) => state === 'early'),
      reason,
    );
  }

  dropAll(reason: DropReason): void {
    this.#drop(this.#entries, reason);
  }

  /** Returns whether new keys have to wait for their terminal's waiting commands. */
  #orderKeys({ terminal, text }: Extract<Action, { kind: 'keys' }>): boolean {
    const held = this.#unstartedIn(terminal).filter((one) => isKeys(one) && one.after.length > 0);
    if (text.includes(CTRL_C)) {
      // Until the lab is live, a button's host may have no tab to press Ctrl-C in.
      const pending = this.#unstartedIn().filter(
        ({ action, state }) =>
          terminalOf(action) === terminal ||
          (state === 'early' && (action.kind === 'command' || isInOrder(action))),
      );
      // As in a real terminal, Ctrl-C acts at once and discards what was typed ahead.
      this.#drop(this.#target.isLive() ? held : pending, 'interrupted');
      return false;
    }
    if (!this.#target.isLive() || held.some(({ after }) => after.some(isUnstarted))) return true;
    // The running command may be waiting for input, so never keep live keys from it.
    for (const entry of held) entry.after = [];
    return false;
  }

  #isDue(entry: Entry): boolean {
    const { action, after, id } = entry;
    if (this.#lacksHost(action)) return true;
    if (after.some(({ state }) => state !== 'ended')) return false;
    const earlier = this.#unstartedIn().filter((one) => one.id < id);
    const inTerminal = earlier.filter((one) => terminalOf(one.action) === terminalOf(action));
    if (action.kind === 'keys') return !inTerminal.some(isKeys);
    const isBehindRequest = earlier.some((one) => isInOrder(one.action));
    if (action.kind === 'request') return !(action.isInOrder && isBehindRequest);
    return !isBehindRequest && inTerminal.length === 0 && this.#target.hasPrompt(action.terminal);
  }

  #lacksHost(action: Action): boolean {
    const hosts = action.kind === 'request' ? (action.hosts ?? []) : [action.terminal];
    return hosts.some((name) => !this.#target.hasHost(name));
  }

  #start(entry: Entry): void {
    const { action, id } = entry;
    if (this.#lacksHost(action)) return this.#drop([entry], 'no-host');
    entry.state = 'running';
    action.onStart?.();
    if (action.kind === 'keys') this.#target.typeKeys(action.terminal, action.text);
    if (action.kind !== 'command') return this.#end(entry, { status: 'done' });
    if (action.isDraft) {
      this.#target.typeKeys(action.terminal, CLEAR_LINE_KEYS + action.text);
      return this.#end(entry, { status: 'done' });
    }
    entry.timer = setTimeout(() => this.#stopWaitingFor(entry), COMMAND_WAIT_MS);
    this.#target.typeCommand(action.terminal, action.text, id);
  }

  #stopWaitingFor(command: Entry): void {
    for (const entry of this.#entries) {
      if (!isKeys(entry)) entry.after = entry.after.filter((one) => one !== command);
    }
    this.advance();
  }

  #drop(entries: readonly Entry[], reason: DropReason): void {
    const unstarted = entries.filter(isUnstarted).map(({ action }) => action);
    const notice = reason === 'cleared' ? '' : formatDropped(unstarted, reason);
    if (notice !== '') this.notice.value = notice;
    // They all leave first, so that a listener's own action can't start one of them.
    const leaving = new Set(entries);
    this.#entries = this.#entries.filter((one) => !leaving.has(one));
    for (const entry of leaving) {
      this.#end(entry, { status: 'dropped', reason, hasStarted: entry.state === 'running' });
    }
    this.#publish();
  }

  #end(entry: Entry, outcome: Outcome): void {
    if (entry.state === 'ended') return;
    entry.state = 'ended';
    clearTimeout(entry.timer);
    this.#entries = this.#entries.filter((one) => one !== entry);
    entry.action.onEnd?.(outcome);
  }

  /** Without a terminal, all of them. */
  #unstartedIn(terminal?: string): Entry[] {
    return this.#entries.filter(
      (one) => isUnstarted(one) && (terminal === undefined || terminalOf(one.action) === terminal),
    );
  }

  #publish(): void {
    batch(() => {
      for (const state of ['early', 'waiting'] as const) {
        const actions = this.#entries.flatMap((one) => (one.state === state ? one.action : []));
        // Most keys pass straight through, and shouldn't redraw anything.
        if (actions.length + this[state].peek().length > 0) this[state].value = actions;
      }
    });
  }
}

function isSame(one: Action, other: Action): boolean {
  const name = nameOf(one);
  return name !== undefined && name === nameOf(other) && terminalOf(one) === terminalOf(other);
}
