import type { Client } from '../../client/client.ts';

/** The context passed to every describer. */
export interface DescribeContext {
  readonly client: Client;
  readonly wallUs: number;
  /** Whether to show events. Off when describing several objects at once. */
  readonly hasEvents: boolean;
}
