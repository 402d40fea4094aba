import type { Kind } from '../kind.ts';
import { qualifiedResourceOf, type Pod, type Service } from '../kinds/index.ts';
import type { KubeObject } from '../object.ts';
import { parseTimestamp } from '../timestamp.ts';
import { canonicalAmounts, totalOf, type Amounts } from './amounts.ts';

const COMPUTE = /^(cpu|memory|ephemeral-storage)$/;

/**
 * The resource names that a quota can limit for each kind, besides the generic `count/RESOURCE`.
 */
const specialNames: Readonly<Record<string, RegExp>> = {
  pods: /^(pods|(\w+\.)?(cpu|memory|ephemeral-storage|hugepages-.+)|requests\..+\/.+)$/,
  services: /^services(\.nodeports|\.loadbalancers)?$/,
  persistentvolumeclaims:
    /^(.+\.storageclass\.storage\.k8s\.io\/)?(persistentvolumeclaims|requests\.storage)$/,
  configmaps: /^configmaps$/,
  secrets: /^secrets$/,
  replicationcontrollers: /^replicationcontrollers$/,
  resourcequotas: /^resourcequotas$/,
};

/** Whether objects of a kind use the quota resource `name`. */
export function isUsedBy(kind: Kind, name: string): boolean {
  const resource = qualifiedResourceOf(kind);
  if (!kind.isNamespaced || !kind.isStored || resource === 'events') return false;
  return name === `count/${resource}` || (specialNames[resource]?.test(name) ?? false);
}

/** The quota usage of one object. Terminated pods use no compute resources. */
export function usageOf(kind: Kind, object: KubeObject, nowSeconds = 0): Amounts {
  const resource = qualifiedResourceOf(kind);
  const count = { [`count/${resource}`]: '1' };
  switch (resource) {
    case 'pods':
      return hasEnded(object as Pod, nowSeconds) ? count : { ...count, ...podUsage(object as Pod) };
    case 'services':
      return { ...count, ...serviceUsage(object as Service) };
    case 'persistentvolumeclaims':
      return { ...count, ...claimUsage(object) };
    default:
      return resource in specialNames ? { ...count, [resource]: '1' } : count;
  }
}

/**
 * A pod past its deletion grace period counts as ended. Otherwise a pod stuck on a lost node would
 * hold its quota forever and block its replacement.
 */
function hasEnded({ metadata, status }: Pod, nowSeconds: number): boolean {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return true;
  const deletedAt = parseTimestamp(metadata.deletionTimestamp) ?? Infinity;
  return nowSeconds > deletedAt + (metadata.deletionGracePeriodSeconds ?? 0);
}

function podUsage({ spec }: Pod): Amounts {
  return { pods: '1', ...computeUsage(totalOf(spec, 'requests'), totalOf(spec, 'limits')) };
}

/** Converts requests and limits to quota resource names, such as `requests.cpu`. */
export function computeUsage(requests: Amounts = {}, limits: Amounts = {}): Amounts {
  const usage: Record<string, string> = {};
  for (const [name, quantity] of Object.entries(requests)) {
    usage[`requests.${name}`] = quantity;
    if (!name.includes('/')) usage[name] = quantity;
  }
  for (const [name, quantity] of Object.entries(limits)) {
    if (COMPUTE.test(name)) usage[`limits.${name}`] = quantity;
  }
  return usage;
}

function serviceUsage({ spec }: Service): Amounts {
  const isBalanced = spec.type === 'LoadBalancer';
  const nodePorts = isBalanced || spec.type === 'NodePort' ? (spec.ports?.length ?? 0) : 0;
  return {
    services: '1',
    'services.nodeports': String(nodePorts),
    'services.loadbalancers': isBalanced ? '1' : '0',
  };
}

/** The parts of a PersistentVolumeClaim that quotas and limit ranges read. */
export interface ClaimSize {
  readonly storageClassName?: string;
  readonly resources?: { readonly requests?: Amounts };
}

function claimUsage({ spec }: KubeObject): Amounts {
  const { resources, storageClassName } = spec as ClaimSize;
  const size = resources?.requests?.['storage'] ?? '0';
  const ofClass = storageClassName ? [`${storageClassName}.storageclass.storage.k8s.io/`] : [];
  const entries = ['', ...ofClass].flatMap((prefix) => [
    [`${prefix}persistentvolumeclaims`, '1'],
    [`${prefix}requests.storage`, size],
  ]);
  return canonicalAmounts(Object.fromEntries(entries) as Amounts);
}
