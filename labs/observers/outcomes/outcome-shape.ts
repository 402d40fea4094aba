/* How a request to an application ended. */
import type { Pod } from '../../cluster/api/index.ts';
import type { ServiceMatch } from '../../cluster/kernel/index.ts';

/** One connection, and the one request on it. It changes until the client has closed it. */
export interface SentRequest {
  /** The IP address that the client dialled, before DNAT. */
  readonly address: string;
  readonly port: number;
  /** Set if the rules on `node` took it for a Service's. */
  readonly service: (ServiceMatch & { readonly node: string }) | undefined;
  /** Where it went, after DNAT. It's unset until something accepts the connection. */
  readonly server: Target | undefined;
  /** Why it has no complete response so far. */
  readonly failure: RequestFailure | undefined;
}

export interface Target {
  readonly host: string;
  readonly port: number;
  readonly pod?: StartedPod | undefined;
}

export interface StartedPod {
  /** As the kubelet had it then, so only its metadata and spec are of use. */
  readonly object: Pod;
  readonly address: string;
  /** When it got that address. */
  readonly startedUs: number;
}

export interface PodTarget extends Target {
  readonly pod: StartedPod;
}

export type RequestFailure =
  | Refusal
  /** The server closed the connection before it had answered. `stop` is set if its pod stopped. */
  | ({ readonly reason: 'cut-off'; readonly stop: Stop | undefined } & Target)
  /** The Service's rules on this host had nowhere to send it. */
  | { readonly reason: 'no-endpoint'; readonly host: string }
  /** The server replied in another protocol, or with a TLS handshake that the client refused. */
  | ({ readonly reason: 'wrong-protocol' } & Target)
  /** The host was powered off. */
  | ({ readonly reason: 'dead-node' } & Target)
  /** A partition, a firewall or a lossy link lost its packets. */
  | ({ readonly reason: 'dropped' } & Target)
  /** The host itself refused it: no rule matched, and nothing listened. */
  | ({ readonly reason: 'closed-port' } & Target)
  /** No rule matched, and no host or pod had the address. */
  | { readonly reason: 'no-route'; readonly address: string }
  /** Nothing is known to have stopped it. It's on its way, or the server hasn't answered. */
  | { readonly reason: 'no-response' };

/** Why a pod doesn't take a connection. */
export type Refusal =
  /** Its container hasn't opened the port since it started. */
  | ({ readonly reason: 'not-listening'; readonly restarts: number } & PodTarget)
  /** It serves other ports. */
  | ({ readonly reason: 'wrong-port'; readonly openPorts: readonly number[] } & PodTarget)
  /** It has closed the port, or is gone along with its IP address. */
  | ({ readonly reason: 'stopped'; readonly stop: Stop } & PodTarget);

export type Stop =
  | { readonly by: DeletedBy }
  /** The kubelet stopped a container of a pod that wasn't deleted, as after a failed probe. */
  | { readonly by: 'kubelet' }
  | { readonly by: 'node-shutdown' }
  /** The application exited or was killed, or closed the port by itself. */
  | { readonly by: 'exit'; readonly run: EndedRun | undefined };

/** An eviction is one through the API: by a drain, a taint or preemption. */
export type DeletedBy = 'rollout' | 'scale-down' | 'eviction' | 'delete';

export interface EndedRun {
  readonly containerId: string;
  readonly program: string;
  readonly exitCode: number;
  readonly endedUs: number;
}
