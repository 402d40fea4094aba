import type { DaemonFlags } from '../../flags/index.ts';
import { SECOND } from '../../kernel/index.ts';
import { electionTimes, type ElectionTimes } from './leader-election.ts';

export interface ElectionOptions {
  readonly isElected: boolean;
  readonly election: ElectionTimes;
  /** The Lease used as the lock. */
  readonly lock: { readonly namespace: string; readonly name: string };
}

export function electionDefaults(program: string): Readonly<Record<string, string>> {
  return {
    'leader-elect': 'true',
    'leader-elect-lease-duration': `${electionTimes.leaseUs / SECOND}s`,
    'leader-elect-renew-deadline': `${electionTimes.renewDeadlineUs / SECOND}s`,
    'leader-elect-resource-name': program,
    'leader-elect-resource-namespace': 'kube-system',
    'leader-elect-retry-period': `${electionTimes.retryUs / SECOND}s`,
  };
}

/** Source: component-base config/options/leaderelectionconfig.go */
export function readElectionFlags(flags: DaemonFlags): ElectionOptions {
  return {
    isElected: flags.is('leader-elect'),
    election: {
      leaseUs: flags.durationUs('leader-elect-lease-duration'),
      renewDeadlineUs: flags.durationUs('leader-elect-renew-deadline'),
      retryUs: flags.durationUs('leader-elect-retry-period'),
    },
    lock: {
      namespace: flags.text('leader-elect-resource-namespace'),
      name: flags.text('leader-elect-resource-name'),
    },
  };
}
