import { typeNameOf, UNSTRUCTURED } from '../../../cluster/api/index.ts';
import { groupVersion, type Resource } from '../client/discovery.ts';

/**
 * Chooses the patch format for a resource. Built-in kinds use a strategic merge patch. Kinds
 * without a Go type, such as custom resources, use a JSON merge patch.
 */
export function patchTypeOf(resource: Resource): { type: string; contentType: string } {
  const type = typeNameOf({ apiVersion: groupVersion(resource), kind: resource.kind });
  const strategy = type === UNSTRUCTURED ? 'merge' : 'strategic-merge';
  return { type, contentType: `application/${strategy}-patch+json` };
}
