import type { ApiRequestState, ConnectionEnd } from '../state/state-shape.ts';

/** A place that a hop passes through. These are a subset of the diagram's targets. */
export type TracePoint =
  | ({ readonly type: 'component' } & ConnectionEnd)
  | { readonly type: 'host'; readonly host: string }
  | { readonly type: 'program'; readonly name: string }
  | { readonly type: 'requests'; readonly host: string }
  | { readonly type: 'pod'; readonly namespace: string; readonly name: string }
  | {
      readonly type: 'rules';
      readonly node: string;
      readonly namespace: string;
      readonly name: string;
    };

export interface TraceHop {
  readonly view: 'architecture' | 'network';
  readonly path: readonly TracePoint[];
  readonly actor: TracePoint;
  /** What happens, in one plain sentence. */
  readonly text: string;
  /** The first few messages behind the hop: `POST /api/v1/namespaces/default/pods → 201`. */
  readonly requests: readonly string[];
  readonly isBlocked?: boolean;
  /** Set on the hops that show the command's request at the API server. */
  readonly apiRequest?: ApiRequestState;
}

export interface CommandTrace {
  /** Counts up each time a trace is armed. */
  readonly id: number;
  /** Empty until a command sends something. */
  readonly hops: readonly TraceHop[];
  /** The reader has run another command since, and the trace isn't waiting for a component. */
  readonly isStale: boolean;
}
