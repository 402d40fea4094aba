/*
 * The state of the text beside a lab: the selected step, the ticks, the predictions and which
 * explanations are shown. The page is drawn from it, and nothing reads it back from the DOM.
 * It works without the lab, which may still be loading or, on a phone, may never open.
 */
import type { SectionLines } from '../../../labs/host/protocol/lab-file.ts';
import { hasPassed, type LabStep } from '../../progress/passed-steps.ts';
import { readRunTicks, readTicks } from '../../progress/ticks.ts';
import { pageKey } from '../../questions/answers.ts';
import { readTabText, writeTabText } from '../../storage/tab-storage.ts';
import { Prediction, readChoice, type Place, type Question } from './prediction.ts';

export interface ChapterStep {
  readonly title: string;
  /** The id of the element where the step's text begins. */
  readonly anchor: string;
  /** The lab's step. Undefined for a section that's only read. */
  readonly id?: string | undefined;
  readonly lab?: string | undefined;
  /** For a Markdown lab's section that has commands, but no check. */
  readonly lines?: SectionLines;
  /** A reader who has passed this step of Essentials can finish the chapter without this one. */
  readonly original?: LabStep | undefined;
  readonly quiz?: readonly Question[];
}

/**
 * How the text follows a selection: straight to the step, to the unread end of the step before,
 * or to the step unless it's already being read. Without one, the text stays where it is.
 */
export type TextScroll = 'jump' | 'read-on' | 'return';

interface Options {
  readonly at?: number;
  /** A lab that counts only the ticks of one saved run: see `readRunTicks`. */
  readonly separate?: { readonly lab: string; readonly name: string } | undefined;
  /** For a chapter that reloads to change its cluster, which mustn't lose the sections read. */
  readonly keepsVisits?: boolean;
}

export class Chapter {
  steps: readonly ChapterStep[] = [];
  at = 0;
  /** Whether a step has been selected since the page loaded. */
  isChosen = false;
  /** Returns true if the step is in another document, which it then opens. */
  leaveFor: ((at: number) => boolean) | undefined;
  readonly predictions: Prediction[] = [];
  readonly onStepsChange = new Set<() => void>();
  readonly onSelect = new Set<(move?: TextScroll) => void>();
  /** Called after any change, including a selection. */
  readonly onChange = new Set<() => void>();
  /** Called when a new tick uncovers a step's explanation. */
  readonly onExplain = new Set<(at: number) => void>();
  #options: Options = {};
  #run: { readonly lab: string | undefined; readonly passed: readonly string[] } | undefined;
  #ticks: readonly boolean[] = [];
  #justPassed: string | undefined;
  /** These stay revealed through a rewind, so the text doesn't vanish while it's being read. */
  readonly #revealed = new Set<number>();
  /** The anchors of the steps that have been selected. */
  #visited = new Set<string>();
  /** Next was pressed before the steps were known, as while a Markdown lab's file is read. */
  #isNextWaiting = false;

  setSteps(steps: readonly ChapterStep[], options: Options = {}): void {
    this.steps = steps;
    this.at = options.at ?? 0;
    this.#options = options;
    this.#ticks = [];
    this.#revealed.clear();
    this.#visited = new Set(options.keepsVisits ? readTabText(pageKey('visits'))?.split(' ') : []);
    this.#visit();
    for (const listener of this.onStepsChange) listener();
    this.refresh();
    if (this.#isNextWaiting) this.goForward();
  }

  /** For a step whose lab depends on an answer. */
  setLab(at: number, lab: string | undefined): void {
    this.steps = this.steps.with(at, { ...this.steps[at]!, lab });
    this.refresh();
  }

  select(at: number, move?: TextScroll): void {
    if (this.steps[at] === undefined || (move && this.leaveFor?.(at))) return;
    this.at = at;
    this.isChosen = true;
    this.#visit();
    this.#notify();
    for (const listener of this.onSelect) listener(move);
  }

  /** The text after an experiment explains it, so don't skip it for a step that just passed. */
  goForward(): void {
    this.#isNextWaiting = this.steps.length === 0;
    const hasJustPassed = this.#justPassed && this.steps[this.at]?.id === this.#justPassed;
    this.select(this.at + 1, hasJustPassed ? 'read-on' : 'jump');
  }

  /** The open lab's passed steps replace its stored ticks. */
  setRun(lab: string | undefined, passed: readonly string[], justPassed?: string): void {
    this.#run = { lab, passed };
    this.#justPassed = justPassed ?? this.#justPassed;
    this.refresh();
  }

  closeRun(): void {
    this.#run = this.#justPassed = undefined;
    this.refresh();
  }

  /** A verdict that has been shown stays, since the reader can't guess again. */
  startOver(lab: string): void {
    for (const [at, step] of this.steps.entries()) if (step.lab === lab) this.#revealed.delete(at);
    this.#visited.clear();
    if (this.#options.keepsVisits) writeTabText(pageKey('visits'), undefined);
    this.closeRun();
  }

  /** Call when the stored progress or answers may have changed. */
  refresh(): void {
    const before = this.#ticks;
    const labs = new Set(this.steps.map(({ lab }) => lab));
    const ticks = new Map([...labs].map((lab) => [lab, this.ticksOf(lab)]));
    this.#ticks = this.steps.map(({ id, lab }) => ticks.get(lab)!.includes(id!));
    const fresh = [...this.steps.keys()].filter((at) => this.#ticks[at] && !before[at]);
    const explained = fresh.filter((at) => !this.#revealed.has(at));
    for (const at of fresh) this.#uncover(at);
    this.#notify();
    for (const at of explained) for (const listener of this.onExplain) listener(at);
  }

  ticksOf(lab: string | undefined): readonly string[] {
    if (this.#run && this.#run.lab === lab) return this.#run.passed;
    if (lab === undefined) return [];
    const { separate } = this.#options;
    return separate?.lab === lab ? (readRunTicks(separate.name) ?? []) : readTicks(lab);
  }

  isTicked(at: number): boolean {
    return this.#ticks[at] === true;
  }

  /** Whether the step counts as done only because the reader did it in Essentials. */
  isRepeat(at: number): boolean {
    return !this.isTicked(at) && hasPassed(this.steps[at]!.original);
  }

  /** A section without a task or a quiz is done once the reader has moved on from it. */
  isDone(at: number): boolean {
    const { anchor, id, quiz } = this.steps[at]!;
    if (id !== undefined) return this.isTicked(at) || this.isRepeat(at);
    if (quiz?.length) return quiz.every((question) => readChoice(question) !== undefined);
    const furthest = this.steps.findLastIndex((step) => this.#visited.has(step.anchor));
    return at < this.#ticks.lastIndexOf(true) || (this.#visited.has(anchor) && at < furthest);
  }

  isRevealed(at: number): boolean {
    return this.isTicked(at) || this.#revealed.has(at);
  }

  reveal(at: number): void {
    this.#uncover(at);
    this.#notify();
  }

  /** Shows the verdicts of a page's guesses. */
  answer(at: number): void {
    for (const one of this.#onPage(at)) if (one.state === 'guessed') one.show();
  }

  addPrediction(question: Question, place: Place): Prediction {
    const prediction = new Prediction(question, place);
    prediction.onChange.add(() => this.#notify());
    this.predictions.push(prediction);
    return prediction;
  }

  /** The predictions on a stepper's page that its hidden explanation would answer. */
  waitingAt(at: number): Prediction[] {
    return this.isRevealed(at) ? [] : this.#onPage(at).filter(({ state }) => state !== 'shown');
  }

  /** Whether the page's prediction has no guess yet. */
  awaitsGuess(at: number): boolean {
    return this.waitingAt(at).some(({ state }) => state === 'open');
  }

  /** Whether explaining the cluster would give away a prediction, with `shownStep` in the lab. */
  isPuzzleOpen(shownStep: string | undefined): boolean {
    return this.#undecided(shownStep).some(({ state }) => state === 'open');
  }

  /** Whether a prediction there, guessed or not, has yet to show its verdict. */
  awaitsVerdict(shownStep: string | undefined): boolean {
    return this.#undecided(shownStep).length > 0;
  }

  #undecided(shownStep: string | undefined): Prediction[] {
    const inDocument = this.predictions.filter(
      ({ place, state }) =>
        'step' in place && state !== 'shown' && (place.step ?? shownStep) === shownStep,
    );
    return [...this.waitingAt(this.at), ...inDocument];
  }

  #onPage(at: number): Prediction[] {
    return this.predictions.filter(({ place }) => 'page' in place && place.page === at);
  }

  /** A prediction without a guess stays open, for a reader who asked for the explanation. */
  #uncover(at: number): void {
    this.#revealed.add(at);
    this.answer(at);
  }

  #visit(): void {
    const step = this.steps[this.at];
    if (step) this.#visited.add(step.anchor);
    if (this.#options.keepsVisits) writeTabText(pageKey('visits'), [...this.#visited].join(' '));
  }

  #notify(): void {
    for (const listener of this.onChange) listener();
  }
}
