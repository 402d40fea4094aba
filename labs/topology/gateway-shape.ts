/** A request from a client outside the cluster. The client picks a unique `id`. */
export interface HttpRequest {
  readonly id: number;
  readonly method: string;
  /** Includes the query string. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The server to call over TLS. The default is `kubectl proxy` on the workstation. */
  readonly to?: ServerAddress;
}

/** An API server or load balancer, and the credentials to present to it. */
export interface ServerAddress {
  readonly address: string;
  readonly port: number;
  /** The client certificate, as PEM. */
  readonly certificate?: string;
}

/** A later message from the client on an upgraded connection. */
export interface HttpClientMessage {
  readonly id: number;
  /** Plain data, in the format that the lab's own programs send. */
  readonly data?: unknown;
  readonly isEnd?: boolean;
}

/** A chunk of a response. The first chunk has `status`, and the last has `end`. */
export interface HttpChunk {
  readonly id: number;
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly text?: string;
  /** A non-text message on an upgraded connection. */
  readonly data?: unknown;
  /** 'broken' means that the response was cut off. */
  readonly end?: 'complete' | 'broken';
}

/** An API endpoint, as seen from the workstation. */
export interface ApiEndpoint {
  /** The machine's name, or the host name of the virtual IP. */
  readonly name: string;
  readonly address: string;
  readonly port: number;
  /**
   * 'open': a server accepts the connection. 'closed': a load balancer with no healthy servers
   * closes it. 'refused': nothing listens on the port. 'silent': there is no response.
   */
  readonly state: 'open' | 'closed' | 'refused' | 'silent';
}
