import type { Kind, KubeObject } from '../../../labs/cluster/api/index.ts';
import {
  makeAttributes,
  type Attributes,
} from '../../../labs/cluster/apiserver/authorization/attributes.ts';
import { Authorizer, type CacheOf } from '../../../labs/cluster/apiserver/authorization/index.ts';
import type { User } from '../../../labs/cluster/apiserver/pipeline/request.ts';
import { storageKey } from '../../../labs/cluster/apiserver/storage/storage.ts';

export type TestObject = Pick<KubeObject, 'kind' | 'metadata'> & Record<string, unknown>;

/** An authorizer whose caches hold the given objects. */
export function authorizerFor(modes: string[], objects: readonly TestObject[]): Authorizer {
  const cacheOf = (kind: Kind): object => {
    const keyOf = ({ metadata }: TestObject): string =>
      storageKey(kind, metadata.namespace ?? '', metadata.name ?? '');
    const under = (prefix: string): TestObject[] =>
      objects.filter((one) => one.kind === kind.kind && keyOf(one).startsWith(prefix));
    const list = (prefix: string): { object: TestObject }[] =>
      under(prefix).map((object) => ({ object }));
    const get = (key: string): object | undefined =>
      list(key).find(({ object }) => keyOf(object) === key);
    return { changes: 0, get, list, under };
  };
  return new Authorizer(modes, cacheOf as unknown as CacheOf);
}

/** Parses `VERB /path`, or `VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE/][NAME]`. */
export function parseRequest(user: User, text: string): Attributes {
  const [verb = '', target = '', where = ''] = text.split(' ');
  if (target.startsWith('/'))
    return makeAttributes(user, { verb, path: target, isResourceRequest: false });
  const [qualified = '', subresource = ''] = target.split('/');
  const [resource = '', ...group] = qualified.split('.');
  const [name = '', namespace = ''] = where.split('/').toReversed();
  return makeAttributes(user, {
    verb,
    resource,
    subresource,
    namespace,
    name,
    group: group.join('.'),
  });
}
