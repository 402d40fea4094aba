import type { ControllerSettings } from '../client/controller/index.ts';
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
  type DaemonFlags,
  type EarlyExit,
} from '../flags/index.ts';
import { parseRange } from '../kernel/index.ts';
import { controllerManagerFlags } from './flag-table.ts';

export interface ManagerOptions
  extends Omit<ControllerSettings, 'rootCa' | 'serviceAccountKeyId'>, ElectionOptions {
  readonly kubeconfig: string;
  readonly delegation: DelegationOptions;
  readonly bindAddress: string;
  readonly securePort: number;
  /** The CA bundle to publish to pods. If empty, the kubeconfig's CA is used. */
  readonly rootCaFile: string;
  /** For example `*`, `-namespace-controller` or `node-lifecycle-controller`. */
  readonly controllers: readonly string[];
  /** `--use-service-account-credentials`: each controller uses its own service account. */
  readonly hasAccounts: boolean;
  /** Each controller's request rate limit. */
  readonly qps: number;
  readonly burst: number;
  /** The warning to log about flags that have no effect in the lab. */
  readonly warning: string | undefined;
}

/**
 * When you implement a flag, move it from `usual` to `modelled`.
 *
 * Source: pkg/controller/nodelifecycle/config/v1alpha1/defaults.go, among others
 */
const daemon: Daemon = {
  program: 'kube-controller-manager',
  table: controllerManagerFlags,
  modelled: {
    ...delegationDefaults(false),
    'allocate-node-cidrs': 'false',
    'bind-address': '0.0.0.0',
    'cluster-cidr': '',
    'cluster-signing-cert-file': '',
    'cluster-signing-duration': '8760h0m0s',
    'cluster-signing-key-file': '',
    controllers: '*',
    'kube-api-burst': '30',
    'kube-api-qps': '20',
    kubeconfig: '',
    ...electionDefaults('kube-controller-manager'),
    'node-cidr-mask-size': '0',
    'node-cidr-mask-size-ipv4': '0',
    'node-monitor-grace-period': '50s',
    'node-monitor-period': '5s',
    'root-ca-file': '',
    'secure-port': '10257',
    'service-account-private-key-file': '',
    'terminated-pod-gc-threshold': '12500',
    'use-service-account-credentials': 'false',
  },
  usual: {
    'cluster-name': 'kubernetes',
    'service-cluster-ip-range': '10.96.0.0/12',
  },
};

/** Source: cmd/kube-controller-manager/app/options */
export function parseFlags(argv: readonly string[], version?: string): ManagerOptions | EarlyExit {
  const flags = parseDaemonFlags(argv.slice(1), daemon, version);
  if (!('text' in flags)) return flags;
  const problem = rejectPositionalArgs(daemon.program, flags.args);
  if (problem !== undefined) return { problem };
  const nodeRanges = readNodeRanges(flags);
  if (typeof nodeRanges === 'string') return { problem: nodeRanges };
  return {
    kubeconfig: flags.text('kubeconfig'),
    delegation: readDelegationFlags(flags),
    bindAddress: flags.text('bind-address'),
    securePort: flags.number('secure-port'),
    rootCaFile: flags.text('root-ca-file'),
    signingFiles: [flags.text('cluster-signing-cert-file'), flags.text('cluster-signing-key-file')],
    signingUs: flags.durationUs('cluster-signing-duration'),
    ...readElectionFlags(flags),
    controllers: flags.list('controllers'),
    hasAccounts: flags.is('use-service-account-credentials'),
    // client-go treats 0 as unset, and uses its own defaults.
    qps: flags.number('kube-api-qps') || 5,
    burst: flags.number('kube-api-burst') || 10,
    serviceAccountKeyFile: flags.text('service-account-private-key-file'),
    terminatedPodThreshold: flags.number('terminated-pod-gc-threshold'),
    nodeRanges,
    nodeMonitorPeriodUs: flags.durationUs('node-monitor-period'),
    nodeMonitorGraceUs: flags.durationUs('node-monitor-grace-period'),
    warning: flags.warning,
  };
}

/** The default for `--node-cidr-mask-size`. */
const NODE_PREFIX_LENGTH = 24;

/**
 * Source: cmd/kube-controller-manager/app/core.go `startNodeIpamController`
 *
 * @returns undefined if pod CIDRs aren't allocated, or an error message if the flags are invalid
 */
function readNodeRanges(flags: DaemonFlags): ControllerSettings['nodeRanges'] | string {
  if (!flags.is('allocate-node-cidrs')) return undefined;
  const cluster = parseRange(flags.text('cluster-cidr'));
  if (cluster === undefined) return `invalid CIDR address: ${flags.text('cluster-cidr')}`;
  const prefixLength =
    flags.number('node-cidr-mask-size-ipv4') ||
    flags.number('node-cidr-mask-size') ||
    NODE_PREFIX_LENGTH;
  if (cluster.prefixLength <= prefixLength) return { cluster, prefixLength };
  const rule = 'mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size';
  return `controller: invalid --cluster-cidr, ${rule} configured for CIDR family`;
}
