import type { Client } from '../../client/client.ts';

export interface DescribeContext {
  readonly client: Client;
  readonly wallUs: number;
  /** Whether to show events. Defaults to false when describing several objects at once. */
  readonly hasEvents: boolean;
}
