/* Shows a step's key moment as the lab does, and puts the diagram back afterwards. */
import { batch } from '@preact/signals';
import { keyInsideOf, keyViewOf } from '../../labs/host/protocol/key-task.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { keyMomentOf, showKeyMoment } from '../lab/session/key-view.ts';
import type { LabSession } from '../lab/session/lab-session.ts';
import { until } from './until.ts';

const REPLY_LIMIT_MS = 3_000;

/** The Inside views and the API server's stages can only show the present. */
export function canLookBack(step: StepText): boolean {
  return !step.showsApiStages && !keyInsideOf(step);
}

export class KeyPicture {
  readonly #session: LabSession;
  #step: StepText | undefined;
  #restoreView: (() => void) | undefined;

  constructor(session: LabSession) {
    this.#session = session;
  }

  /**
   * Showing it again does nothing, so that a resize doesn't undo the presenter's own choice.
   *
   * @param endUs When the room saw the key task's result. The picture mustn't be older than that.
   */
  async show(step: StepText, endUs: number, onShown: () => void): Promise<void> {
    if (step === this.#step) return;
    this.#step = step;
    const session = this.#session;
    // A trace that closes opens the step's own view.
    session.leaveTrace();
    await until(() => !session.trace.value?.hops.length, REPLY_LIMIT_MS);
    if (step !== this.#step) return;
    const { diagram } = session;
    const [tab, inside] = [diagram.tab.value, diagram.inside.value];
    this.#restoreView = () => {
      diagram.tab.value = tab;
      diagram.inside.value = inside;
    };
    const moment = canLookBack(step) ? keyMomentOf(session, step) : undefined;
    if (moment) showKeyMoment(session, step, { ...moment, atUs: Math.max(moment.atUs, endUs) });
    else diagram.open(keyViewOf(step));
    onShown();
  }

  hide(): void {
    if (this.#restoreView) {
      this.#session.lookBack(undefined);
      batch(this.#restoreView);
    }
    this.#step = this.#restoreView = undefined;
  }
}
