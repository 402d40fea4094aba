/* What a figure about a rule has measured. labs/host/demo/trial-meter.ts does the measuring. */

/** Restarts are counted for this long, so that two trials can be compared. */
export const RESTART_WINDOW_S = 60;

export interface Trial {
  /** Since the latest control was used, oldest first. */
  readonly events: readonly TrialEvent[];
  /** Those of the latest control that had any, unless the rule has changed since. */
  readonly writes: readonly Write[];
  /** What each etcd member has stored of the data that they write. */
  readonly copies: readonly Copy[];
}

export interface TrialEvent {
  /**
   * A pod was 'created' by a controller, and then perhaps 'deleted', or 'rejected' by its kubelet.
   * In a 'false-alarm', a node that was sending heartbeats was marked NotReady. One that had lost
   * power was 'detected'. A standby controller manager 'took-over' when none was leading.
   */
  readonly kind:
    'created' | 'deleted' | 'rejected' | 'restarted' | 'false-alarm' | 'detected' | 'took-over';
  /** The controller's for 'created', and otherwise the node. A deleted pod has none. */
  readonly host?: string;
  readonly seconds: number;
  /** For 'detected' and 'took-over': the whole seconds since the failure. */
  readonly delaySeconds?: number;
}

export interface Write {
  readonly writer: 'you' | 'colleague';
  readonly field: string;
  readonly value: string;
  /** The `resourceVersion` that the writer had read. */
  readonly version?: string;
  /** What the writer was told. */
  readonly result: 'pending' | 'saved' | 'failed';
}

export interface Copy {
  readonly host: string;
  /** A 'diverged' member has committed entries that its leader lacks, so it can't follow. */
  readonly role: 'leader' | 'follower' | 'diverged' | 'leaderless' | 'down';
  readonly fields: Readonly<Record<string, string>>;
  readonly version?: string;
}
