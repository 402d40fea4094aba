import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import type { Experiment } from '../../../labs/host/protocol/experiment.ts';
import type { Scene, WhyAnswer, WhyQuery } from '../../../labs/host/protocol/protocol.ts';
import { namesCulprit } from './culprit.ts';
import type { LabState } from './lab-state.ts';

const WITHHELD = {
  question: 'Why?',
  summary: 'The answer would give away a step that you haven’t done yet.',
  outcome: 'refused',
  links: [],
  next: [],
} as const;

/** A question, and its subject in words that can follow “Explain”. */
export interface WhyTopic {
  readonly name: string;
  readonly query: WhyQuery;
}

interface WhyReply {
  readonly answer: WhyAnswer;
  readonly atUs: number;
  /** Set if replays have yet to check the answer's causes. */
  readonly experiment: Experiment | undefined;
}

export const WHOLE_CLUSTER: WhyTopic = { name: 'the whole cluster', query: { subject: 'cluster' } };

/** A command's end and the scene that shows its effect arrive separately, but are one event. */
const SAME_EVENT_MS = 1_000;

type Candidate = 'selection' | 'command' | 'sentence';

const QUERY_FIELDS = ['subject', 'namespace', 'atUs', 'event'] as const;

/** The reader's open *Why?* question, and whether they may ask one. */
export class WhyState {
  readonly query = signal<WhyQuery | undefined>(undefined);
  /** Undefined until the lab has replied. */
  readonly reply = signal<WhyReply | undefined>(undefined);
  /** How much of the lab has been replayed for the reply, from 0 to 1, if that takes a while. */
  readonly replayShare = signal<number | undefined>(undefined);
  /** The sentence or a strip has changed since the reply. It stays set until the next one. */
  readonly isOutdated = signal(false);
  /** Set by the page, for a puzzle that the lab's steps don't declare. */
  readonly isPuzzleOpen = signal(false);
  /** Set by the page while a prediction has no verdict, which “What would stop it” could give. */
  readonly awaitsVerdict = signal(false);
  /** Set by the inspector while it's on screen. */
  readonly selection = signal<WhyTopic | undefined>(undefined);
  /** The client that the latest command line ran, if that failed. */
  readonly failedClient = signal<string | undefined>(undefined);
  /** What the button could be about, newest first. */
  readonly newest = signal<readonly Candidate[]>(['sentence']);
  readonly isOffered: ReadonlySignal<boolean>;
  /** What had the focus when the reader asked. */
  opener: Element | null | undefined;
  readonly #lab: LabState;
  #lead: string | undefined;
  #present: string | undefined;
  #failedMs = -Infinity;

  constructor(lab: LabState) {
    this.#lab = lab;
    this.isOffered = computed(
      () =>
        lab.isReady.value &&
        lab.diagram.hasInside.value &&
        !lab.isCovered.value &&
        !this.isPuzzleOpen.value &&
        !isOnPuzzleStep(lab),
    );
    // This also ends an answer with its run, whose inputs its causes refer to.
    this.isOffered.subscribe((isOffered) => isOffered || this.close());
    this.selection.subscribe((topic) => topic && this.#promote('selection'));
  }

  close(): void {
    batch(() => (this.query.value = this.reply.value = undefined));
  }

  /** The button is hidden while *Why?* isn't offered, but `why` can always be typed. */
  handleTyped(): void {
    if (this.isOffered.peek()) return;
    this.#lab.statusMessage.value = 'Why? is off for now, because it could give away the answer.';
  }

  /** Drops a reply to a question that has been closed or replaced since. */
  handleAnswer(answer: WhyAnswer, experiment?: Experiment): void {
    const { query } = answer;
    if (QUERY_FIELDS.some((field) => query[field] !== this.query.peek()?.[field])) return;
    const isSpoiler = namesCulprit(this.#lab, JSON.stringify(answer));
    this.isOutdated.value = false;
    this.reply.value = {
      answer: isSpoiler ? { query, ...WITHHELD } : answer,
      atUs: this.#lab.clock.peek().nowUs,
      experiment: isSpoiler ? undefined : experiment,
    };
  }

  handleCommand(line: string, code: number): void {
    this.failedClient.value = findFailedClient(line, code);
    if (!this.failedClient.peek()) return;
    this.#failedMs = performance.now();
    this.#promote('command');
  }

  /** Takes the bold part of the present's sentence. The first after a lab has opened is no news. */
  handleSentence(lead: string | undefined): void {
    const isNews = lead !== undefined && this.#lead !== undefined && lead !== this.#lead;
    this.#lead = lead;
    if (!isNews) return;
    const isOwnEffect =
      this.newest.peek()[0] === 'command' && performance.now() - this.#failedMs < SAME_EVENT_MS;
    this.#promote('sentence');
    if (isOwnEffect) this.#promote('command');
  }

  /** Takes what the screen says about the present, which an open answer mustn't contradict. */
  handlePresent(
    sentence: { readonly lead: string; readonly tone: string } | undefined,
    health: Scene['health'],
  ): void {
    if (!sentence) return;
    const before = this.#present;
    this.#present = [sentence.lead, sentence.tone, health?.api?.level, health?.app?.level].join();
    if (before === undefined || before === this.#present) return;
    if (this.query.peek()?.atUs === undefined) this.isOutdated.value = true;
  }

  #promote(candidate: Candidate): void {
    this.newest.value = [candidate, ...this.newest.peek().filter((one) => one !== candidate)];
  }
}

export function isOnPuzzleStep({ shownStep, steps, words }: LabState): boolean {
  const step = words.steps.find(({ id }) => id === shownStep.value);
  if (!(step?.isUnguided ?? step?.suspects ?? step?.culprit)) return false;
  const result = steps.value.find(({ id }) => id === step.id);
  // A passed step has a count of tasks only while the reader is retrying it.
  return result?.state !== 'passed' || result.tasksDone !== undefined;
}

const CLIENT =
  /(?:^|[\s;&|("'])(kubectl|etcdctl|kubeadm|curl|wget|nc|ping|nslookup|dig|crictl)(?:\s|$)/;
const EXIT = { notExecutable: 126, notFound: 127, interrupted: 130, ssh: 255 };

/** Goes by the line alone, so that a typo doesn't download the rules. */
export function findFailedClient(line: string, code: number): string | undefined {
  if (code === 0 || code === EXIT.notExecutable || code === EXIT.notFound) return undefined;
  // Ctrl-C is the normal way to end these, and a pipeline's exit code is its last program's.
  if (code === EXIT.interrupted && /\b(watch|ping|while)\b| -w\b|logs.* --?f/.test(line))
    return undefined;
  if (/\|\s*grep[^|;&]*$/.test(line)) return undefined;
  if (code === EXIT.ssh && /^\s*ssh\s/.test(line)) return 'ssh';
  // The exit code of a list is its last command's.
  const commands = line.replace(/^\s*k\s/, 'kubectl ').split(';');
  return commands.map((command) => CLIENT.exec(command)?.[1]).findLast(Boolean);
}
