import { invalidValue, required, unsupported, type FieldError } from '../field-error.ts';
import { defineKind, proxySubresource, statusSubresource, type Kind } from '../kind.ts';
import { isDnsLabel } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, nameColumn, serviceDescriptions as about } from './column-table.ts';
import { checkPort, checkEnum } from './field-checks.ts';
import { allocateAddresses } from './service-addresses.ts';

/** A stable IP address and DNS name for the pods that match a selector. */
export interface Service extends KubeObject {
  spec: ServiceSpec;
  status?: { loadBalancer?: { ingress?: { ip?: string; hostname?: string }[] } };
}

export interface ServiceSpec {
  type?: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'ExternalName';
  selector?: Record<string, string>;
  ports?: ServicePort[];
  /** `None` makes the Service headless, so its DNS name resolves to the pod IPs. */
  clusterIP?: string;
  clusterIPs?: string[];
  publishNotReadyAddresses?: boolean;
  externalName?: string;
  externalIPs?: string[];
  ipFamilies?: string[];
  ipFamilyPolicy?: string;
  sessionAffinity?: 'None' | 'ClientIP';
  sessionAffinityConfig?: { clientIP?: { timeoutSeconds?: number } };
  internalTrafficPolicy?: 'Cluster' | 'Local';
  externalTrafficPolicy?: 'Cluster' | 'Local';
  allocateLoadBalancerNodePorts?: boolean;
}

export interface ServicePort {
  name?: string;
  protocol?: string;
  port: number;
  targetPort?: number | string;
  nodePort?: number;
}

const types = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const protocols = ['SCTP', 'TCP', 'UDP'];
const AFFINITY_SECONDS = 10_800;

export const serviceKind: Kind<Service> = defineKind<Service>({
  kind: 'Service',
  shortNames: ['svc'],
  categories: ['all'],
  storageName: 'services/specs',
  storageVersionHash: '0/CO1lhkEBI=',
  subresources: [proxySubresource('ServiceProxyOptions'), statusSubresource],
  columns: [
    nameColumn,
    { name: 'Type', description: about.type, cell: ({ spec }) => spec.type ?? '' },
    {
      name: 'Cluster-IP',
      description: about.clusterIP,
      cell: ({ spec }) => spec.clusterIP || '<none>',
    },
    { name: 'External-IP', description: about.externalIPs, cell: externalAddress },
    {
      name: 'Port(s)',
      description: about.ports,
      cell: ({ spec }) => formatPorts(spec.ports ?? []),
    },
    ageColumn,
    {
      name: 'Selector',
      priority: 1,
      description: about.selector,
      cell: ({ spec }) => {
        const pairs = Object.entries(spec.selector ?? {}).map(([key, value]) => `${key}=${value}`);
        return pairs.sort().join(',') || '<none>';
      },
    },
  ],
  checkName: isDnsLabel,
  setDefaults: ({ spec }) => {
    spec.type ??= 'ClusterIP';
    spec.sessionAffinity ??= 'None';
    if (spec.sessionAffinity === 'ClientIP') {
      spec.sessionAffinityConfig ??= { clientIP: { timeoutSeconds: AFFINITY_SECONDS } };
    }
    for (const port of spec.ports ?? []) {
      port.protocol ??= 'TCP';
      port.targetPort ??= port.port;
    }
    if (spec.type === 'ExternalName') return;
    spec.ipFamilies ??= ['IPv4'];
    spec.ipFamilyPolicy ??= 'SingleStack';
    spec.internalTrafficPolicy ??= 'Cluster';
    if (spec.type === 'ClusterIP') return;
    spec.externalTrafficPolicy ??= 'Cluster';
    if (spec.type === 'LoadBalancer') spec.allocateLoadBalancerNodePorts ??= true;
  },
  prepareForCreate: (draft) => {
    draft.status = { loadBalancer: {} };
  },
  allocate: allocateAddresses,
  prepareForUpdate: (draft, old) => {
    const { clusterIP, clusterIPs } = old.spec;
    draft.spec.clusterIP ??= clusterIP!;
    draft.spec.clusterIPs ??= clusterIPs!;
    for (const port of draft.spec.ports ?? []) {
      const before = old.spec.ports?.find(({ name, port: number }) => {
        return name === port.name && number === port.port;
      });
      if (before?.nodePort === undefined) continue;
      if (draft.spec.type !== 'ClusterIP') port.nodePort ??= before.nodePort;
      else if (port.nodePort === before.nodePort) delete port.nodePort;
    }
    if (old.status) draft.status = old.status;
  },
  validate: ({ spec }, old) => {
    const errors: FieldError[] = [...checkEnum(spec.type, types, 'spec.type')];
    const ports = spec.ports ?? [];
    const needsPorts = spec.type !== 'ExternalName' && spec.clusterIP !== 'None';
    if (needsPorts && ports.length === 0) errors.push(required('spec.ports'));
    for (const [at, port] of ports.entries()) {
      const path = `spec.ports[${at}]`;
      if (ports.length > 1 && !port.name) errors.push(required(`${path}.name`));
      errors.push(...checkPort(port.port, `${path}.port`));
      errors.push(...checkPort(port.targetPort, `${path}.targetPort`));
      if (!protocols.includes(port.protocol ?? '')) {
        errors.push(unsupported(`${path}.protocol`, port.protocol ?? '', protocols));
      }
    }
    errors.push(...checkFamilies(spec));
    if (old && old.spec.clusterIP && spec.clusterIP !== old.spec.clusterIP) {
      errors.push(invalidValue('spec.clusterIPs[0]', [spec.clusterIP], 'may not change once set'));
    }
    return errors;
  },
});

/** The cluster is IPv4-only. Headless Services without a selector are exempt from this check. */
function checkFamilies(spec: ServiceSpec): FieldError[] {
  if (spec.type === 'ExternalName' || (spec.clusterIP === 'None' && !spec.selector)) return [];
  if (spec.ipFamilyPolicy === 'RequireDualStack') {
    const why = 'this cluster is not configured for dual-stack services';
    return [invalidValue('spec.ipFamilyPolicy', spec.ipFamilyPolicy, why)];
  }
  const at = spec.ipFamilies?.indexOf('IPv6') ?? -1;
  if (at < 0) return [];
  return [invalidValue(`spec.ipFamilies[${at}]`, 'IPv6', 'not configured on this cluster')];
}

/** Source: printers/internalversion/printers.go `getServiceExternalIP` */
function externalAddress({ spec, status }: Service): string {
  const given = (status?.loadBalancer?.ingress ?? []).map(
    ({ hostname, ip }) => ip ?? hostname ?? '',
  );
  const own = spec.externalIPs ?? [];
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  if (spec.type !== 'LoadBalancer') return own.join(',') || '<none>';
  return [...given, ...own].join(',') || '<pending>';
}

/** For example `80:30080/TCP,443/TCP`. */
export function formatPorts(ports: readonly ServicePort[]): string {
  const texts = ports.map(({ nodePort, port, protocol = 'TCP' }) => {
    return `${port}${nodePort ? `:${nodePort}` : ''}/${protocol}`;
  });
  return texts.join(',') || '<none>';
}
