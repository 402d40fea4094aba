/* Why a kubelet's DNS settings break lookups, and go on doing so in the pods that got them. */
import type { Pod, Service } from '../../../cluster/api/index.ts';
import type { KubeletView } from '../../../cluster/kubelet/index.ts';
import { processEnvironmentOf } from '../../../cluster/machine/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameFile, blameMissing, describeFileChange, listFileChanges } from '../blame/files.ts';
import { CONFIG_PATHS, loadTimeOf } from '../blame/load-times.ts';
import { argumentsOf, blameField, keyOf } from '../blame/objects.ts';
import { causeOf, latestOf, type Cause, type Finding } from '../finding.ts';
import type { World } from '../world.ts';
import { aboutComponent } from './processes.ts';

export const DNS_KEY = keyOf('Service', 'kube-system', 'kube-dns');

/** An empty value is one that isn't set. */
interface Resolver {
  readonly nameserver: string;
  readonly domain: string;
}

interface Flaw {
  readonly setting: 'clusterDNS' | 'clusterDomain';
  /** What a pod has, to follow “has” or “gives new pods”. */
  readonly what: string;
  readonly cause: Cause | undefined;
}

const EFFECTS = {
  clusterDNS: 'Service names don’t resolve',
  clusterDomain: 'short Service names don’t resolve',
};

export const usesClusterDns = ({
  spec: { dnsPolicy = 'ClusterFirst', hostNetwork },
}: Pod): boolean =>
  dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && !hostNetwork);

/** What a running pod has in `/etc/resolv.conf`, and when it got that. */
export function readResolver(pod: Pod, host: ObservedHost) {
  const container = host
    .containersOf(pod.metadata.uid)
    .find(({ process }) => process && process.state !== 'exited');
  const file = container && processEnvironmentOf(container.process!).files.read('/etc/resolv.conf');
  const nameserver = /^nameserver (\S+)/m.exec(file ?? '')?.[1];
  if (!nameserver) return undefined;
  const domain = /^search .*? svc\.(\S+)/m.exec(file!)?.[1] ?? '';
  return { nameserver, domain, atUs: container!.createdAtUs };
}

function loadedBy(world: World, host: ObservedHost): Resolver | undefined {
  const settings = world.view<KubeletView>(host, 'kubelet')?.settings;
  return settings && { nameserver: settings.clusterDns[0] ?? '', domain: settings.clusterDomain };
}

/** Another Service for DNS, or a CoreDNS pod's own IP, works as well as kube-dns. */
function isDnsAddress({ sources, state }: World, address: string): boolean {
  return (
    sources.stored
      .services()
      .some(
        ({ spec }) => spec.clusterIP === address && spec.ports?.some(({ port }) => port === 53),
      ) || state.pods.some(({ ip, owner }) => ip === address && owner?.name === 'coredns')
  );
}

function findFlaw(
  world: World,
  host: ObservedHost,
  { domain, nameserver }: Resolver,
  untilUs: number,
): Flaw | undefined {
  const dns = world.object<Service>(DNS_KEY);
  if (!dns) return undefined;
  // The file may have been repaired by then, without the restart that makes it count.
  const blame = (value: string, isSet: boolean): Cause | undefined => {
    const isSo = (text = ''): boolean =>
      text
        .replace(/#.*/g, '')
        .split(/[\s"',[\]]+/)
        .includes(value) === isSet;
    const edit = listFileChanges(world, host, (path) => path === CONFIG_PATHS.kubelet).findLast(
      ({ after, before, change }) => change.atUs <= untilUs && isSo(after) && !isSo(before),
    );
    return edit && describeFileChange(edit);
  };
  const { clusterIP = '' } = dns.spec;
  if (nameserver !== clusterIP && !isDnsAddress(world, nameserver)) {
    const own = nameserver ? `the nameserver ${nameserver}` : 'the node’s nameserver';
    const cause =
      (nameserver ? blame(nameserver, true) : undefined) ??
      blame(clusterIP, false) ??
      blameNewAddress(world, dns, nameserver);
    return { setting: 'clusterDNS', what: `${own} instead of kube-dns’s ${clusterIP}`, cause };
  }
  const config = world.object(keyOf('ConfigMap', 'kube-system', 'coredns'));
  const corefile = (config as { data?: { Corefile?: string } } | undefined)?.data?.Corefile ?? '';
  const zones = /^\s*kubernetes ([^{\n]+)/m.exec(corefile)?.[1]?.trim().split(/\s+/) ?? [];
  if (!zones[0] || zones.includes(domain)) return undefined;
  // Without an edit here, it's the Corefile that changed, and the rule for that reports it.
  const cause = (domain ? blame(domain, true) : undefined) ?? blame(zones[0], false);
  const own = domain ? `the search domain \`${domain}\` instead of` : 'no search domain for';
  return cause && { setting: 'clusterDomain', what: `${own} \`${zones[0]}\``, cause };
}

/** For a kube-dns that used to be at the address. */
function blameNewAddress(world: World, dns: Service, address: string): Cause | undefined {
  const old = world.changes.read('deletion').get(DNS_KEY) ?? [];
  if (!old.some(({ what }) => (what.object as Service).spec.clusterIP === address))
    return undefined;
  const name = `the cluster IP ${dns.spec.clusterIP}`;
  return blameField(world, dns, { name, read: ({ spec }) => spec.clusterIP });
}

/** For a kubelet whose settings a change has broken, even if no pod has got them yet. */
export function whyKubeletBreaksDns(world: World, host: ObservedHost): Finding | undefined {
  const loaded = host.role === 'etcd' ? undefined : loadedBy(world, host);
  const flaw = loaded && findFlaw(world, host, loaded, loadTimeOf(host, 'kubelet'));
  if (!flaw?.cause) return undefined;
  return {
    ...aboutComponent(host, 'kubelet', `gives new pods ${flaw.what}`),
    effect: `${EFFECTS[flaw.setting]} in them`,
    remarks: [`That comes from its \`${flaw.setting}\`.`],
    place: `${host.name}/kubelet`,
    topic: 'dns',
    causes: [flaw.cause],
  };
}

/** For a pod without a sandbox, from the kubelet's error about a file that it can't open. */
export function whyNoResolvConf(world: World, pod: Pod, error: string): Finding | undefined {
  const host = world.host(pod.spec.nodeName);
  const path = host && world.view<KubeletView>(host, 'kubelet')?.settings.resolvConf;
  if (!path || !error.includes(`open ${path}:`) || host.machine.files.isFile(path))
    return undefined;
  const setting = blameFile(world, host, CONFIG_PATHS.kubelet, (text = '') => text.includes(path));
  return {
    text:
      `The kubelet on ${host.name} can’t create a sandbox for ${pod.metadata.name}, ` +
      `because its \`resolvConf\`, \`${path}\`, doesn’t exist.`,
    place: `${host.name}/kubelet`,
    topic: 'dns',
    evidence: [`kubectl describe ${argumentsOf(pod)}`, path],
    causes: [latestOf([setting, blameMissing(world, host, path)])],
    otherwise: 'Check the kubelet’s `--resolv-conf` flag.',
  };
}

/** For a pod that asked for the cluster's DNS, and got something else from its kubelet. */
export function whyWrongResolver(world: World, pod: Pod): Finding | undefined {
  const host = world.host(pod.spec.nodeName);
  const resolver = host && usesClusterDns(pod) ? readResolver(pod, host) : undefined;
  const flaw = resolver && findFlaw(world, host!, resolver, resolver.atUs);
  if (!host || !flaw) return undefined;
  const { cause, setting, what } = flaw;
  const { name } = pod.metadata;
  const loaded = loadedBy(world, host);
  const isFixed = loaded && findFlaw(world, host, loaded, Infinity)?.setting !== setting;
  const remove = `\`kubectl delete ${argumentsOf(pod)}\``;
  return {
    text: `${name} has ${what}.`,
    effect: `${EFFECTS[setting]} in it`,
    remarks: [
      `It got that from \`${setting}\` of the kubelet on ${host.name}${isFixed ? ', which has been corrected since' : ''}.`,
    ],
    place: isFixed ? `Pod/${name}` : `${host.name}/kubelet`,
    topic: 'dns',
    // Without its edit, a cause no longer says that the kubelet is waiting for a restart.
    causes: [isFixed && cause ? causeOf(cause.origin, cause.did) : cause],
    otherwise: 'Compare its `/etc/resolv.conf` with the kubelet’s flags and configuration.',
    next: isFixed
      ? `A running pod keeps its \`/etc/resolv.conf\`, so run ${remove} and have it recreated.`
      : undefined,
  };
}
