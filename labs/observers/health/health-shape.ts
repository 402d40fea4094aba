import type { Obstacle } from '../account/obstacle-shape.ts';

/** What would happen to requests that were sent now. */
export interface Health {
  /** The Kubernetes API as kubectl sees it, or writes in an etcd lab. Absent until it's built. */
  readonly api?: ServiceHealth;
  /** Absent while the cluster runs no application. */
  readonly app?: AppHealth;
  /** The apps that the reader may turn to next, so that their strips have a past. */
  readonly otherApps?: readonly Pick<AppHealth, 'name' | 'namespace' | 'level'>[];
}

/**
 * 'partial': some requests fail. 'running': pods run, but nothing routes requests to them.
 * 'unknown': the path goes through something that the observer can't follow.
 */
export type HealthLevel = 'up' | 'partial' | 'read-only' | 'down' | 'running' | 'unknown';

export interface ServiceHealth {
  readonly level: HealthLevel;
  /** The mechanism behind a failure. */
  readonly obstacle?: Obstacle;
  /** What to ask _Why?_ about, such as `cp-3/etcd`. */
  readonly subject?: string;
  /** Set if the problem is in kubectl's own kubeconfig, so the API itself may be up. */
  readonly isClientFault?: boolean;
  /** Set if etcd has just lost its leader, and has enough members to elect another. */
  readonly isElecting?: boolean;
}

export interface AppHealth extends ServiceHealth {
  readonly name: string;
  /** Set if an app in another namespace has the same name. */
  readonly namespace?: string;
  /** Whether requests are routed to it. If not, the level is about its pods alone. */
  readonly isServed: boolean;
  /** All of its pods were evicted, and it has no controller to replace them. */
  readonly isEvicted?: boolean;
}
