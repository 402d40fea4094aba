import type { JsonFields, KubeObject } from '../../../../cluster/api/index.ts';
import { createThreeWayPatch } from '../../../../cluster/api/strategic-diff.ts';
import { lastApplied } from '../create/create.ts';

/**
 * Computes the three-way patch that updates the live object (`current`) to the manifest (`wanted`),
 * using the last-applied annotation as the base.
 */
export function patchFor(kind: string, wanted: KubeObject, current: KubeObject): JsonFields {
  const original = JSON.parse(lastApplied(current) ?? '{}') as JsonFields;
  const [after, before] = [wanted, current] as unknown[] as JsonFields[];
  return createThreeWayPatch(kind, original, after!, before!);
}
