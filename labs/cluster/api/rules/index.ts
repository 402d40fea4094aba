/**
 * Columns, defaults and validation of the kinds that load on demand.
 *
 * A kind in `../kinds/` names a module, which exports `kindRules`. This file is the module
 * `more-kinds`; StatefulSets and the storage kinds have their own.
 *
 * Source: pkg/apis/GROUP/validation, pkg/apis/GROUP/v1/defaults.go, pkg/printers/internalversion
 */
import type { KindRules } from '../kind.ts';
import { ageColumn, nameColumn } from '../kinds/column-table.ts';
import { inertKinds } from '../kinds/inert-kind-table.ts';
import { isDnsSubdomain } from '../name-rule.ts';

const plain: KindRules = { columns: [nameColumn, ageColumn], checkName: isDnsSubdomain };

export const kindRules = {
  ...Object.fromEntries(inertKinds.map(({ kind }) => [kind, plain])),
  ReplicationController: plain,
  ResourceQuota: plain,
  LimitRange: plain,
};
