import type {
  ApiRequestState,
  HopEffect,
  TraceChanges,
} from '../../labs/host/protocol/protocol.ts';
import type { Target } from './target.ts';

/** A traced command, as the diagram draws it. */
export interface DiagramTrace {
  /** Numbered from 1 in this order. */
  readonly hops: readonly DiagramHop[];
  /** The index of the hop that the reader is looking at. */
  readonly current: number;
  readonly changes?: TraceChanges | undefined;
}

export interface DiagramHop {
  /** What the message passes through, in order. */
  readonly path: readonly Target[];
  /** The part of the diagram that acts in this hop. The hop's number is drawn on it. */
  readonly actor: Target;
  /** The trace ends here, because the actor did nothing. */
  readonly isBlocked?: boolean;
  readonly effect?: HopEffect;
  readonly apiRequest?: ApiRequestState;
}
