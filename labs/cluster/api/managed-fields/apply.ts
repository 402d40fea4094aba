import type { JsonFields } from '../json.ts';
import { typeNameOf } from '../kinds/index.ts';
import { isSame, type KubeObject, type ManagedFieldsEntry } from '../object.ts';
import { failure, type Status } from '../status.ts';
import { compareObjects, fieldsOf } from './compare.ts';
import { intersection, isEmpty, pathsOf, union, without, type FieldSet } from './field-set.ts';
import { isEntryOf, makeEntry, setEntries, type FieldWriter } from './track-write.ts';
import { mergeApplied, pruneFields } from './merge-applied.ts';

export interface AppliedConfig {
  readonly object: KubeObject;
  readonly by: FieldWriter;
  /** Takes ownership of conflicting fields (`--force-conflicts`). */
  readonly isForced: boolean;
}

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/**
 * Server-side apply. Sets the applied fields, removes the fields that this manager no longer
 * applies and no other manager owns, and keeps the rest.
 *
 * Source: structured-merge-diff merge/update.go `Apply`; apimachinery managedfields/internal
 *
 * @param current Undefined if the object doesn't exist yet.
 * @returns The new object, or a 409 Status if it would change another manager's fields.
 */
export function applyFields(
  current: KubeObject | undefined,
  { by, isForced, object }: AppliedConfig,
): KubeObject | Status {
  const kind = typeNameOf(object);
  const entries = current?.metadata.managedFields ?? [];
  const applied = fieldsOf(kind, object as unknown as JsonFields);
  const own = entries.find((entry) => isEntryOf(entry, 'Apply', by));
  const others = entries.filter((entry) => entry !== own);
  const merged = current
    ? mergeApplied(asFields(current), asFields(object), kind)
    : asFields(object);
  const wanted = others.reduce((all, { fieldsV1 }) => union(all, fieldsV1), applied);
  const pruned = own ? pruneFields(merged, own.fieldsV1, wanted, kind) : merged;
  const { changed } = compareObjects(kind, current && asFields(current), pruned as JsonFields);
  const allowed = by.name === 'kubectl' ? lastAppliedFields(current) : {};
  const conflicts = others.flatMap((entry) => {
    const disputed = without(intersection(entry.fieldsV1, changed), allowed);
    return pathsOf(disputed).map((path) => ({ path, with: describeManager(entry) }));
  });
  if (conflicts.length > 0 && !isForced) return conflictOf(conflicts);
  const next = { ...(pruned as unknown as KubeObject) };
  next.metadata = { ...next.metadata };
  const isUnchanged = own !== undefined && isEmpty(changed) && isSame(own.fieldsV1, applied);
  const left = others
    .map((entry) => ({ ...entry, fieldsV1: without(entry.fieldsV1, changed) }))
    .filter(({ fieldsV1 }) => !isEmpty(fieldsV1));
  const entry = isUnchanged ? own : makeEntry('Apply', by, object.apiVersion, applied);
  setEntries(next, isEmpty(applied) ? left : [...left, entry]);
  return next;
}

function asFields(object: KubeObject): JsonFields {
  return object as unknown as JsonFields;
}

/**
 * The fields set by client-side `kubectl apply`. They don't conflict when kubectl switches to
 * server-side apply.
 */
function lastAppliedFields(current: KubeObject | undefined): FieldSet {
  const text = current?.metadata.annotations?.[LAST_APPLIED];
  if (current === undefined || text === undefined) return {};
  try {
    return fieldsOf(typeNameOf(current), JSON.parse(text) as JsonFields);
  } catch {
    return {};
  }
}

interface Conflict {
  readonly path: string;
  readonly with: string;
}

/** Source: managedfields/internal/conflict.go */
function conflictOf(conflicts: readonly Conflict[]): Status {
  const [first, ...more] = conflicts;
  const managers = [...new Set(conflicts.map((one) => one.with))].sort();
  const all = managers.flatMap((manager) => [
    `conflicts with ${manager}:`,
    ...conflicts.filter((one) => one.with === manager).map(({ path }) => `- ${path}`),
  ]);
  const message =
    more.length === 0
      ? `Apply failed with 1 conflict: conflict with ${first!.with}: ${first!.path}`
      : `Apply failed with ${conflicts.length} conflicts: ${all.join('\n')}`;
  const causes = conflicts.map((one) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${one.with}`,
    field: one.path,
  }));
  return failure(409, 'Conflict', message, { causes });
}

function describeManager(entry: ManagedFieldsEntry): string {
  const { apiVersion, manager, operation, subresource = '' } = entry;
  const below = subresource === '' ? '' : ` with subresource ${JSON.stringify(subresource)}`;
  const version = operation === 'Update' ? ` using ${apiVersion}` : '';
  return JSON.stringify(manager) + below + version;
}
