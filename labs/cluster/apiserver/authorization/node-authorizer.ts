import {
  persistentVolumeClaimKind,
  podKind,
  type PersistentVolumeClaim,
  type Pod,
  type PolicyRule,
} from '../../api/index.ts';
import type { User } from '../pipeline/request.ts';
import { storageKey } from '../storage/storage.ts';
import { ALLOWED, noOpinion, valueOf, type Attributes, type Decision } from './attributes.ts';
import type { CacheOf } from './caches.ts';
import { defaultRulesOf } from './default-policy.ts';
import { podReferences } from './pod-references.ts';
import { allows } from './rules.ts';

const PREFIX = 'system:node:';

/** Returns the node name if the user is a kubelet. Source: pkg/auth/nodeidentifier */
export function nodeOf({ groups, name }: User): string | undefined {
  const isNode = name.startsWith(PREFIX) && groups.includes('system:nodes');
  return isNode ? name.slice(PREFIX.length) : undefined;
}

function no(reason: string): Decision {
  return { isAllowed: false, reason };
}

type Judge = (node: string, attributes: Attributes) => Decision;

/**
 * Lets a kubelet read its own node, the pods on it, and the objects those pods use. An attacker who
 * compromises one node therefore can't read the Secrets used on other nodes.
 *
 * Writes are restricted further by the NodeRestriction admission plugin, which can see the object.
 * Upstream maintains a graph of relationships; we scan the pods instead.
 *
 * Source, including messages: plugin/pkg/auth/authorizer/node/node_authorizer.go
 */
export class NodeAuthorizer {
  readonly #cacheOf: CacheOf;
  #rules: readonly PolicyRule[] | undefined;

  constructor(cacheOf: CacheOf) {
    this.#cacheOf = cacheOf;
  }

  authorize(attributes: Attributes): Decision {
    const node = nodeOf(attributes.user);
    if (node === undefined) return noOpinion;
    const { group, isResourceRequest, resource } = attributes;
    const judge = isResourceRequest ? this.#judges[`${resource}.${group}`] : undefined;
    if (judge) return judge(node, attributes);
    this.#rules ??= defaultRulesOf('system:node');
    return this.#rules.some((rule) => allows(rule, attributes)) ? ALLOWED : noOpinion;
  }

  readonly #judges: Readonly<Record<string, Judge>> = {
    'secrets.': (node, asked) => this.#judgeRead(node, asked),
    'configmaps.': (node, asked) => this.#judgeRead(node, asked),
    'serviceaccounts.': (node, asked) => this.#judgeAccount(node, asked),
    'persistentvolumeclaims.': (node, asked) => this.#judgeGet(node, asked),
    'persistentvolumes.': (node, asked) => this.#judgeGet(node, asked),
    'pods.': (node, asked) => this.#judgePod(node, asked),
    'nodes.': judgeNode,
    'leases.coordination.k8s.io': judgeLease,
  };

  #judgeRead(node: string, asked: Attributes): Decision {
    if (!['get', 'list', 'watch'].includes(asked.verb)) {
      return no('can only read resources of this type');
    }
    if (asked.subresource !== '') return no('cannot read subresource');
    if (asked.namespace === '') return no('can only read namespaced object of this type');
    return this.#judgeRelated(node, asked);
  }

  #judgeGet(node: string, asked: Attributes): Decision {
    if (asked.verb !== 'get') return no('can only get individual resources of this type');
    if (asked.subresource !== '') return no('cannot get subresource');
    return this.#judgeRelated(node, asked);
  }

  #judgeRelated(node: string, asked: Attributes): Decision {
    if (asked.name === '') return no('No Object name found');
    if (this.#isRelated(node, asked)) return ALLOWED;
    return no(`no relationship found between node '${node}' and this object`);
  }

  #judgeAccount(node: string, asked: Attributes): Decision {
    const { name, subresource, verb } = asked;
    if (verb === 'get' && subresource === '') return this.#judgeRead(node, asked);
    if (verb !== 'create' || name === '') {
      return no('can only create tokens for individual service accounts');
    }
    if (subresource !== 'token') {
      return no('can only create token subresource of serviceaccount');
    }
    return this.#judgeRelated(node, asked);
  }

  #judgePod(node: string, asked: Attributes): Decision {
    const { fields, name, subresource, verb } = asked;
    if (subresource === 'status') return writes.has(verb) ? ALLOWED : noOpinion;
    if (subresource === 'eviction') return verb === 'create' ? ALLOWED : noOpinion;
    if (subresource !== '') return noOpinion;
    if (verb === 'create' || verb === 'delete') return ALLOWED;
    if (verb === 'get') return this.#judgeRelated(node, asked);
    if (verb !== 'list' && verb !== 'watch') return noOpinion;
    if (valueOf(fields, 'spec.nodeName') === node) return ALLOWED;
    if (name !== '') return this.#judgeRelated(node, asked);
    return no('can only list/watch pods with spec.nodeName field selector');
  }

  /** Whether the object is a pod on this node, or is used by such a pod. */
  #isRelated(
    node: string,
    { name, namespace, resource }: Pick<Attributes, 'name' | 'namespace' | 'resource'>,
  ): boolean {
    if (resource === 'persistentvolumes') return this.#usesVolume(node, name);
    const pods = this.#cacheOf(podKind);
    if (resource === 'pods') {
      const pod = pods.get(storageKey(podKind, namespace, name))?.object;
      return (pod as Pod | undefined)?.spec.nodeName === node;
    }
    for (const object of pods.under(storageKey(podKind, namespace, ''))) {
      const pod = object as Pod;
      if (pod.spec.nodeName === node && podReferences(pod, resource, name)) return true;
    }
    return false;
  }

  /**
   * Finds the volume through its claim. The claims' watch cache starts on demand, but is running by
   * now because the kubelet's previous request started it.
   */
  #usesVolume(node: string, volumeName: string): boolean {
    return this.#cacheOf(persistentVolumeClaimKind)
      .list('')
      .some(({ object }) => {
        const {
          metadata: { name = '', namespace = '' },
          spec,
          status,
        } = object as PersistentVolumeClaim;
        const isBound = spec.volumeName === volumeName && status?.phase === 'Bound';
        return (
          isBound && this.#isRelated(node, { name, namespace, resource: 'persistentvolumeclaims' })
        );
      });
  }
}

const writes = new Set(['patch', 'update']);

/** Compares only names, so that a kubelet can get its Node before it has registered. */
const judgeNode: Judge = (node, { name, subresource, verb }) => {
  if (subresource === 'status') return writes.has(verb) ? ALLOWED : noOpinion;
  if (subresource !== '') return noOpinion;
  if (verb === 'create' || writes.has(verb)) return ALLOWED;
  if (!['get', 'list', 'watch'].includes(verb)) return noOpinion;
  if (name === node) return ALLOWED;
  const what = name === '' ? 'all nodes' : `'${name}'`;
  return no(`node '${node}' cannot read ${what}, only its own Node object`);
};

const judgeLease: Judge = (node, { name, namespace, verb }) => {
  if (!['get', 'create', 'update', 'patch', 'delete'].includes(verb)) {
    return no('can only get, create, update, patch, or delete a node lease');
  }
  if (namespace !== 'kube-node-lease') {
    return no('can only access leases in the "kube-node-lease" system namespace');
  }
  if (verb === 'create' || name === node) return ALLOWED;
  return no('can only access node lease with the same name as the requesting node');
};
