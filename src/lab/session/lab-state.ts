import { batch, computed, signal, type Signal } from '@preact/signals';
import type { FileLocation } from '../../../labs/host/protocol/files.ts';
import type {
  ClockState,
  CommandTrace,
  Fault,
  LabReply,
  OpenRequest,
  Scene,
  StepResult,
  Story,
  Traffic,
} from '../../../labs/host/protocol/protocol.ts';
import type { SectionLines } from '../../../labs/host/protocol/lab-file.ts';
import type { IncidentReply } from '../../../labs/host/protocol/incident.ts';
import { applySceneReply } from '../../../labs/host/protocol/scene.ts';
import type { Prompt } from '../../../labs/host/protocol/shells.ts';
import type { SshState } from '../../../labs/host/protocol/ssh.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';
import { DiagramState } from '../../diagram/diagram-state.ts';
import { readFastForward } from './fast-forward.ts';
import type { Failure } from './lab-failure.ts';
import { bootOf, runPhaseOf, type Phase } from './phase.ts';
import type { LabRecord } from './records/record-format.ts';
import type { UrlOptions } from './records/record-store.ts';
import { TerminalSize } from './terminal/terminal-size.ts';
import { UnseenRoutes } from './unseen-routes.ts';
import { isOnPuzzleStep, WhyState } from './why-state.ts';

/** The pane to show when the window only has room for one. */
export type LabPane = 'ticket' | 'picture' | 'terminal';

export type Disclosure = 'all' | 'symptoms' | 'none';

/** A shared lab that hasn't been opened yet, or the reason why it can't be. */
export type Invitation = LabRecord | { readonly problem: string };

/** A section of a Markdown lab that has no check. Without commands, it has no `lines`. */
export interface UncheckedSection {
  readonly title: string;
  readonly lines?: SectionLines;
}

/** What a lab runs before the reader takes over: a saved run, a script or the earlier steps. */
const PREPARATIONS = ['replay', 'script', 'step'] as const;

/** The diagram of a lesson with this many hosts needs more than its usual room. */
export const CROWDED_HOSTS = 10;

/** The clock before the lab has started. */
const STOPPED: ClockState = { nowUs: 0, speed: 1, isBusy: false, isAsleep: false };

/** The signals and events that a lab's components read. `LabSession` keeps them up to date. */
export class LabState {
  readonly words: LessonText;
  readonly phase = signal<Phase>({ name: 'closed' });
  readonly boot = computed(() => bootOf(this.phase.value));
  /** The cluster on screen has booted, although a rewind may be about to replace it. */
  readonly isReady = computed(() => this.boot.value === 'ready');
  /** Actions take effect at once, and whatever the lab reports is new. */
  readonly isLive = computed(() => this.phase.value.name === 'live');
  readonly failure = computed(() => {
    const phase = runPhaseOf(this.phase.value);
    return phase.name === 'failed' ? phase.failure : undefined;
  });
  /** Why the last rewind couldn't load its lab. The current one is still running. */
  readonly rewindFailure = signal<Failure | undefined>(undefined);
  readonly terminals = signal<readonly string[]>([]);
  readonly shownTerminal = signal('');
  /** By terminal, for those that are running ssh. */
  readonly ssh = signal<Readonly<Record<string, SshState>>>({});
  readonly terminalSize = new TerminalSize();
  readonly isCrowded = computed(
    () => this.terminals.value.length >= CROWDED_HOSTS && this.words.steps.length > 0,
  );
  readonly isFilesShown = signal(false);
  /** Whether the Files pane, when shown, takes the diagram's place instead of the terminal's. */
  readonly isFilesEnlarged = signal(false);
  readonly isFilesAbove = computed(() => this.isFilesShown.value && this.isFilesEnlarged.value);
  /** A file that the chapter's text has asked the Files pane to open. */
  readonly wantedFile = signal<FileLocation | undefined>(undefined);
  /** What the reader wants of the WebContainer, until that begins. `ask` asks for consent. */
  readonly containerRequest = signal<'ask' | 'start' | 'stop' | undefined>(undefined);
  readonly shownPart: Signal<LabPane>;
  readonly scene = signal<Scene | undefined>(undefined);
  readonly diagram = new DiagramState();
  readonly steps = signal<readonly StepResult[]>([]);
  /** How far the steps had got when the reader left, to show while the lab catches up. */
  readonly lastSteps = signal<readonly StepResult[] | undefined>(undefined);
  /** The first step that hasn't passed. */
  readonly currentStep = computed(
    () => this.steps.value.find(({ state }) => state === 'current')?.id,
  );
  /** The step on the card, or undefined for the completion message. Set it with `showStep`. */
  readonly shownStep = signal<string | undefined>(undefined);
  /** Set while the card shows this instead of `shownStep`. */
  readonly shownSection = signal<UncheckedSection | undefined>(undefined);
  readonly isFastForwardOn = signal(readFastForward());
  readonly clock = signal(STOPPED);
  /** Incremented on every start of the lab, and used as a key for per-run state. */
  readonly run = signal(0);
  /** What this run was asked to start with, if anything. */
  preparation: (typeof PREPARATIONS)[number] | undefined;
  /** How much of a replay or a setup is done, from 0 to 1. Undefined if neither is running. */
  readonly replayed = signal<number | undefined>(undefined);
  /** The step that the URL asked to start at, if any. */
  readonly firstStep: string | undefined;
  /** True if the lab came from a step link or a shared link, and so is saved separately. */
  readonly isBeside: boolean;
  /** The shared lab in the URL, until the reader agrees to open it. */
  readonly invitation = signal<Invitation | undefined>(undefined);
  /** The status message for the reader, for example about the latest fault. */
  readonly statusMessage = signal('');
  readonly onTraffic = new Set<(traffic: readonly Traffic[]) => void>();
  readonly routes = new UnseenRoutes();
  /** Listeners for requests between the cluster's components. See request-feed.ts. */
  readonly onRequestLog = new Set<(reply: Extract<LabReply, { type: 'wire' | 'body' }>) => void>();
  /** The trace that is armed or on screen. */
  readonly trace = signal<CommandTrace | undefined>(undefined);
  /** What the open Inside view shows. */
  readonly story = signal<Story | undefined>(undefined);
  readonly why: WhyState;
  /** Set by a page that hides the diagram or its status, because they'd give an answer away. */
  readonly isCovered = signal(false);
  /** How much the sentence and the strips may tell without spoiling a puzzle. */
  readonly disclosure = computed((): Disclosure => {
    if (this.isCovered.value) return 'none';
    if (this.isSolutionShown.value) return 'all';
    return this.why.isPuzzleOpen.value || isOnPuzzleStep(this) ? 'symptoms' : 'all';
  });
  /** The page shows an incident's solution, although the lab itself may not know that. */
  readonly isSolutionShown = signal(false);
  onFile: ((reply: Extract<LabReply, { type: 'file' }>) => void) | undefined;
  onIncident: ((reply: IncidentReply) => void) | undefined;
  readonly onOutput = new Set<(terminal: string, text: string) => void>();
  /** Called for all terminal input, whether from the keyboard or a button. */
  readonly onType = new Set<(terminal: string, text: string) => void>();
  /** May replace the keys that are typed at a shell's prompt. */
  mapKeys: ((terminal: string, keys: string, prompt: Prompt) => string) | undefined;
  readonly onCommand = new Set<(line: string, code: number) => void>();
  readonly onFault = new Set<(fault: Fault) => void>();
  /** Called when the page unloads, or replaces this lab with another. */
  readonly onLeave = new Set<() => void>();
  /** Called when a rewind puts a step on the card, so that the text can follow. */
  readonly onNavigate = new Set<(step: string | undefined) => void>();

  constructor(words: LessonText, addressed: UrlOptions) {
    this.words = words;
    const hasTask = words.steps.length > 0 || addressed.problem !== undefined;
    this.shownPart = signal(hasTask ? 'terminal' : 'picture');
    this.why = new WhyState(this);
    this.firstStep = addressed.step;
    this.isBeside = addressed.step !== undefined || addressed.link !== undefined;
  }

  showFile(location: FileLocation): void {
    batch(() => {
      this.shownPart.value = 'terminal';
      this.isFilesShown.value = true;
      this.wantedFile.value = location;
    });
  }

  /** Handles the replies that only update a signal or call listeners. */
  protected show(reply: LabReply): void {
    switch (reply.type) {
      case 'command':
        if (reply.why) this.why.handleTyped();
        else this.why.handleCommand(reply.line, reply.code);
        for (const listener of this.onCommand) listener(reply.line, reply.code);
        return;
      case 'last-command':
        return this.why.handleCommand(reply.line, reply.code);
      case 'scene':
        this.scene.value = applySceneReply(this.scene.peek(), reply);
        for (const see of this.onTraffic) see(reply.traffic);
        return;
      case 'routes':
        // Where a request stops is the answer to most puzzles.
        if (this.disclosure.peek() === 'all') this.routes.add(reply.routes);
        return;
      case 'wire':
      case 'body':
        for (const listener of this.onRequestLog) listener(reply);
        return;
      case 'solving-in':
        this.shownTerminal.value = reply.terminal;
        return;
      case 'trace':
        this.trace.value = reply.trace;
        return;
      case 'inside':
        this.story.value = reply.story;
        return;
      case 'why':
        return this.why.handleAnswer(reply.answer, reply.experiment);
      case 'why-replaying':
        this.why.replayShare.value = reply.nowUs / reply.endUs;
        return;
      case 'logs':
        this.diagram.logs.value = reply;
        return;
      case 'file':
        return this.onFile?.(reply);
      case 'incident-brief':
      case 'incident-status':
      case 'incident-timeline':
        return this.onIncident?.(reply);
      case 'replaying':
        this.replayed.value = Math.min(1, reply.nowUs / reply.endUs);
        return;
      default:
    }
  }

  /** Clears everything that belongs to the previous run, before `request` opens the next. */
  protected reset(request: OpenRequest): void {
    this.preparation = PREPARATIONS.find((name) => request[name] !== undefined);
    batch(() => {
      this.rewindFailure.value = undefined;
      // Set the first terminal now, so that it opens while the hosts boot. A restored lab keeps the
      // selected terminal, because the reader may be typing in it.
      if (this.run.value === 0) {
        this.terminals.value = [this.words.firstTerminal];
        this.shownTerminal.value = this.words.firstTerminal;
      }
      this.scene.value = undefined;
      this.steps.value = [];
      this.ssh.value = {};
      this.clock.value = STOPPED;
      this.statusMessage.value = '';
      this.trace.value = this.story.value = this.why.failedClient.value = undefined;
      this.replayed.value = this.preparation && 0;
      this.routes.clear();
      this.run.value++;
    });
  }
}
