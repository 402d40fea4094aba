import { defineKind, type Kind } from '../kind.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import { ageColumn, nameColumn } from './column-table.ts';

/**
 * A marker object, created on the first write to a kind that loads on demand. Components watch
 * these markers instead of watching dozens of empty collections. Discovery doesn't list this kind.
 *
 * Real Kubernetes has no such kind and watches every collection from the start.
 */
export const usageMarkerKind: Kind = defineKind({
  group: 'lab.quorate',
  kind: 'UsedKind',
  isNamespaced: false,
  verbs: ['get', 'list', 'watch'],
  storageName: 'lab.quorate/usedkinds',
  columns: [nameColumn, ageColumn],
  checkName: isDnsSubdomain,
});

/** A resource's name with its group, such as `pods` or `statefulsets.apps`. */
export function qualifiedResourceOf({ group, plural }: Pick<Kind, 'group' | 'plural'>): string {
  return group === '' ? plural : `${plural}.${group}`;
}
