/* Runs a demo, by pressing its button once for each of its actions. */
import { StuckError, type Outcome, type Stage } from './deck.ts';
import type { Screen, TaskOutline } from './screens.ts';
import { until } from './until.ts';

const LIMIT_MS = 60_000;
/** The presenter may have paused the demo. */
const RESULT_LIMIT_MS = 30_000;

/** Figure.astro lists these. */
export interface DemoAction {
  readonly label: string;
  /** It's 0 unless the result is a story told in steps. */
  readonly steps: number;
  /** The page's text explains this action's result. Those after it mostly repair the cluster. */
  readonly meetsGoal: boolean;
}

export class DemoStage implements Stage {
  readonly goal: string;
  readonly goalTask: number;
  readonly tasks: readonly TaskOutline[];
  readonly #actions: readonly DemoAction[];
  readonly #root: HTMLElement;
  readonly #place: HTMLElement;
  #turning: Promise<void> = Promise.resolve();

  constructor(root: HTMLElement, place: HTMLElement) {
    this.#root = root;
    this.#place = place;
    this.goal = root.querySelector('.q-demo-goal')!.textContent.trim();
    this.#actions = JSON.parse(root.dataset['actions']!) as DemoAction[];
    this.goalTask = this.#actions.findIndex(({ meetsGoal }) => meetsGoal);
    this.tasks = this.#actions.map(({ label }) => ({
      text: this.goal,
      action: label.replaceAll('`', ''),
    }));
  }

  async prepare(): Promise<void> {
    if ((this.#root.dataset['moves'] ?? '0') !== '0') await this.rewind(0);
  }

  async run(task: number, _onProgress: unknown, isAbandoned?: () => boolean): Promise<Outcome> {
    const root = this.#root;
    await this.#turning;
    await until(() => root.matches('[data-moves], [data-state=failed]'), LIMIT_MS);
    if (root.dataset['state'] !== 'open') throw new StuckError('The demo can’t do that now.');
    // The presenter may have used a switch, for this task or for something else.
    if (root.dataset['moves'] !== `${task + 1}`) {
      if (root.dataset['moves'] !== `${task}`) await this.rewind(task);
      await this.#click('action');
    }
    const isOver = (): unknown =>
      isAbandoned?.() || root.matches('[data-settled], [data-state=failed]');
    // A story waits for the presenter. Anything else has to end before Next moves on.
    if (this.#actions[task]!.steps > 0) await this.#click('play');
    else await until(isOver, RESULT_LIMIT_MS);
    return [];
  }

  unpause(): void {
    const root = this.#root;
    this.#turning = this.#turning.then(async () => {
      // A story stays paused, because the keys turn its steps.
      const isClip = this.#actions[Number(root.dataset['moves']) - 1]?.steps === 0;
      if (isClip && root.hasAttribute('data-stopped') && !root.hasAttribute('data-settled'))
        await this.#click('play');
    });
  }

  async rewind(task?: number): Promise<void> {
    if (task === undefined) return;
    await this.#turning;
    await this.#click('reset');
    for (let earlier = 0; earlier < task; earlier++) await this.#click('action');
  }

  show(tasksDone: number, kind: Screen['kind']): void {
    document.documentElement.removeAttribute('data-has-still');
    if (this.#root.parentElement !== this.#place) this.#place.replaceChildren(this.#root);
    if (kind !== 'result') this.listPages(tasksDone - 1).at(-1)?.();
  }

  listPages(task: number): (() => void)[] {
    return Array.from({ length: this.#actions[task]?.steps ?? 0 }, (_, step) => () => {
      this.#turning = this.#turning.then(() => this.#turnTo(step));
    });
  }

  async #turnTo(step: number): Promise<void> {
    const distance = step - Number(this.#root.dataset['frame'] ?? step);
    for (let left = Math.abs(distance); left > 0; left--)
      await this.#click(distance > 0 ? 'next' : 'back');
  }

  async #click(tool: string): Promise<void> {
    this.#root.querySelector<HTMLElement>(`[data-tool=${tool}]`)!.click();
    await until(() => !this.#root.hasAttribute('data-queued'), LIMIT_MS);
  }
}
