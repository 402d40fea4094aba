import { compareIds } from './id.ts';
import type { Id } from './id.ts';

/**
 * The members of a Raft group. Voters count towards quorum; learners receive the log but don't vote
 * or campaign.
 *
 * Joint configurations aren't modelled. etcd changes one member at a time and doesn't need them.
 */
export interface Configuration {
  readonly voters: readonly Id[];
  readonly learners: readonly Id[];
}

/** Builds a configuration with both lists sorted by ID, the order used in log lines. */
export function withPeers(voters: readonly Id[], learners: readonly Id[] = []): Configuration {
  return { voters: [...voters].sort(compareIds), learners: [...learners].sort(compareIds) };
}

export function peersOf(configuration: Configuration): readonly Id[] {
  return [...configuration.voters, ...configuration.learners];
}

/**
 * Formats a configuration as in etcd's log: `voters=(1 2 3) learners=(4)`. This is the only place
 * where etcd's Raft prints IDs in decimal.
 *
 * @see etcd raft/tracker/tracker.go `Config.String`, raft/quorum/majority.go `String`
 */
export function formatConfiguration(configuration: Configuration): string {
  const voters = `voters=(${configuration.voters.map(formatDecimal).join(' ')})`;
  if (configuration.learners.length === 0) return voters;
  return `${voters} learners=(${configuration.learners.map(formatDecimal).join(' ')})`;
}

function formatDecimal(id: Id): string {
  return BigInt(`0x${id}`).toString();
}
