import {
  decodeConfigFile,
  describeIgnoredFields,
  describeRepeatedKey,
  type ConfigSchema,
} from '../flags/config-file.ts';
import {
  checkDuration,
  parseDaemonFlags,
  parseDuration,
  rejectPositionalArgs,
  type Daemon,
  type EarlyExit,
} from '../flags/index.ts';
import { parseRange, SECOND, type AddressRange } from '../kernel/index.ts';
import type { FileReader } from '../machine/index.ts';
import { proxyFlags } from './flag-table.ts';

export type BindAddress = readonly [host: string, port: number];

export interface ProxyOptions {
  readonly kubeconfig: string;
  /** The node name. If empty, the hostname is used. */
  readonly node: string;
  /** The pod CIDR, used to distinguish pod traffic from external traffic. */
  readonly clusterRange: AddressRange | undefined;
  readonly minSyncUs: number;
  readonly hasLocalhostNodePorts: boolean;
  readonly healthzAddress: BindAddress;
  readonly metricsAddress: BindAddress;
  /** Log lines about settings that have no effect in the lab. */
  readonly warnings: readonly string[];
  /** Unknown fields in the file, which kube-proxy only logs. */
  readonly strictError: string | undefined;
}

/** The flags are valid, but the resulting configuration isn't. */
export interface InvalidConfig {
  readonly failure: string;
}

const daemon: Daemon = {
  program: 'kube-proxy',
  table: proxyFlags,
  modelled: {
    'cluster-cidr': '',
    config: '',
    'healthz-bind-address': '',
    'hostname-override': '',
    'iptables-localhost-nodeports': 'true',
    'iptables-min-sync-period': '1s',
    kubeconfig: '',
    'metrics-bind-address': '',
    'proxy-mode': '',
  },
  usual: {},
};

/** Source: k8s.io/kube-proxy config/v1alpha1/types.go */
const schema: ConfigSchema = {
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  kind: 'KubeProxyConfiguration',
  scheme: 'pkg/proxy/apis/config/scheme/scheme.go:29',
  simulated: `clientConnection.kubeconfig clusterCIDR healthzBindAddress hostnameOverride mode
    iptables.localhostNodePorts iptables.minSyncPeriod metricsBindAddress`,
  ignored: `bindAddress=0.0.0.0 bindAddressHardFail clientConnection.acceptContentTypes
    clientConnection.burst=10 clientConnection.contentType clientConnection.qps=5
    configSyncPeriod=15m0s conntrack detectLocal detectLocalMode=ClusterCIDR enableProfiling
    featureGates iptables.masqueradeAll iptables.masqueradeBit=14
    iptables.syncPeriod=30s ipvs logging nftables nodePortAddresses
    oomScoreAdj=-999 portRange showHiddenMetricsForVersion windowsRunAsService winkernel`,
};

/**
 * Reads the command line and the configuration file. With `--config`, all flags except
 * `--hostname-override` are ignored.
 *
 * Source: cmd/kube-proxy/app/options.go; pkg/proxy/apis/config/validation
 */
export function parseFlags(
  argv: readonly string[],
  { files }: FileReader,
  version?: string,
): ProxyOptions | InvalidConfig | EarlyExit {
  const flags = parseDaemonFlags(argv.slice(1), daemon, version);
  if (!('text' in flags)) return flags;
  const problem = rejectPositionalArgs(daemon.program, flags.args);
  if (problem !== undefined) return { problem };
  const path = flags.text('config');
  const text = path === '' ? '' : files.read(path);
  if (text === undefined)
    return { failure: `failed complete: open ${path}: no such file or directory` };
  const file = path === '' ? undefined : decodeConfigFile(text, schema);
  if (typeof file === 'string') return { failure: `failed complete: failed to decode: ${file}` };
  const setting = (flag: string, field: string): string =>
    file ? String(file.values.get(field) ?? daemon.modelled[flag]) : flags.text(flag);
  const minSync = setting('iptables-min-sync-period', 'iptables.minSyncPeriod');
  const badDuration = checkDuration(minSync);
  if (badDuration) return { failure: `failed complete: failed to decode: ${badDuration}` };
  const mode = setting('proxy-mode', 'mode');
  const ranges = setting('cluster-cidr', 'clusterCIDR').split(',').filter(Boolean);
  const invalid = validate(mode, ranges);
  if (invalid) return { failure: `failed validate: KubeProxyConfiguration.${invalid}` };
  const healthz = setting('healthz-bind-address', 'healthzBindAddress') || '0.0.0.0';
  const metrics = setting('metrics-bind-address', 'metricsBindAddress') || '127.0.0.1';
  const otherMode =
    ['ipvs', 'nftables'].includes(mode) && `This lab does not model ${mode} mode: using iptables`;
  const warnings = [
    flags.warning,
    describeIgnoredFields(file?.ignored ?? []),
    otherMode,
    describeRepeatedKey(text),
  ];
  return {
    kubeconfig: setting('kubeconfig', 'clientConnection.kubeconfig'),
    node: (
      flags.text('hostname-override') || setting('hostname-override', 'hostnameOverride')
    ).toLowerCase(),
    clusterRange: ranges.map(parseRange).find(Boolean),
    minSyncUs: parseDuration(minSync) || SECOND,
    hasLocalhostNodePorts: file
      ? file.values.get('iptables.localhostNodePorts') !== false
      : flags.is('iptables-localhost-nodeports'),
    healthzAddress: withPort(healthz, 10_256),
    metricsAddress: withPort(metrics, 10_249),
    warnings: warnings.filter((warning) => typeof warning === 'string'),
    strictError: file?.strictError,
  };
}

function withPort(address: string, defaultPort: number): BindAddress {
  const [, host = address, port = defaultPort] =
    /^\[?([^:]*|.*(?=\]))\]?:(\d+)$/.exec(address) ?? [];
  return [host || '0.0.0.0', Number(port)];
}

function validate(mode: string, ranges: readonly string[]): string | undefined {
  if (!['', 'iptables', 'ipvs', 'nftables'].includes(mode)) {
    const blank = 'blank (blank means the best-available proxy [currently iptables])';
    return `Mode.ProxyMode: Invalid value: "${mode}": must be iptables, ipvs, nftables or ${blank}`;
  }
  const at = ranges.findIndex((range) => !parseRange(range) && !/:.*\/\d+$/.test(range));
  if (at < 0) return undefined;
  const rule = 'must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)';
  return `DetectLocal.ClusterCIDRs[${at}]: Invalid value: "${ranges[at]}": ${rule}`;
}
