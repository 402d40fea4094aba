import {
  electionDefaults,
  readElectionFlags,
  type ElectionOptions,
} from '../client/leader-election/flags.ts';
import {
  delegationDefaults,
  readDelegationFlags,
  type DelegationOptions,
} from '../client/rest/delegated-authentication.ts';
import {
  parseDaemonFlags,
  rejectPositionalArgs,
  type Daemon,
  type EarlyExit,
} from '../flags/index.ts';
import type { FileReader } from '../machine/index.ts';
import { readConfig } from './config.ts';
import { schedulerFlags } from './flag-table.ts';
import { SCHEDULER_NAME } from './scheduler.ts';

export interface SchedulerOptions extends ElectionOptions {
  readonly kubeconfig: string;
  readonly delegation: DelegationOptions;
  readonly bindAddress: string;
  readonly securePort: number;
  /** An unschedulable pod is retried after this long, even without a relevant event. */
  readonly forgottenUs: number;
  /** The `spec.schedulerName` values that this scheduler handles. */
  readonly schedulerNames: readonly string[];
  /** Log lines about settings that have no effect in the lab. */
  readonly warnings: readonly string[];
}

/** When you implement a flag, move it from `usual` to `modelled`. */
const daemon: Daemon = {
  program: 'kube-scheduler',
  table: schedulerFlags,
  modelled: {
    ...delegationDefaults(true),
    'bind-address': '0.0.0.0',
    config: '',
    kubeconfig: '',
    ...electionDefaults('kube-scheduler'),
    'pod-max-in-unschedulable-pods-duration': '5m0s',
    'secure-port': '10259',
  },
  usual: {},
};

/** Source: cmd/kube-scheduler/app/options */
export function parseFlags(
  argv: readonly string[],
  reader: FileReader,
  version?: string,
): SchedulerOptions | EarlyExit | { readonly failure: string } {
  const given = parseDaemonFlags(argv.slice(1), daemon, version);
  if (!('text' in given)) return given;
  const file = given.text('config') === '' ? undefined : readConfig(reader, given.text('config'));
  if (typeof file === 'string') return { failure: file };
  const flags = file ? parseDaemonFlags([...file.flags, ...argv.slice(1)], daemon, version) : given;
  if (!('text' in flags)) return flags;
  const problem = rejectPositionalArgs(daemon.program, flags.args);
  if (problem !== undefined) return { problem };
  return {
    kubeconfig: file?.kubeconfig ?? flags.text('kubeconfig'),
    delegation: readDelegationFlags(flags),
    bindAddress: flags.text('bind-address'),
    securePort: flags.number('secure-port'),
    ...readElectionFlags(flags),
    forgottenUs: flags.durationUs('pod-max-in-unschedulable-pods-duration'),
    schedulerNames: file?.schedulerNames ?? [SCHEDULER_NAME],
    warnings: [flags.warning, ...(file?.warnings ?? [])].filter((warning) => warning !== undefined),
  };
}
