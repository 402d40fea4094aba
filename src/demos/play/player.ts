/* Plays a figure from its recording, or from a live cluster once the reader does anything else. */
import type { ComponentType } from 'preact';
import { EDIT_RULE, type FigureRecording, type Move } from '../../../labs/host/protocol/figure.ts';
import { clearDots } from '../../diagram/dots.ts';
import { prefersReducedMotion } from '../../ui/motion.ts';
import type { DrawingProps } from '../draw/TrafficDrawing.tsx';
import { withdrawFailure } from '../report-failure.ts';
import type { RulePane, RuleRunner } from '../rule/rule-pane.ts';
import { explainFailure } from './demo-worker.ts';
import { FigureView } from './figure-view.ts';
import { launch, setDotsRate } from './flights.ts';
import { LiveRun } from './live-run.ts';
import { Playback, START_AGAIN, type Launch, type Source } from './playback.ts';

export interface PlayerOptions {
  readonly Drawing: ComponentType<DrawingProps>;
  /** One setting for the whole page. */
  readonly isPaused: () => boolean;
  /** The same, as a share of the normal speed. */
  readonly rate: () => number;
}

interface Clock {
  readonly timer?: ReturnType<typeof setTimeout>;
  readonly sinceMs: number;
  readonly rate: number;
}

/** The reader's rule on the live cluster. */
interface Edit {
  readonly source: string;
  /** How many of the trial's moves have been made. Undefined once the reader has done otherwise. */
  moves: number | undefined;
}

export class Player implements RuleRunner {
  rulePane: RulePane | undefined;
  readonly #root: HTMLElement;
  readonly #figure: FigureRecording;
  readonly #playback: Playback;
  readonly #view: FigureView;
  readonly #options: PlayerOptions;
  #live: LiveRun | undefined;
  #edit: Edit | undefined;
  /** Until the reader's next action. */
  #hasLiveFailed = false;
  #isInView = false;
  /** The reader has chosen a step, or a time on the strip. */
  #held: 'step' | { readonly atUs: number } | undefined;
  /** Set while it plays. */
  #clock: Clock | undefined;

  constructor(root: HTMLElement, figure: FigureRecording, options: PlayerOptions) {
    this.#root = root;
    this.#figure = figure;
    this.#playback = new Playback(figure);
    this.#options = options;
    this.#view = new FigureView(root, figure, options.Drawing, (atUs) => {
      this.#held = atUs === undefined ? undefined : { atUs };
      this.update();
    });
    new IntersectionObserver((entries) => {
      this.#isInView = entries.at(-1)!.isIntersecting;
      this.update();
    }).observe(root);
    document.addEventListener('visibilitychange', () => this.update());
    root.dataset['state'] = 'open';
  }

  /** Whether it offers Play instead of Pause. */
  get isStopped(): boolean {
    return this.#options.isPaused() || this.#held !== undefined || this.#takenOver?.isIdle === true;
  }

  /** The one button. It tries an edited rule. After any other live run, it starts again. */
  press(): void {
    if (this.#trialMove) return this.#makeTrialMove(this.#trialMove);
    if (this.#takenOver) return this.reset();
    this.#restart(() => this.#playback.press());
  }

  /** Only for a figure that can't go live: see `listShortcuts`. */
  jumpTo(move: number): void {
    this.#restart(() => this.#playback.jumpTo(move));
  }

  /** An edited rule stays, on a new cluster. */
  reset(): void {
    this.#restart(() => {
      this.#playback.reset();
      this.#live?.follow(this.#playback.log);
      if (!this.#edit) return;
      this.#edit.moves = 0;
      this.#connect().use(EDIT_RULE, this.#playback, this.#edit.source);
    });
  }

  /** The trial starts from the cluster at rest, so that's the one to have ready. */
  prepareEdit(): void {
    if (!this.#edit) this.reset();
    this.#connect();
  }

  runEdit(source: string): void {
    withdrawFailure();
    const edit = this.#edit;
    this.#edit = { source, moves: edit?.moves };
    if (!edit) return this.reset();
    this.#restart(() => this.#connect().use(EDIT_RULE, this.#playback, source));
  }

  dropEdit(): void {
    this.#edit = undefined;
    this.reset();
  }

  use(control: string): void {
    if (this.#isRecorded(control) || this.#trialMove?.uses.join() === control) return this.press();
    if (this.#edit) this.#edit.moves = undefined;
    withdrawFailure();
    this.#restart(() => this.#connect().use(control, this.#playback));
  }

  /** Starts the live cluster, unless the recording has what a control does next. */
  prepare(control: string): void {
    if (!this.#isRecorded(control)) this.#connect();
  }

  step(by: number): void {
    this.#restart(() => this.#playback.step(by), 'step');
  }

  /** Plays on, or from the first step if the last one is showing. */
  resume(): void {
    const { frames } = this.#playback.clip;
    const isOver = this.#held === 'step' && this.#playback.frameIndex === frames.length - 1;
    if (isOver) this.#playback.step(1 - frames.length);
    this.#held = undefined;
    this.#live?.wake();
  }

  /** Catches up with the time that has passed, and then plays on or stops. */
  update(): void {
    const elapsedMs = this.#stopClock();
    const live = this.#takenOver;
    const source: Source = live ?? this.#playback;
    const isWatched = this.#isInView && !document.hidden;
    const isPlaying = isWatched && !this.isStopped;
    const rate = isPlaying ? this.#options.rate() : 0;
    const launches = isPlaying || elapsedMs > 0 ? source.advance(elapsedMs) : [];
    if (!live) this.#live?.follow(this.#playback.log);
    if (!live?.isIdle) this.#live?.setRate(rate);
    this.#show(source, rate);
    this.#moveDots(launches, rate);
    if (!isPlaying) return;

    const waitMs = source.waitMs / rate;
    const next = waitMs < Infinity && { timer: setTimeout(() => this.update(), Math.ceil(waitMs)) };
    this.#clock = { ...next, sinceMs: performance.now(), rate };
  }

  get #takenOver(): LiveRun | undefined {
    return this.#live?.hasTakenOver ? this.#live : undefined;
  }

  get #trialMove(): Move | undefined {
    const moves = this.#edit?.moves;
    if (moves === undefined) return undefined;
    const { trial } = this.#figure.rule!;
    return trial[moves % trial.length];
  }

  #makeTrialMove({ uses }: Move): void {
    this.#edit!.moves!++;
    this.#restart(() => {
      for (const control of uses) this.#connect().use(control, this.#playback);
    });
  }

  #connect(): LiveRun {
    if (this.#live) return this.#live;
    this.#live = new LiveRun(this.#figure.panels[0]!.id, {
      onFrame: () => this.update(),
      onFailure: (message) => this.#handleLiveFailure(message),
    });
    this.#live.follow(this.#playback.log);
    return this.#live;
  }

  #isRecorded(control: string): boolean {
    return !this.#takenOver && this.#playback.nextMove?.uses.join() === control;
  }

  /** The recording plays on from where the cluster took over. The next use starts a new one. */
  #handleLiveFailure(message: string): void {
    const uses = this.#takenOver?.uses;
    const edit = this.#edit;
    this.#live = this.#edit = undefined;
    if (!uses) return;
    this.#restart(() => (this.#hasLiveFailed = true));
    explainFailure(message, () => {
      if (edit) this.runEdit(edit.source);
      else for (const control of uses) this.use(control);
    });
  }

  #restart(change: () => void, held?: 'step'): void {
    this.#stopClock();
    this.#held = held;
    this.#hasLiveFailed = false;
    clearDots(this.#root);
    change();
    this.update();
  }

  /** Returns how much playing time has passed. */
  #stopClock(): number {
    if (this.#clock === undefined) return 0;
    const { rate, sinceMs, timer } = this.#clock;
    clearTimeout(timer);
    this.#clock = undefined;
    return (performance.now() - sinceMs) * rate;
  }

  #show(source: Source, rate: number): void {
    const playback = this.#playback;
    const live = this.#takenOver;
    const held = this.#held;
    const { frameIndex } = playback;
    const trialMove = this.#trialMove;
    const past =
      typeof held === 'object' ? { ...held, still: source.lookBack(held.atUs) } : undefined;
    const hasSteps = source.still.frame.step !== undefined;
    this.#root.dataset['moves'] = live ? 'live' : `${playback.moves}`;
    if (hasSteps) this.#root.dataset['frame'] = `${frameIndex}`;
    this.#root.toggleAttribute('data-settled', live !== undefined || playback.isSettled);
    this.#view.show({
      now: source.still,
      past,
      runs: source.runs,
      isAtStart: !live && playback.moves === 0 && frameIndex === 0,
      action: live ? (trialMove?.label ?? START_AGAIN) : playback.action,
      isActionDue: live
        ? trialMove !== undefined
        : playback.nextMove !== undefined && playback.isSettled,
      progress: live ? { elapsedMs: 0, totalMs: 0 } : playback.progress,
      rate,
      isSlow: this.#options.rate() < 1,
      clock: this.#describeClock(source),
      isStopped: this.isStopped,
      isBehind: live?.isBehind === true,
      pending: live?.pending ?? [],
      canStep: {
        back: hasSteps && frameIndex > 0,
        next: hasSteps && frameIndex < playback.clip.frames.length - 1,
      },
    });

    // The code is ahead of the drawing, like the switches.
    const pending = live?.isBehind ? this.#edit : undefined;
    const { rule } = (past?.still ?? source.still).frame;
    if (rule)
      this.rulePane?.show(pending ? { source: pending.source } : rule, pending !== undefined);
  }

  #describeClock({ still: { frame } }: Source): string {
    const { clip, frameIndex, moves } = this.#playback;
    if (frame.step) return moves === 0 ? '' : `Step ${frameIndex + 1} of ${clip.frames.length}`;
    if (this.#takenOver?.isBehind) return 'Starting the live cluster…';
    if (typeof this.#held === 'object') return 'Looking back';
    if (this.isStopped) return 'Paused';
    if (this.#hasLiveFailed) return 'The live cluster isn’t available';
    const rate = this.#options.rate();
    const speed = frame.speed * rate;
    if (speed >= 1.5) return `${Math.round(speed)}× speed`;
    return rate < 1 ? 'Slow motion' : '';
  }

  #moveDots(launches: readonly Launch[], rate: number): void {
    const root = this.#root;
    const { stage } = this.#view;
    if (this.#held !== undefined || this.#takenOver?.isIdle || prefersReducedMotion.value) {
      root.removeAttribute('data-moving');
      return clearDots(stage);
    }
    // A figure that has never moved keeps its still dots.
    if (rate > 0) root.setAttribute('data-moving', '');
    for (const dot of launches) launch(stage, this.#figure, dot);
    setDotsRate(stage, rate);
  }
}
