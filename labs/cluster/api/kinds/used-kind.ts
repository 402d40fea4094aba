import { defineKind, type Kind } from '../kind.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import { ageColumn, nameColumn } from './column-table.ts';

/**
 * Records that an on-demand kind has been written to. Components watch this one collection instead
 * of dozens of empty ones. It isn't listed in discovery.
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
