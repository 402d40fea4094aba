import { computed } from '@preact/signals';
import type { SectionLines } from '../../../../labs/host/protocol/lab-file.ts';
import type { Fault, LabRequest } from '../../../../labs/host/protocol/protocol.ts';
import { disconnectKeysOf, type Freeze } from '../../../../labs/host/protocol/ssh.ts';
import { hostsOf } from '../../../diagram/scene/fault-hosts.ts';
import { formatFault } from '../../../ui/format-fault.ts';
import type { LabState } from '../lab-state.ts';
import type { StepNavigator } from '../step-navigator.ts';
import { CLEAR_LINE_KEYS } from '../terminal/shells.ts';
import type { Action, ActionListener } from './action.ts';
import type { ActionQueue } from './action-queue.ts';

export interface FaultOptions extends Pick<ActionListener, 'onEnd'> {
  /** For a fault in a text, which belongs between the commands around it. */
  readonly isInOrder?: boolean;
  /** What to call a fault that the reader has to find. */
  readonly name?: string;
}

const WAITING = 'Waiting for the prompt';

/** Queues each kind of action, and brings its effect into view. */
export class ReaderActions {
  readonly #lab: LabState;
  readonly #queue: ActionQueue;
  readonly #navigator: StepNavigator;
  readonly #send: (request: LabRequest) => void;
  /** By terminal, the freeze that Disconnect's keys are on their way to end. */
  readonly #ending = new Map<string, Freeze>();

  constructor(
    lab: LabState,
    queue: ActionQueue,
    navigator: StepNavigator,
    send: (request: LabRequest) => void,
  ) {
    this.#lab = lab;
    this.#queue = queue;
    this.#navigator = navigator;
    this.#send = send;
    const waitMessage = computed(() => formatWait(lab, queue.waiting.value[0]));
    // A new action clears the message, so it's set again whenever the queue changes.
    for (const cause of [queue.waiting, waitMessage]) {
      cause.subscribe(() => this.#explainWait(waitMessage.peek()));
    }
    lab.ssh.subscribe((ssh) => {
      for (const [terminal, { escape, host }] of this.#ending) {
        const freeze = ssh[terminal]?.freeze;
        if (freeze?.host !== host || freeze.escape !== escape) this.#ending.delete(terminal);
      }
    });
  }

  add(action: Action): void {
    if (this.#lab.phase.peek().name !== 'failed') this.#queue.add(action);
    // The terminal itself says that it's locked.
    else if (action.kind !== 'keys') this.#queue.refuse(action, 'failed');
  }

  type(terminal: string, text: string): void {
    // If Disconnect's keys were lost, any other key makes the button work again.
    this.#ending.delete(terminal);
    // The keys from before the lab's code had loaded come all at once, and Ctrl-C cancels some.
    const interruptAt = this.#lab.isLive.peek() ? -1 : text.lastIndexOf('\x03');
    if (interruptAt > 0) {
      this.type(terminal, text.slice(0, interruptAt));
      return this.type(terminal, text.slice(interruptAt));
    }
    const onStart = (): void => {
      if (!text.includes('\r')) return;
      this.#navigator.handleCommand('keyboard');
      this.#clearMessage();
    };
    this.add({ kind: 'keys', terminal, text, onStart });
  }

  disconnect(terminal: string): void {
    const { isLive, ssh } = this.#lab;
    const freeze = ssh.peek()[terminal]?.freeze;
    // Keys that waited for a rewind, or a second click's, would land at a working prompt.
    // The lab goes on reporting the freeze until the keys have crossed any outer sessions.
    if (freeze === undefined || !isLive.peek() || this.#ending.has(terminal)) return;
    this.type(terminal, disconnectKeysOf(freeze));
    if (ssh.peek()[terminal]?.freeze) this.#ending.set(terminal, freeze);
  }

  /** Types a command without entering it. It waits for a frozen ssh session to end. */
  draftCommand(text: string, terminal: string): void {
    const isFrozen = this.#lab.ssh.peek()[terminal]?.freeze !== undefined;
    if (isFrozen) this.add({ kind: 'command', terminal, text, isDraft: true });
    else this.type(terminal, CLEAR_LINE_KEYS + text);
  }

  runCommand(text: string, terminal: string, listener: ActionListener = {}): void {
    const { isFilesShown, shownPart, shownTerminal, terminals } = this.#lab;
    const show = (): void => {
      shownTerminal.value = terminal;
      isFilesShown.value = false;
    };
    // A lab that's still starting hasn't listed its hosts.
    const isListed = terminals.peek().includes(terminal);
    shownPart.value = 'terminal';
    if (isListed) show();
    const onStart = (): void => {
      if (!isListed) show();
      this.#navigator.handleCommand('button');
      this.#clearMessage();
      listener.onStart?.();
    };
    this.add({ ...listener, kind: 'command', terminal, text, onStart });
  }

  fault(fault: Fault, message: string, options: FaultOptions = {}): void {
    const { onFault, shownPart, statusMessage, terminals } = this.#lab;
    const hosts = hostsOf(fault);
    shownPart.value = 'picture';
    this.add({
      ...options,
      kind: 'request',
      name: options.name ?? formatFault(fault),
      hosts,
      onStart: () => {
        this.#navigator.handleCommand('button');
        this.#send({ type: 'fault', fault });
        statusMessage.value = message;
        for (const listener of onFault) listener(fault);
      },
      onEnd: (outcome) => {
        if (outcome.status === 'dropped' && outcome.reason === 'no-host') {
          const missing = hosts.find((name) => !terminals.peek().includes(name));
          const where = 'it’s in the chapter’s other cluster.';
          statusMessage.value = `This cluster has no \`${missing}\`: ${where}`;
        }
        options.onEnd?.(outcome);
      },
    });
  }

  skip(seconds: number): void {
    const onStart = (): void => this.#send({ type: 'skip', byUs: seconds * 1_000_000 });
    this.add({ kind: 'request', name: `Skip ahead ${seconds} seconds`, onStart });
  }

  solve(step: string, isSetup: boolean): void {
    const title = this.#lab.words.steps.find(({ id }) => id === step)?.title;
    const request = { type: 'solve', step, ...(isSetup && { isSetup }) } as const;
    this.#addSolution(`${isSetup ? 'Set up' : 'Solve'} “${title}”`, request);
  }

  solveSection(title: string, lines: SectionLines): void {
    this.#addSolution(`Solve “${title}”`, { type: 'solve-section', lines });
  }

  #addSolution(name: string, request: LabRequest): void {
    const { isFilesShown, shownPart, shownTerminal, words } = this.#lab;
    isFilesShown.value = false;
    shownPart.value = 'terminal';
    const onStart = (): void => {
      shownTerminal.value = words.firstTerminal;
      this.#clearMessage();
      this.#navigator.handleSolve();
      this.#send(request);
    };
    this.add({ kind: 'request', name, onStart });
  }

  /** It was about the previous action. */
  #clearMessage(): void {
    this.#lab.statusMessage.value = '';
  }

  #explainWait(message: string | undefined): void {
    const { statusMessage } = this.#lab;
    if (message !== undefined) statusMessage.value = message;
    else if (statusMessage.peek().startsWith(WAITING)) this.#clearMessage();
  }
}

/** Ctrl-C does nothing in a frozen ssh session, or on a host without power. */
function formatWait(lab: LabState, first: Action | undefined): string | undefined {
  if (first?.kind !== 'command') return undefined;
  const { terminal } = first;
  const waiting = `${WAITING} on ${terminal}`;
  if (lab.ssh.value[terminal]?.freeze) return `${waiting}. Disconnect its frozen ssh session.`;
  const machine = lab.scene.value?.machines.find(({ name }) => name === terminal);
  if (machine?.isOn === false) return `${waiting}, which is powered off.`;
  return `${waiting}. Press Ctrl-C to stop the running command.`;
}
