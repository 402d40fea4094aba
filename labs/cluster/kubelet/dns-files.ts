import type { Pod } from '../api/index.ts';
import type { Mount } from '../kernel/index.ts';
import { machineOf, type Machine } from '../machine/index.ts';
import type { KubeletContext } from './kubelet-context.ts';
import { referenceTo } from './probes/index.ts';
import type { Settings } from './settings.ts';
import { podFolder } from './volumes/volumes.ts';

/** Source: pkg/apis/core/validation `MaxDNSNameservers` */
const MAX_NAMESERVERS = 3;

interface DnsConfig {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

/** Source: pkg/kubelet/kubelet_pods.go `managedHostsHeader`, `hostsFileContent` */
const HOSTS = `# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
`;

/**
 * Writes a pod's `/etc/hosts` and `/etc/resolv.conf`, and returns the mounts for them. The hosts
 * file includes the pod's own hostname. `resolv.conf` points to the cluster's or the node's DNS
 * server, depending on `dnsPolicy`. On a real node, the container runtime writes that file instead.
 *
 * Source: pkg/kubelet/kubelet_pods.go `makeHostsMount`; network/dns/dns.go `GetPodDNS`
 */
export function dnsMounts(
  { files }: Machine,
  settings: Settings,
  pod: Pod,
  podIp: string,
): Mount[] {
  const folder = podFolder(pod);
  files.makeDirectory(folder, true);
  const write = (name: string, text: string): string => {
    const path = `${folder}/${name}`;
    if (files.read(path) !== text) files.write(path, text);
    return path;
  };
  return [
    {
      at: '/etc/hosts',
      from: write('etc-hosts', hostsOf(files.read('/etc/hosts'), settings, pod, podIp)),
    },
    {
      at: '/etc/resolv.conf',
      from: write('resolv.conf', resolverOf(files.read(settings.resolvConf), settings, pod)),
    },
  ];
}

/** Checks the kubelet's DNS settings before a sandbox is made. Source: dns.go `GetPodDNS` */
export function checkPodDns(
  { events, process, settings }: KubeletContext,
  pod: Pod,
): string | undefined {
  const { clusterDns, resolvConf } = settings;
  const { files } = machineOf(process);
  const isCustom = resolvConf !== '' && resolvConf !== '/etc/resolv.conf';
  if (isCustom && !files.isFile(resolvConf)) {
    return `open ${resolvConf}: no such file or directory`;
  }
  if (clusterDns.length === 0 && wantsClusterDns(pod.spec)) {
    const { name, namespace, uid } = pod.metadata;
    const message =
      `pod: "${name}_${namespace}(${uid})". kubelet does not have ClusterDNS IP configured and ` +
      'cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.';
    events?.record(referenceTo(pod), 'Warning', 'MissingClusterDNS', message);
  }
  const { servers } = podDnsOf(files.read(resolvConf), settings, pod);
  if (servers.length > MAX_NAMESERVERS) {
    const message =
      'Nameserver limits were exceeded, some nameservers have been omitted, ' +
      `the applied nameserver line is: ${servers.slice(0, MAX_NAMESERVERS).join(' ')}`;
    events?.record(referenceTo(pod), 'Warning', 'DNSConfigForming', message);
  }
  return undefined;
}

function wantsClusterDns({ dnsPolicy = 'ClusterFirst', hostNetwork }: Pod['spec']): boolean {
  return dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);
}

function hostsOf(
  ofMachine: string | undefined,
  { clusterDomain }: Settings,
  { metadata, spec }: Pod,
  podIp: string,
): string {
  const { hostAliases = [], hostname = metadata.name, hostNetwork = false, subdomain } = spec;
  const own = subdomain
    ? `${hostname}.${subdomain}.${metadata.namespace}.svc.${clusterDomain}\t`
    : '';
  const text = hostNetwork
    ? `# Kubernetes-managed hosts file (host network).\n${ofMachine ?? ''}`
    : `${HOSTS}${podIp}\t${own}${hostname}\n`;
  if (hostAliases.length === 0) return text;
  const added = hostAliases.map(({ hostnames = [], ip }) => `${ip}\t${hostnames.join('\t')}\n`);
  return `${text}\n# Entries added by HostAliases.\n${added.join('')}`;
}

function resolverOf(ofMachine: string | undefined, settings: Settings, pod: Pod): string {
  const { options, searches, servers } = podDnsOf(ofMachine, settings, pod);
  return [
    ...(searches.length > 0 ? [`search ${searches.join(' ')}`] : []),
    ...servers.slice(0, MAX_NAMESERVERS).map((server) => `nameserver ${server}`),
    ...(options.length > 0 ? [`options ${options.join(' ')}`] : []),
    '',
  ].join('\n');
}

/**
 * Merges the pod's `dnsConfig` into the settings from its `dnsPolicy`. Source: `appendDNSConfig`
 */
function podDnsOf(ofMachine: string | undefined, settings: Settings, pod: Pod): DnsConfig {
  const base = applyDnsPolicy(parseResolvConf(ofMachine ?? ''), settings, pod);
  if (!pod.spec.dnsConfig) return base;
  const { nameservers = [], options = [], searches = [] } = pod.spec.dnsConfig;
  const added = options.map(({ name = '', value }) => (value ? `${name}:${value}` : name));
  return {
    servers: [...new Set([...base.servers, ...nameservers])],
    searches: [...new Set([...base.searches, ...searches])],
    options: mergeOptions([...base.options, ...added]),
  };
}

function applyDnsPolicy(
  node: DnsConfig,
  { clusterDns, clusterDomain }: Settings,
  { metadata, spec }: Pod,
): DnsConfig {
  if (spec.dnsPolicy === 'None') return { servers: [], searches: [], options: [] };
  if (!wantsClusterDns(spec) || clusterDns.length === 0) return node;
  const domains = clusterDomain
    ? [`${metadata.namespace}.svc.${clusterDomain}`, `svc.${clusterDomain}`, clusterDomain]
    : [];
  const searches = [...new Set([...domains, ...node.searches])];
  return { servers: clusterDns, searches, options: ['ndots:5'] };
}

/** `nameserver` and `options` lines accumulate, but only the last `search` line counts. */
function parseResolvConf(text: string): DnsConfig {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/));
  const valuesOf = (keyword: string): string[][] =>
    lines.filter(([first]) => first === keyword).map((line) => line.slice(1));
  const searches = valuesOf('search').at(-1) ?? [];
  return {
    servers: valuesOf('nameserver').flatMap((values) => values.slice(0, 1)),
    searches: searches.map((domain) => domain.replace(/\.$/, '')).filter(Boolean),
    options: mergeOptions(valuesOf('options').flat()),
  };
}

/** Keeps the last value of each option. */
function mergeOptions(options: readonly string[]): string[] {
  return [...new Map(options.map((option) => [option.split(':')[0], option])).values()];
}
