/* What a demo declares. The overview is in index.ts. */
import type { BackendState } from '../observers/clients/client-shape.ts';
import type { InsideQuery } from '../observers/inside/inside-shape.ts';
import type { ClusterState, ComponentName } from '../observers/state/state-shape.ts';
import type { Fault } from '../topology/fault.ts';

export interface Demo {
  /** Permanent, because links and embeds use it. */
  readonly id: string;
  /** What to do, in one line. */
  readonly goal: string;
  /** A playground's name, so that the playground can continue the run. */
  readonly cluster: string;
  /** At least one command or fault, because a link to the playground needs an input to replay. */
  readonly setup: readonly Action[];
  readonly controls: readonly Control[];
  readonly draws: DemoView;
  /** Of an Inside view's steps, only those that match are shown, and the last. */
  readonly keySteps?: RegExp;
  /** The clients whose requests are charted. Only a demo with a clock can have any. */
  readonly monitors?: readonly MonitorName[];
  /** For a demo with a clock whose point isn't about time. */
  readonly hasNoStrips?: true;
  /** The first one that applies describes the cluster. The last must always apply. */
  readonly phases: readonly Phase[];
  /** The ids of the controls that reach the goal, in order. They make the printed figure. */
  readonly solution: readonly string[];
}

/** A command for the workstation, a fault, a file to save there, or a wait in seconds. */
export type Action = string | Fault | { readonly path: string; readonly text: string } | number;

export type Control = Switch | Button;

export interface Switch {
  /** The switch is drawn on the host or zone of this name, if there is one. */
  readonly id: string;
  readonly label: string;
  /** True if the setup has switched it off. */
  readonly startsOff?: true;
  readonly off: Actions;
  readonly on: Actions;
}

export interface Button {
  readonly id: string;
  /** With `code` in backticks. */
  readonly label: string;
  readonly press: Actions;
  /** It's always enabled without this. */
  readonly isEnabled?: (state: DemoState) => boolean;
}

export type Actions = (state: DemoState) => readonly Action[];

/**
 * `hosts` and `service` follow a running clock. So does `traffic`, which is a figure's panel: see
 * figure.ts. The other two replay the latest action one step at a time, and their clock runs only
 * during an action.
 */
export type DemoView =
  | {
      readonly type: 'hosts';
      /**
       * External etcd is always drawn. If these are all a worker's, the control plane is left out.
       */
      readonly components: readonly ComponentName[];
      /** Draws the workers and their pods. */
      readonly hasWorkers?: true;
      /** Draws kubectl, the pods that have no node, and `haproxy` if it's in `components`. */
      readonly hasClients?: true;
      /** The components to ring, because the text has just introduced them. */
      readonly highlight?: readonly ComponentName[];
    }
  | { readonly type: 'service' }
  | { readonly type: 'traffic' }
  | { readonly type: 'trace' }
  | { readonly type: 'inside'; readonly query: InsideQuery };

/** `name` and `ip` call the Service from a pod that runs `sleep`, which the setup creates. */
export type MonitorName = 'api' | 'app' | 'name' | 'ip';
export type Health = 'OK' | 'Degraded' | 'Down';

export interface Phase {
  readonly when: (state: DemoState) => boolean;
  /** With `code` in backticks. Where a view has steps, it's shown with the last one. */
  readonly text: string | ((state: DemoState) => string);
  /** Set while the cluster waits for a timer: how much faster than real time to play. */
  readonly speed?: number;
  /** Names the start of this phase in a list of times. */
  readonly milestone?: string;
  readonly isGoal?: true;
}

export interface DemoState {
  /** Missing if the hosts run only etcd. */
  readonly cluster: ClusterState | undefined;
  /** The host of the etcd leader with the highest term. */
  readonly etcdLeader: string | undefined;
  /** The API servers, as the load balancer sees them. */
  readonly backends: readonly BackendState[];
  /** The ids of the switches that are off. */
  readonly off: readonly string[];
  /** The ids of the controls that were used, oldest first. */
  readonly used: readonly string[];
  /** Since the latest control was used. */
  readonly seconds: number;
  readonly health: Readonly<Partial<Record<MonitorName, Health>>>;
}
