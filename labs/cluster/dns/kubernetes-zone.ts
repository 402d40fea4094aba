import { SERVICE_LABEL, type EndpointSlice, type Namespace, type Service } from '../api/index.ts';
import type { DnsQuestion, DnsRecord } from '../net/dns/index.ts';
import type { Lister } from '../client/informer/lister.ts';
import { optionArgs, toFqdn, type Directive } from './corefile.ts';
import {
  addressOfReverse,
  fallsThrough,
  isInZone,
  isIPv4,
  SERVFAIL,
  type Plugin,
} from './plugin.ts';

/** The cached API objects that the kubernetes plugin answers from. */
export interface ClusterListers {
  readonly services: Lister<Service>;
  readonly slices: Lister<EndpointSlice>;
  readonly namespaces: Lister<Namespace>;
  readonly hasSynced: boolean;
  /** The SOA serial: the time of the last change, in Unix seconds. */
  readonly serial: number;
}

/** The data for an A or SRV record. */
interface Target {
  readonly name: string;
  readonly address: string;
  /** Undefined for a headless Service without ports. */
  readonly port: number | undefined;
}

/** The cluster's objects, plus the plugin options that control which records are served. */
interface View {
  readonly names: ClusterListers;
  readonly ttl: number;
  readonly hasPods: boolean;
  readonly hasEndpoints: boolean;
  readonly usesPodNames: boolean;
  readonly hidesEmptyServices: boolean;
  /** The exposed namespaces, or undefined for all. */
  readonly namespaces: readonly string[] | undefined;
}

interface Host {
  readonly address: string;
  readonly hostname: string;
  readonly ports: readonly { name?: string; protocol?: string; port?: number }[];
}

const DEFAULT_TTL = 5;

/**
 * Answers DNS queries for Services and pods.
 *
 * Unlike upstream, there are no zone transfers, `pods verified` acts like `pods insecure`, and a
 * chain of ExternalName Services is followed only one step.
 *
 * Source: coredns plugin/kubernetes: kubernetes.go `findServices`, parse.go, reverse.go; the naming
 * rules are in kubernetes/dns docs/specification.md
 */
export function kubernetesPlugin(
  names: ClusterListers,
  serverZones: readonly string[],
  directive: Directive,
): Plugin | string {
  const zones = directive.args.length > 0 ? directive.args.map(toFqdn) : serverZones;
  const primary = zones.find((zone) => !zone.endsWith('.arpa.'));
  if (primary === undefined) return 'non-reverse zone name must be used';
  const longestFirst = zones.toSorted((a, b) => b.length - a.length);
  const option = (name: string): string[] | undefined => optionArgs(directive, name);
  const ttl = Number(option('ttl')?.at(-1) ?? DEFAULT_TTL);
  const view: View = {
    names,
    ttl,
    hasPods: (option('pods')?.at(-1) ?? 'disabled') !== 'disabled',
    hasEndpoints: !option('noendpoints'),
    usesPodNames: Boolean(option('endpoint_pod_names')),
    hidesEmptyServices: Boolean(option('ignore')?.length),
    namespaces: option('namespaces'),
  };
  return (next) =>
    function* (request) {
      const { question } = request;
      const zone = longestFirst.find((one) => isInZone(question.name, one));
      if (zone === undefined) return yield* next(request);
      const found = question.name.endsWith('.arpa.')
        ? reverse(view, question, primary)
        : recordsOf(view, question, zone);
      if (found === undefined && fallsThrough(directive, question.name))
        return yield* next(request);
      // Before the first sync the name may exist but not be cached, so don't answer NXDOMAIN.
      if (found === undefined && !names.hasSynced) return SERVFAIL;
      const alias = found?.find(({ type }) => type === 'CNAME');
      if (alias && question.type !== 'CNAME') {
        const target = { name: alias.data, type: question.type };
        const answers = isInZone(target.name, zone)
          ? (recordsOf(view, target, zone) ?? [])
          : (yield* next({ ...request, question: target })).answers;
        return { code: 'NOERROR', isAuthoritative: true, answers: [alias, ...answers] };
      }
      const answer = { isAuthoritative: true, answers: found ?? [] };
      const code = found === undefined ? 'NXDOMAIN' : 'NOERROR';
      return found && found.length > 0
        ? { code, ...answer }
        : { code, ...answer, authority: [authorityOf(zone, names.serial, ttl)] };
    };
}

function authorityOf(zone: string, serial: number, ttl: number): DnsRecord {
  const data = `ns.dns.${zone} hostmaster.${zone} ${serial} 7200 1800 86400 ${ttl}`;
  return { name: zone, type: 'SOA', ttl, data };
}

/** Returns undefined for NXDOMAIN, and `[]` if the name exists but has no record of that type. */
function recordsOf(view: View, { name, type }: DnsQuestion, zone: string): DnsRecord[] | undefined {
  const { names, ttl } = view;
  const labels = name.slice(0, -zone.length).split('.').filter(Boolean).toReversed();
  const [kind, namespace, service, ...rest] = labels;
  if (kind === undefined) return type === 'SOA' ? [authorityOf(zone, names.serial, ttl)] : [];
  if ((kind !== 'svc' && kind !== 'pod') || rest.length > 2) return undefined;
  if (namespace === undefined) return [];
  if (!names.namespaces.get(namespace) || !isExposed(view, namespace)) return undefined;
  if (service === undefined) return [];
  if (kind === 'pod') {
    const address = service.replaceAll('-', '.');
    if (!view.hasPods || !isIPv4(address)) return undefined;
    return type === 'A' ? [{ name, type, ttl, data: address }] : [];
  }
  const found = names.services.get(service, namespace);
  if (!found) return undefined;
  const { externalName = '', type: serviceType } = found.spec;
  if (serviceType === 'ExternalName') {
    return rest.length > 0 ? undefined : [{ name, type: 'CNAME', ttl, data: toFqdn(externalName) }];
  }
  const targets = targetsOf(view, found, `${service}.${namespace}.svc.${zone}`, rest);
  if (targets.length === 0) return undefined;
  if (type === 'SRV') {
    const served = targets.filter(({ port }) => port !== undefined);
    const weight = Math.max(1, Math.floor(100 / served.length));
    return served.map((target) => {
      return { name, type, ttl, data: `0 ${weight} ${target.port} ${target.name}` };
    });
  }
  const addresses = [...new Set(targets.map(({ address }) => address))];
  return type === 'A' ? addresses.map((data) => ({ name, type, ttl, data })) : [];
}

function isExposed({ namespaces }: View, namespace = ''): boolean {
  return namespaces?.includes(namespace) ?? true;
}

/** @param rest the labels in front of the Service name: a hostname, or `_tcp` and `_http` */
function targetsOf(view: View, service: Service, name: string, rest: readonly string[]): Target[] {
  const { clusterIP = '', ports = [] } = service.spec;
  const host = rest.length === 1 ? rest[0] : undefined;
  const [protocol, portName] = rest.map((label) => label.replace(/^_/, ''));
  const isWanted = (port: Host['ports'][number]): boolean =>
    portName === undefined ||
    (port.name === portName && (port.protocol ?? 'TCP').toLowerCase() === protocol);
  if (clusterIP !== 'None' && host === undefined) {
    if (view.hidesEmptyServices && hostsOf(view, service).length === 0) return [];
    return ports.filter(isWanted).map(({ port }) => ({ name, address: clusterIP, port }));
  }
  return hostsOf(view, service)
    .filter(({ hostname }) => host === undefined || host === hostname)
    .flatMap(({ address, hostname, ports: own }) =>
      own.filter(isWanted).map(({ port }) => ({ name: `${hostname}.${name}`, address, port })),
    );
}

/** The ready endpoints of a Service. */
function hostsOf({ names, hasEndpoints, usesPodNames }: View, { metadata }: Service): Host[] {
  const slices = (hasEndpoints ? names.slices.list() : []).filter(
    (slice) =>
      slice.metadata.namespace === metadata.namespace &&
      slice.metadata.labels?.[SERVICE_LABEL] === metadata.name,
  );
  return slices.flatMap(({ endpoints, ports }) =>
    (endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .flatMap(({ addresses, hostname, targetRef }) =>
        addresses.map((address) => ({
          address,
          hostname:
            hostname ??
            (usesPodNames ? targetRef?.name : undefined) ??
            address.replaceAll('.', '-'),
          // An endpoint without ports still has an address record.
          ports: ports?.length ? ports : [{}],
        })),
      ),
  );
}

function reverse(view: View, { name, type }: DnsQuestion, zone: string): DnsRecord[] | undefined {
  const address = addressOfReverse(name);
  const record = (data: string): DnsRecord => ({ name, type: 'PTR', ttl: view.ttl, data });
  const whole = ({ metadata }: Service): string =>
    `${metadata.name}.${metadata.namespace}.svc.${zone}`;
  const services = view.names.services
    .list()
    .filter(({ metadata }) => isExposed(view, metadata.namespace));
  const own = services.find(({ spec }) => spec.clusterIP === address);
  const found = own
    ? [record(whole(own))]
    : services.flatMap((service) =>
        hostsOf(view, service)
          .filter((endpoint) => endpoint.address === address)
          .map(({ hostname }) => record(`${hostname}.${whole(service)}`)),
      );
  if (found.length === 0) return undefined;
  return type === 'PTR' ? found : [];
}
