import type { Connection, ConnectionEnd, Message } from './connection.ts';
import type { DialError } from './handshake.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { Destination } from './packet-filter.ts';
import type { Process } from './process.ts';

export interface SentDatagram {
  readonly process: Process;
  readonly to: NetworkNamespace | undefined;
  /** `wanted` is the original destination, and `reached` is the destination after DNAT. */
  readonly wanted: Destination;
  readonly reached: Destination;
  readonly message: Message;
  readonly arrivesAtUs: number | undefined;
}

/** What became of a connection's SYN. A retransmission reports its steps again. */
export type SynStep =
  /** A DNAT rule on this host matched it. */
  | { readonly kind: 'translated'; readonly at: NetworkNamespace; readonly to: Destination }
  /** It arrived, and nothing listened on its port. */
  | { readonly kind: 'refused'; readonly at: NetworkNamespace; readonly port: number }
  /** It was lost on the way to this namespace, or the reply was. */
  | { readonly kind: 'lost'; readonly at: NetworkNamespace; readonly port: number }
  /** Nothing has its IP address. `isLost` if it didn't even get to the node with that pod CIDR. */
  | { readonly kind: 'unassigned'; readonly to: Destination; readonly isLost: boolean };

/** Observes network traffic as it happens. A tap must not affect the simulation. */
export interface Tap {
  /** Called when a process starts to connect. `reached` is the destination after DNAT. */
  dialling(process: Process, wanted: Destination, reached: Destination): void;
  /** Called when the host that a process dialled rewrites the destination, as for a NodePort. */
  forwarded?(process: Process, reached: Destination): void;
  /** Called where a SYN is redirected or stopped. `wanted` is the object that `dialling` got. */
  stepped?(process: Process, wanted: Destination, step: SynStep): void;
  /** Called when the connection attempt succeeds or fails. */
  dialled(process: Process, wanted: Destination, result: Connection | DialError): void;
  /** Called for each message sent. `arrivesAtUs` is undefined if the message was dropped. */
  sent(from: Connection, to: Connection, message: Message, arrivesAtUs: number | undefined): void;
  /** Called when one end of a connection sees it close. */
  ended(connection: Connection, why: ConnectionEnd): void;
  datagram(sent: SentDatagram): void;
}

/** Observes the processes that the reader starts. It must not affect the simulation either. */
export interface ProgramTap {
  wrote(process: Process, text: string): void;
  exited(process: Process): void;
}
