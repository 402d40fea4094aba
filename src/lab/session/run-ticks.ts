import type { LabRequest } from '../../../labs/host/protocol/protocol.ts';
import { readProgress } from '../../progress/passed-steps.ts';
import { changeTicks, saveSteps } from '../../progress/save-steps.ts';
import { readRunTicks, readTicks } from '../../progress/ticks.ts';
import type { LabState } from './lab-state.ts';
import type { RecordStore } from './records/record-store.ts';

/** Keeps a run's passed steps and the stored ticks the same: see progress/ticks.ts. */
export class RunTicks {
  readonly #lab: LabState;
  readonly #store: RecordStore;
  readonly #send: (request: LabRequest) => void;
  /** How many inputs this run started with. */
  #restoredInputs = 0;
  /** How many inputs its link has, if the reader may have added to those on an earlier visit. */
  linkedInputs = Infinity;

  constructor(lab: LabState, store: RecordStore, send: (request: LabRequest) => void) {
    this.#lab = lab;
    this.#store = store;
    this.#send = send;
    lab.run.subscribe(() => (this.#restoredInputs = store.inputs.peek().length));
  }

  /** The steps that count without being done in this run. A Markdown lab's build on each other. */
  readGiven(): readonly string[] {
    const { id, markdown } = this.#lab.words;
    return this.#store.isOwn && !markdown ? readTicks(id) : [];
  }

  /** Call when the lab has reported its steps. */
  save(): void {
    const { firstStep, steps, words } = this.#lab;
    const results = steps.peek();
    this.#store.passedSteps.confirm(words.steps, results);
    // A step's link solves the earlier steps, which isn't the reader's progress.
    const first = results.findIndex(({ id }) => id === firstStep);
    const shared = this.#listSharedSteps();
    const passed = results
      .slice(Math.max(0, first))
      .flatMap(({ id, state }) => (state === 'passed' && !shared.includes(id) ? id : []));
    const known = readProgress(words.id);
    const { isCurrent, isFromLink, isOwn } = this.#store;
    // Someone else's run mustn't tick off the steps that the reader is still working on.
    const isForeign = isFromLink && !words.markdown && readRunTicks(words.id) !== undefined;
    changeTicks(words.id, {
      tick: isOwn && isCurrent ? passed : [],
      untick: isForeign ? passed.filter((id) => !known.includes(id)) : [],
    });
    saveSteps(words, passed);
    this.catchUp();
  }

  /**
   * The steps of a lab from a link that passed before the reader did anything in it. They count
   * only once the reader adopts the lab: see sharing/make-own-lab.ts.
   */
  #listSharedSteps(): readonly string[] {
    const { inputs, isFromLink, passedSteps } = this.#store;
    if (!isFromLink) return [];
    const start = Math.min(this.#restoredInputs, this.linkedInputs);
    const firstOwn = inputs
      .peek()
      .findIndex(({ input }, at) => at >= start && input.type !== 'resize');
    return firstOwn < 0 ? this.#lab.words.steps.map(({ id }) => id) : passedSteps.by(firstOwn);
  }

  /** Gives the lab the ticks that it lacks: from an import, another tab, or before a rewind. */
  catchUp(): void {
    if (this.#lab.words.markdown) return;
    const { passedSteps } = this.#store;
    passedSteps.add(this.readGiven(), 0);
    const steps = this.#lab.steps
      .peek()
      .flatMap(({ id, state }) => (state !== 'passed' && passedSteps.has(id) ? id : []));
    if (steps.length > 0) this.#send({ type: 'pass', steps });
  }
}
