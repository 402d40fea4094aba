import type { StepResult } from '../../../../labs/host/protocol/protocol.ts';
import type { StepText } from '../../../../labs/lessons/kit/definition/steps.ts';
import type { LabRecord, RecordHead } from './record-format.ts';

/**
 * When each of a run's steps passed, as the number of inputs by then. A rewind takes back only the
 * steps that passed later. It's 0 for a step that the run was given, such as an imported one.
 *
 * Not every record says when. Its steps may have passed under checks that were less strict, so a
 * rewind can't count on passing them again. They're as good as given until `confirm` shows that
 * it can.
 */
export class StepPasses {
  readonly #counts = new Map<string, number>();
  /** The steps that passed at an unknown time, with the latest count that it can have been. */
  readonly #undated = new Map<string, number>();

  /** `build` is the one that will replay the record. */
  constructor({ head, inputs = [] }: Partial<LabRecord> = {}, build = head?.build) {
    const known = new Map(head?.passedAt);
    const counts = [...known.values()];
    for (const id of head?.passed ?? []) {
      const count = known.get(id);
      // Steps without times are all saved again with one count, which is only an upper bound.
      const isShared = count !== 0 && counts.filter((other) => other === count).length > 1;
      const isUndated = count === undefined || (isShared && build !== head?.build);
      const latest = Math.min(count ?? Infinity, inputs.length);
      (isUndated ? this.#undated : this.#counts).set(id, latest);
    }
  }

  get forHead(): Pick<RecordHead, 'passedAt'> {
    return this.#counts.size > 0 ? { passedAt: [...this.#counts] } : {};
  }

  /** The steps that the reader passed in this run, rather than brought from an earlier one. */
  get earned(): string[] {
    return [...this.#undated, ...this.#counts].flatMap(([id, count]) => (count > 0 ? id : []));
  }

  has(id: string): boolean {
    return this.#counts.has(id) || this.#undated.has(id);
  }

  add(ids: readonly string[], count: number): void {
    for (const id of ids) if (!this.has(id)) this.#counts.set(id, count);
  }

  /** The steps that had passed after this many inputs. */
  by(count: number): string[] {
    const dated = [...this.#counts].flatMap(([id, at]) => (at <= count ? id : []));
    return [...this.#undated.keys(), ...dated];
  }

  /**
   * Finds the undated steps that today's checks passed again during the replay. A rewind may take
   * those back, because its own replay will pass them at the same moments. The search starts at the
   * last step, and stops at the first that didn't pass again, or passed out of order.
   */
  confirm(steps: readonly StepText[], results: readonly StepResult[]): void {
    let nextUs = Infinity;
    for (const { id, tasks } of steps.toReversed()) {
      const latest = this.#undated.get(id);
      if (latest === undefined) continue;
      // A step without tasks has its author's check, which no release changes.
      if (tasks !== undefined) {
        const doneUs = results.find((result) => result.id === id)?.tasksDoneUs?.[tasks.length - 1];
        if (doneUs === undefined || doneUs > nextUs) return;
        nextUs = doneUs;
      }
      this.#undated.delete(id);
      this.#counts.set(id, latest);
    }
  }

  /** Call at the reader's next input, after which a completed task says nothing about the past. */
  giveUndated(): void {
    for (const id of this.#undated.keys()) this.#counts.set(id, 0);
    this.#undated.clear();
  }
}
