import type { StateReader } from '../../observers/state/index.ts';
import type { ClusterState } from '../../observers/state/state-shape.ts';

/** Reading, copying and drawing a state all take longer with more pods, so it's done less often. */
const PAUSE_PER_POD_MS = 0.4;
const PAUSE_MAX_MS = 1_000;

/** Turns cluster states into the changes that the page doesn't have yet. */
export class StateFeed {
  readonly read: StateReader;
  #sent: ClusterState | undefined;

  constructor(read: StateReader) {
    this.read = read;
  }

  /** How long to wait before the next `takeChanges`. */
  get pauseMs(): number {
    return Math.min(PAUSE_MAX_MS, (this.#sent?.pods.length ?? 0) * PAUSE_PER_POD_MS);
  }

  takeChanges(): Partial<ClusterState> | undefined {
    const [sent, state] = [this.#sent, this.read()];
    if (state === sent) return undefined;
    this.#sent = state;
    return Object.fromEntries(
      Object.entries(state).filter(
        ([field, value]) => value !== sent?.[field as keyof ClusterState],
      ),
    );
  }
}
