/* What the figures know about a client's requests, and the load balancer that carries them. */

/** One request to the API, as the network carried it. */
export interface ClientRequest {
  readonly sentUs: number;
  /**
   * The components that it was sent to, in order, as `HOST/PROGRAM`. If it failed, the last one
   * never answered, and may be on a host without power.
   */
  readonly hops: readonly string[];
  readonly error?: string;
}

/** What HAProxy believes about an API server, which lags behind reality by a few health checks. */
export interface BackendState {
  readonly host: string;
  readonly isUp: boolean;
  /** The latest checks in a row that contradict `isUp`. */
  readonly checks: number;
  /** How many failed checks take it down, and how many passed ones bring it back. */
  readonly fall: number;
  readonly rise: number;
}
