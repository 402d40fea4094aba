import type { Client } from '../../client/client.ts';

/** What a describer looks with. */
export interface View {
  readonly client: Client;
  readonly wallUs: number;
  /** Off where several objects are described at once. */
  readonly hasEvents: boolean;
}
