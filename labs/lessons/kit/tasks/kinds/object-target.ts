/*
 * Names API objects the way the API's paths do, with the namespace first unless it's `default`:
 *
 *     nodes                 all nodes
 *     deployments/shop      one object
 *     pods/shop-*           the objects whose names start that way
 *     kube-system:leases/kube-scheduler
 */
import type { ObjectSnapshot } from '../../../../observers/scene-shape.ts';
import type { LabView, ProgramRun } from '../../definition/lesson.ts';

export interface ObjectTarget {
  readonly resource: string;
  /** Undefined for a kind that has no namespace. */
  readonly namespace: string | undefined;
  /** The name, its prefix, or nothing for all of the kind. */
  readonly name: string;
  readonly isOne: boolean;
}

const CLUSTER_KINDS = `node namespace PersistentVolume StorageClass ClusterRole ClusterRoleBinding
  CertificateSigningRequest CustomResourceDefinition APIService FlowSchema PriorityClass
  PriorityLevelConfiguration MutatingWebhookConfiguration ValidatingWebhookConfiguration
  VolumeAttachment`.split(/\s+/);
const NAMESPACED_KINDS = `pod event Deployment ReplicaSet StatefulSet DaemonSet Job Service Lease
  EndpointSlice ConfigMap Secret Role RoleBinding ServiceAccount PersistentVolumeClaim
  PodDisruptionBudget HorizontalPodAutoscaler`.split(/\s+/);

/** The etcd folders that aren't named after their resource. */
const FOLDERS: Readonly<Record<string, string>> = {
  nodes: 'minions',
  services: 'services/specs',
  customresourcedefinitions: 'apiextensions.k8s.io/customresourcedefinitions',
};

const pluralOf = (kind: string): string => kind + (kind.endsWith('s') ? 'es' : 's');
const isKindOf = (resource: string) => (kind: string) => pluralOf(kind).toLowerCase() === resource;

export function kindOf(resource: string): string {
  return [...CLUSTER_KINDS, ...NAMESPACED_KINDS].find(isKindOf(resource)) ?? resource.slice(0, -1);
}

export const describeKind = (resource: string): string => pluralOf(kindOf(resource));

export function parseTarget(text: string): ObjectTarget {
  const [, namespace = 'default', resource = '', name = '', star] =
    /^(?:([\w-]+):)?([a-z]+)(?:\/([^*]+)(\*)?)?$/.exec(text) ?? [];
  if (resource === '') throw new Error(`'${text}' doesn't name API objects`);
  const isClusterWide = CLUSTER_KINDS.some(isKindOf(resource));
  return {
    resource,
    name,
    namespace: isClusterWide ? undefined : namespace,
    isOne: name !== '' && !star,
  };
}

/** The target for an etcd key, if the key is an API object's. */
export function objectOfKey(key: string): string | undefined {
  const kinds = [...CLUSTER_KINDS, ...NAMESPACED_KINDS].map((one) => pluralOf(one).toLowerCase());
  const prefixOf = (resource: string): string => `/registry/${FOLDERS[resource] ?? resource}/`;
  const resource = kinds.find((one) => key.startsWith(prefixOf(one)));
  if (resource === undefined) return undefined;
  const [name, namespace] = key.slice(prefixOf(resource).length).split('/').toReversed();
  return `${namespace && namespace !== 'default' ? `${namespace}:` : ''}${resource}/${name}`;
}

/** Such as “the Deployment `shop`”, “the `shop` pods” or “the nodes”. */
export function describeTarget({ isOne, name, namespace, resource }: ObjectTarget): string {
  const kind = kindOf(resource);
  const where = namespace === undefined || namespace === 'default' ? '' : ` in \`${namespace}\``;
  if (isOne) return `the ${kind} \`${name}\`${where}`;
  return `the ${name && `\`${name.replace(/-$/, '')}\` `}${pluralOf(kind)}${where}`;
}

export function isNamed({ isOne, name }: ObjectTarget, other: string): boolean {
  return isOne ? other === name : other.startsWith(name);
}

/** The target's objects that exist now. */
export function findObjects(view: LabView, target: ObjectTarget): ObjectSnapshot[] {
  const { name, namespace, resource } = target;
  const folder = `/registry/${FOLDERS[resource] ?? resource}/${namespace ? `${namespace}/` : ''}`;
  const found = view.objects?.(folder + name) ?? [];
  return found.filter(({ metadata }) => isNamed(target, metadata.name ?? ''));
}

/** False while no etcd member runs, when nothing can be said about objects. */
export function canReadObjects(view: LabView): boolean {
  return view.object?.('/registry/namespaces/default') !== undefined;
}

export interface ApiCall {
  readonly method: string;
  readonly resource: string;
  readonly namespace: string | undefined;
  /** Undefined for a list. For a `POST`, it's the name in the body. */
  readonly name: string | undefined;
  readonly subresource: string | undefined;
  readonly query: string;
  readonly body: string;
  /** Undefined if no response came. */
  readonly status: number | undefined;
}

const API_ROOT = /^\/(?:api|apis\/[^/]+)\/[^/]+/;
const OBJECT_PATH = /(?:\/namespaces\/([^/?]+))?\/([a-z]+)(?:\/([^/?]+))?(?:\/([^?]+))?(\?.*)?$/;
const API_PATH = new RegExp(API_ROOT.source + OBJECT_PATH.source);

/** A program's requests to the Kubernetes API, whether it's kubectl, curl or anything else. */
export function apiCallsOf({ requests }: ProgramRun): ApiCall[] {
  return requests.flatMap(({ body, method, path, status }) => {
    const [, namespace, resource, named, subresource, query = ''] = API_PATH.exec(path) ?? [];
    if (resource === undefined) return [];
    const name = named ?? (method === 'POST' ? nameInBody(body) : undefined);
    return { method, resource, namespace, name, subresource, query, body, status };
  });
}

function nameInBody(body: string): string | undefined {
  try {
    return (JSON.parse(body) as Partial<ObjectSnapshot>).metadata?.name;
  } catch {
    return undefined;
  }
}

export const hasSucceeded = ({ status = Infinity }: ApiCall): boolean => status < 400;

/** Reviews and streams use `POST`, but store nothing. */
export function isWrite({ method, resource, subresource = '' }: ApiCall): boolean {
  return (
    method !== 'GET' &&
    !resource.endsWith('reviews') &&
    !/exec|attach|portforward/.test(subresource)
  );
}
