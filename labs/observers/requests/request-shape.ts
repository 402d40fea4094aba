/** The sender or receiver of a message. */
export interface RequestPeer {
  /** Absent if no host has the IP address. */
  readonly machine?: string;
  /** A program, or the pod that it runs in: `kube-apiserver`, `pod web-5d9c7b-x2x4z`. */
  readonly who: string;
}

/** A row of the request log: a request with its response, or another exchange, as plain data. */
export interface RequestRow {
  readonly id: number;
  /** Virtual time. */
  readonly atUs: number;
  readonly from: RequestPeer;
  readonly to: RequestPeer;
  readonly protocol: 'HTTP' | 'gRPC' | 'Raft' | 'DNS' | 'TCP';
  /** The operation, such as `GET`, `Range`, `MsgApp`, `A` or `connect`. */
  readonly verb: string;
  /** The target: a URL path, an etcd key, a DNS name or an address. */
  readonly path: string;
  /** The result, such as `200`, `OK`, `NXDOMAIN` or `connection refused`. Absent while pending. */
  readonly status?: string;
  readonly isFailure?: true;
  /** The time from sending the request to receiving the response. */
  readonly tookUs?: number;
  /** For a stream, the number of messages so far. */
  readonly pieces?: number;
  /** Extra detail, such as a DNAT or a dropped packet. */
  readonly note?: string;
  /** The sequence numbers of the reader's inputs (commands or faults) that caused this request. */
  readonly inputs: readonly number[];
}

/** A row's request and response bodies. */
export interface RequestBody {
  readonly asked: string;
  readonly answered: string;
}
