/**
 * A failure or repair that the reader or a lesson can trigger. Each has an equivalent shell
 * command. Faults are recorded as inputs, like keystrokes, so they can be replayed.
 */
export type Fault =
  | ServiceFault
  /** Cuts the power without a clean shutdown. */
  | { readonly kind: 'power-off'; readonly machine: string }
  | { readonly kind: 'power-on'; readonly machine: string }
  /** Shuts down cleanly, then boots again. */
  | { readonly kind: 'reboot'; readonly machine: string }
  | DiskFault
  | LinkFault
  | ZoneFault
  | CalendarJump
  /** Runs `etcdctl member remove` for the machine's etcd member. */
  | { readonly kind: 'remove-member'; readonly machine: string };

/** Moves the wall clock of every host forward by whole days, without simulating the gap. */
export interface CalendarJump {
  readonly kind: 'jump-calendar';
  readonly days: number;
}

/** Fills a machine's disk, slows down its fsyncs, or undoes both. */
export type DiskFault =
  | { readonly kind: 'fill-disk'; readonly machine: string }
  | { readonly kind: 'slow-disk'; readonly machine: string; readonly syncMs: number }
  | { readonly kind: 'repair-disk'; readonly machine: string };

/**
 * Powers every machine in a zone off or on, like a cloud zone outage. In a network partition, by
 * contrast, the zone's machines keep running.
 */
export type ZoneFault =
  | { readonly kind: 'zone-off'; readonly zone: string }
  | { readonly kind: 'zone-on'; readonly zone: string };

/**
 * Acts on a systemd unit (named without `.service`) or a static pod.
 *
 * `stop` and `start` use systemctl, or move a static pod's manifest away and back. `kill` sends a
 * signal: SIGSTOP freezes the process and SIGCONT resumes it.
 */
export type ServiceFault =
  | ({ readonly kind: 'stop' } & Service)
  | ({ readonly kind: 'start' } & Service)
  | ({ readonly kind: 'restart' } & Service)
  | ({
      readonly kind: 'kill';
      readonly signal: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT';
    } & Service);

interface Service {
  readonly machine: string;
  readonly unit: string;
}

/**
 * Acts on the network link between two machines, in one direction or both. `delayMs` is the added
 * one-way latency, and `percent` is the packet loss.
 */
export type LinkFault =
  | ({ readonly kind: 'cut' } & LinkEnds)
  | ({ readonly kind: 'slow'; readonly delayMs: number } & LinkEnds)
  | ({ readonly kind: 'lossy'; readonly percent: number } & LinkEnds)
  | ({ readonly kind: 'mend' } & LinkEnds);

interface LinkEnds {
  readonly from: string;
  readonly to: string;
  readonly isOneWay?: boolean;
}
