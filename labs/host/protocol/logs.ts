/** A log that the inspector can tail. */
export type LogSource =
  /** A host's journal, optionally filtered to one unit. */
  | { readonly type: 'journal'; readonly host: string; readonly unit?: string }
  /** The log files of a pod on its node. */
  | {
      readonly type: 'pod';
      readonly host: string;
      readonly namespace: string;
      readonly name: string;
    }
  | {
      readonly type: 'events';
      readonly kind: string;
      readonly namespace: string;
      readonly name: string;
    };

/** Read-only: it isn't recorded and sends nothing over the simulated network. */
export interface LogRequest {
  readonly type: 'ask-logs';
  readonly source: LogSource;
}

export interface LogReply {
  readonly type: 'logs';
  readonly source: LogSource;
  /** Oldest first. */
  readonly lines: readonly string[];
  /** Why the source can't be read. */
  readonly error?: string;
}
