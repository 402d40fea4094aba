import { typeNameOf, UNSTRUCTURED } from '../../../cluster/api/index.ts';
import { groupVersion, type Resource } from '../client/discovery.ts';

/**
 * How to compute and send a patch. Kinds without a Go type use a JSON merge patch instead of a
 * strategic one.
 */
export function patchTypeOf(resource: Resource): { type: string; contentType: string } {
  const type = typeNameOf({ apiVersion: groupVersion(resource), kind: resource.kind });
  const strategy = type === UNSTRUCTURED ? 'merge' : 'strategic-merge';
  return { type, contentType: `application/${strategy}-patch+json` };
}
