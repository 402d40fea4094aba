/* Where the presenter is, and what forward and back do from there. It needs no DOM. */
import { signal } from '@preact/signals';
import { StuckError, type Deck, type Outcome, type Step } from './deck.ts';
import { labelForward, listScreens, type Screen } from './screens.ts';

type StepScreen = Screen<readonly Element[], HTMLElement>;

/** Lays a screen out, and returns a function for each of its pages that shows that page. */
export type Display = (
  step: Step,
  screen: StepScreen,
  outcomes: readonly Outcome[],
  isRunning: boolean,
) => readonly (() => void)[];

export interface Place {
  readonly step: number;
  readonly screen: number;
  readonly page: number;
}

export class Presentation {
  readonly place = signal<Place>({ step: 0, screen: 0, page: 0 });
  /** The label of the forward button, or undefined at the end. */
  readonly forwardLabel = signal<string | undefined>(undefined);
  /** How many key presses have yet to take effect. */
  readonly pending = signal(0);
  /** The task that's running, and its outcome so far. */
  readonly running = signal<{ task: number; outcome: Outcome } | undefined>(undefined);
  /** Why the step can't go on. */
  readonly trouble = signal<StuckError | undefined>(undefined);
  readonly deck: Deck;
  readonly #display: Display;
  readonly #screens: readonly (readonly StepScreen[])[];
  /** By step, for the tasks that have run. */
  readonly #outcomes: Outcome[][];
  #pages: readonly (() => void)[] = [];
  #presses: Promise<void> = Promise.resolve();
  /** How many times a task has ended, well or badly. */
  #runs = 0;
  /** How many presses of Back are waiting in the queue. */
  #backs = 0;
  #isClosed = false;
  /** A step is set up while its introduction is read, so only what follows waits for this. */
  #prepared: Promise<void> = Promise.resolve();

  constructor(deck: Deck, display: Display) {
    this.deck = deck;
    this.#display = display;
    this.#screens = deck.steps.map((step, at) => [
      ...(at === 0 && deck.title ? [{ kind: 'title' } as const] : []),
      ...listScreens(step),
      ...(at === deck.steps.length - 1 ? [{ kind: 'end' } as const] : []),
    ]);
    this.#outcomes = deck.steps.map(() => []);
    this.#enter(deck.first, false, deck.title === 'shown');
    if (deck.skipsIntroduction) this.#show(deck.first, 0, Infinity);
  }

  /** A press that waited for a task does nothing, because the room has yet to see the result. */
  forward(): Promise<void> {
    this.#unpause();
    const runs = this.#runs;
    return this.#enqueue(() => (runs === this.#runs ? this.#goForward() : undefined));
  }

  /** A presenter's remote has only two keys, so this one also repairs a step that's stuck. */
  back(): Promise<void> {
    if (this.trouble.peek()) return this.setUp();
    this.#unpause();
    this.#backs++;
    return this.#enqueue(() => {
      this.#backs--;
      return this.#goBack();
    });
  }

  /** Follows the browser's history or a link. */
  open(step: number): Promise<void> {
    return this.#enqueue(() => {
      if (step !== this.place.peek().step) this.#enter(step, false);
    });
  }

  /** Returns to a place after a reload, by running the step's tasks up to there again. */
  resume({ page, screen, step }: Place): Promise<void> {
    return this.#enqueue(async () => {
      // The page may have changed since.
      if (this.#screens[step]?.[screen] === undefined) return;
      if (step !== this.place.peek().step) this.#enter(step, false);
      while (this.place.peek().screen < screen) await this.#leaveScreen();
      this.#show(step, screen, page);
    });
  }

  /** Repairs the cluster, and returns to the screen before the step's first task. */
  setUp(): Promise<void> {
    return this.#enqueue(async () => {
      const { step } = this.place.peek();
      this.#enter(step, false);
      const first = this.#screens[step]!.findIndex(({ kind }) => kind === 'result');
      this.#show(step, Math.max(0, first - 1), Infinity);
      await this.#prepared;
    });
  }

  /** Call when the deck's lab has closed. Nothing is shown or run after this. */
  close(): void {
    this.#isClosed = true;
  }

  /** Call when the room for the text changes. */
  refit(): void {
    if (this.#isClosed) return;
    const { page, screen, step } = this.place.peek();
    const running = this.running.peek();
    if (running === undefined) return this.#show(step, screen, page);
    const outcomes = [...this.#outcomes[step]!, running.outcome];
    this.#display(
      this.deck.steps[step]!,
      { kind: 'result', task: running.task },
      outcomes,
      true,
    )[0]!();
  }

  /** This can't wait in the queue, where a paused task would hold it up. */
  #unpause(): void {
    this.deck.steps[this.place.peek().step]!.stage?.unpause?.();
  }

  #enqueue(act: () => void | Promise<void>): Promise<void> {
    this.pending.value++;
    this.#presses = this.#presses
      .then(() => (this.#isClosed ? undefined : act()))
      .catch((error: unknown) => this.#report(error))
      .finally(() => this.pending.value--);
    return this.#presses;
  }

  #report(error: unknown): void {
    this.trouble.value = error instanceof StuckError ? error : new StuckError(`${error}.`);
  }

  async #goForward(): Promise<void> {
    const { page, screen, step } = this.place.peek();
    if (page + 1 < this.#pages.length) return this.#turn(step, screen, page + 1);
    await this.#leaveScreen();
  }

  async #leaveScreen(): Promise<void> {
    const { page, screen, step } = this.place.peek();
    const next = this.#screens[step]![screen + 1];
    const outcomes = this.#outcomes[step]!;
    const stuck = this.trouble.peek();
    if (next === undefined) {
      const hasNext = step + 1 < this.deck.steps.length;
      if (hasNext && this.deck.turnTo(step + 1)) this.#enter(step + 1, true);
      return;
    }
    // Until then, the diagram may still show the previous step's cluster.
    if (next.kind === 'ask') await this.#prepared;
    if (next.kind === 'result') {
      try {
        outcomes[next.task] = await this.#run(step, next.task, stuck);
        this.trouble.value = undefined;
      } catch (error) {
        this.#show(step, screen, page);
        throw error;
      }
    }
    this.#show(step, screen + 1, 0);
  }

  /** After a notice, the presenter may have repaired the cluster. If not, they go on anyway. */
  async #run(step: number, task: number, stuck: StuckError | undefined): Promise<Outcome> {
    const stage = this.deck.steps[step]!.stage!;
    const showProgress = (outcome: Outcome): void => {
      this.running.value = { task, outcome };
      this.refit();
    };
    try {
      showProgress([]);
      await this.#prepared;
      return stuck?.outcome ?? (await stage.run(task, showProgress, () => this.#backs > 0));
    } catch (error) {
      if (stuck === undefined) throw error;
      return (error as StuckError).outcome ?? [{ note: 'Skipped.' }];
    } finally {
      this.running.value = undefined;
      this.#runs++;
    }
  }

  async #goBack(): Promise<void> {
    const { page, screen, step } = this.place.peek();
    if (page > 0) return this.#turn(step, screen, page - 1);
    const { steps } = this.deck;
    const shown = this.#screens[step]![screen]!;
    if (screen > 0) {
      if (shown.kind === 'result') {
        await steps[step]!.stage!.rewind(shown.task);
        this.#outcomes[step]!.length = shown.task;
        this.trouble.value = undefined;
      }
      return this.#show(step, screen - 1, Infinity);
    }
    if (step === 0 || !this.deck.turnTo(step - 1)) return;
    // A step that wasn't presented has no results to return to.
    const isFinished = this.#outcomes[step - 1]!.length === steps[step - 1]!.tasks.length;
    if (!isFinished) return this.#enter(step - 1, false);
    await this.#prepared;
    await steps[step]!.stage?.rewind();
    this.trouble.value = undefined;
    this.#show(step - 1, this.#screens[step - 1]!.length - 1, Infinity);
  }

  #enter(step: number, isInOrder: boolean, showsTitle = false): void {
    this.trouble.value = undefined;
    for (const [at, outcomes] of this.#outcomes.entries()) {
      if (at >= step || !isInOrder) outcomes.length = 0;
    }
    this.#show(step, this.#screens[step]![0]?.kind === 'title' && !showsTitle ? 1 : 0, 0);
    this.#prepared = this.#prepared
      .then(async () => {
        if (step === this.place.peek().step) await this.deck.steps[step]!.stage?.prepare();
      })
      .catch((error: unknown) => this.#report(error));
  }

  #show(step: number, screen: number, page: number): void {
    const [shown, outcomes] = [this.deck.steps[step]!, this.#outcomes[step]!];
    const one = this.#screens[step]![screen]!;
    // The text gets the room that a figure leaves, so the figure comes first.
    shown.stage?.show(outcomes.length, one.kind);
    const pages = this.#display(shown, one, outcomes, false);
    const story = (one.kind === 'result' && shown.stage?.listPages?.(one.task)) || [];
    if (story.length > 0) pages[0]!();
    this.#pages = story.length > 0 ? story : pages;
    this.#turn(step, screen, Math.min(page, this.#pages.length - 1));
  }

  #turn(step: number, screen: number, page: number): void {
    this.#pages[page]!();
    this.place.value = { step, screen, page };
    const screens = this.#screens[step]!;
    const isEnd = screens[screen]!.kind === 'end';
    const label = isEnd ? undefined : labelForward(this.deck.steps[step]!, screens, screen);
    this.forwardLabel.value = page + 1 < this.#pages.length ? 'More' : label;
  }
}
