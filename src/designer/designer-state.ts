/*
 * The designs on the page and what is known about them. Replies are filed under the design that
 * they were simulated on, so an edited design can never show another one's results.
 */
import { batch, computed, signal } from '@preact/signals';
import type { Design } from '../../labs/designer/design.ts';
import { failuresOf, type Failure } from '../../labs/designer/failures.ts';
import type { Drill } from '../../labs/designer/results.ts';
import {
  formatDesignQuery,
  parseDesignQuery,
  STARTING_DESIGN,
  type DesignQuery,
} from '../../labs/designer/url.ts';
import type { FailureReply } from '../../labs/host/protocol/drill.ts';
import { runInPool } from './drill-pool.ts';
import { ManifestsState } from './manifests/manifests-state.ts';
import { readReplies, storeReplies, type Replies } from './stored-replies.ts';

export type Slot = keyof DesignQuery;

/** One of the designs on the page, with its results so far. */
export interface Side {
  readonly slot: Slot;
  /** Undefined unless two designs are being compared. */
  readonly name: string | undefined;
  readonly drill: Drill;
  readonly failures: readonly Failure[];
  /** By failure id. */
  readonly replies: ReadonlyMap<string, FailureReply>;
  readonly isComplete: boolean;
}

/** Beyond this, the results that were simulated first don't survive a reload. */
const DESIGNS_STORED_MAX = 10;
const NAMES: Readonly<Record<Slot, string>> = { design: 'Design A', compared: 'Design B' };

export class DesignerState {
  readonly query = signal<DesignQuery>({ design: STARTING_DESIGN });
  readonly urlError = signal('');
  readonly isRunning = signal(false);
  /** Why the last run ended early, or why its results are gone. */
  readonly notice = signal('');
  /** True if the browser refused to keep the results for a reload. */
  readonly isUnsaved = signal(false);
  readonly manifests = new ManifestsState(() => this.#discardResults());
  readonly sides = computed((): Side[] => {
    const { design, compared } = this.query.value;
    const first = this.#sideOf('design', design);
    return compared ? [first, this.#sideOf('compared', compared)] : [first];
  });

  readonly #replies = signal(readReplies(this.manifests.workloads.value));
  #cancel: (() => void) | undefined;

  constructor() {
    this.readUrl();
    // The stored results are for the URL's design, so reading it changed nothing.
    this.notice.value = '';
  }

  /** The page's absolute URL, with the designs spelled out. */
  get link(): string {
    return `${location.origin}${location.pathname}?${formatDesignQuery(this.query.value)}`;
  }

  readUrl(): void {
    const parsed = parseDesignQuery(location.search);
    this.#show('error' in parsed ? { design: STARTING_DESIGN } : parsed);
    this.urlError.value = 'error' in parsed ? parsed.error : '';
  }

  edit(slot: Slot, design: Design): void {
    this.#show({ ...this.query.value, [slot]: design });
    this.#writeUrl('replaceState');
  }

  /** For a change that discards a design, which the browser's Back button then restores. */
  replace(query: DesignQuery): void {
    this.#show(query);
    this.#writeUrl('pushState');
  }

  /** Simulates the failures that have no result yet, or all of them again if none is missing. */
  run(): void {
    if (this.isRunning.value) return;
    const sides = this.sides.value;
    const isRepeat = sides.every(({ isComplete }) => isComplete);
    const requests = new Map(
      sides.flatMap(({ drill: { design, workloads }, failures, replies }) =>
        failures
          .filter(({ id }) => isRepeat || !('result' in (replies.get(id) ?? {})))
          .map((failure) => [
            keyOf(design, failure),
            { design, failure, ...(workloads && { workloads }) },
          ]),
      ),
    );
    batch(() => {
      this.#replies.value = new Map([...this.#replies.value].filter(([key]) => !requests.has(key)));
      this.notice.value = '';
      this.isRunning.value = true;
    });
    this.#cancel = runInPool([...requests.values()], {
      onReply: ({ design, failure }, reply) => {
        this.#setReplies(new Map(this.#replies.value).set(keyOf(design, failure), reply));
      },
      onEnd: (error) => this.stop(error === undefined ? '' : `The run failed. ${error}`),
    });
  }

  stop(notice: string): void {
    this.#cancel?.();
    this.#cancel = undefined;
    batch(() => {
      this.isRunning.value = false;
      this.notice.value = notice;
    });
  }

  #show(query: DesignQuery): void {
    // Following a link to a heading fires `popstate` too, and mustn't end a run.
    if (formatDesignQuery(query) === formatDesignQuery(this.query.value)) return;
    batch(() => {
      this.stop(this.#hasRun() ? 'The design changed.' : '');
      this.query.value = query;
      if (this.#replies.value.size > 0) this.#store();
    });
  }

  #discardResults(): void {
    this.stop(this.#hasRun() ? 'The manifests changed.' : '');
    this.#setReplies(new Map());
  }

  #setReplies(replies: Replies): void {
    batch(() => {
      this.#replies.value = replies;
      this.#store();
    });
  }

  /** Back returns to earlier designs, so their results are stored too, as far as there's room. */
  #store(): void {
    const shown = this.sides.value.map(({ drill: { design } }) => formatDesignQuery({ design }));
    const results = [...this.#replies.value].filter(([, reply]) => 'result' in reply);
    const latestFirst = new Set([...shown, ...results.map(([key]) => designOf(key)).toReversed()]);
    const designs = [...latestFirst].slice(0, DESIGNS_STORED_MAX);
    const tryToStore = (): boolean => {
      const kept = results.filter(([key]) => designs.includes(designOf(key)));
      return storeReplies(new Map(kept), this.manifests.workloads.value);
    };

    let isStored = tryToStore();
    while (!isStored && designs.length > new Set(shown).size) {
      designs.pop();
      isStored = tryToStore();
    }
    this.isUnsaved.value = !isStored;
  }

  #hasRun(): boolean {
    return this.isRunning.value || this.#replies.value.size > 0;
  }

  #writeUrl(method: 'pushState' | 'replaceState'): void {
    const embed = new URLSearchParams(location.search).get('embed');
    const suffix = embed === null ? '' : `&embed=${encodeURIComponent(embed)}`;
    history[method](null, '', this.link + suffix);
    this.urlError.value = '';
  }

  #sideOf(slot: Slot, design: Design): Side {
    const workloads = this.manifests.workloads.value;
    const failures = failuresOf(design, workloads);
    const replies = new Map<string, FailureReply>();
    for (const failure of failures) {
      const reply = this.#replies.value.get(keyOf(design, failure));
      if (reply) replies.set(failure.id, reply);
    }
    const results = [...replies.values()].flatMap((one) => ('result' in one ? one.result : []));
    return {
      slot,
      name: this.query.value.compared && NAMES[slot],
      drill: { design, results, ...(workloads && { workloads }) },
      failures,
      replies,
      isComplete: results.length === failures.length,
    };
  }
}

function keyOf(design: Design, failure: Failure): string {
  return `${formatDesignQuery({ design })} ${failure.id}`;
}

/** A query has no spaces. */
function designOf(key: string): string {
  return key.slice(0, key.indexOf(' '));
}
