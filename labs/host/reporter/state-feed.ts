import type { StateReader } from '../../observers/state/index.ts';
import type { ClusterState } from '../../observers/state/state-shape.ts';

/** The delay between updates grows with the pod count, as larger states take longer to process. */
const PAUSE_PER_POD_MS = 0.4;
const PAUSE_MAX_MS = 1_000;

/** Reads the cluster's state, and returns only the fields that changed since it was last sent. */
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

  takeChanges(state = this.read()): Partial<ClusterState> | undefined {
    const sent = this.#sent;
    if (state === sent) return undefined;
    this.#sent = state;
    return Object.fromEntries(
      Object.entries(state).filter(
        ([field, value]) => value !== sent?.[field as keyof ClusterState],
      ),
    );
  }
}
