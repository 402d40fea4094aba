import type { CustomResourceDefinition, KindRules } from '../../api/index.ts';
import { copyField } from '../../api/kind.ts';
import { createdAtColumn, nameColumn } from '../../api/kinds/column-table.ts';
import { isDnsSubdomain } from '../../api/name-rule.ts';
import { decodeDefinition } from './definition-schema.ts';
import { decodeWithinLimits, validateWithinLimits } from './within-limits.ts';
import { checkDefinition, checkUnmodelled } from './validate-definition.ts';

/** Blocks a CRD's deletion until all of its custom resources are gone. */
export const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

/** Source: apiextensions-apiserver pkg/registry/customresourcedefinition */
export const definitionRules: KindRules<CustomResourceDefinition> = {
  columns: [nameColumn, createdAtColumn],
  checkName: isDnsSubdomain,
  hasGeneration: true,
  allowsUnconditionalUpdate: false,
  schema: {
    decode: (json) => decodeWithinLimits(() => decodeDefinition(json)),
    warningsOf: (crd) => checkUnmodelled(crd as CustomResourceDefinition),
  },
  setDefaults(draft) {
    const decoded = decodeWithinLimits(() => decodeDefinition(draft));
    if (typeof decoded !== 'string') Object.assign(draft, { spec: decoded.value.spec });
    const { names } = draft.spec;
    names.singular ||= names.kind.toLowerCase();
    if (names.kind !== '') names.listKind ||= `${names.kind}List`;
  },
  validate: (crd, old) => validateWithinLimits(() => checkDefinition(crd, old)),
  prepareForCreate(draft) {
    draft.status = { acceptedNames: { plural: '', kind: '' } };
    noteStorageVersion(draft);
  },
  prepareForUpdate(draft, old) {
    copyField(old, draft, 'status');
    noteStorageVersion(draft);
  },
  finalizersOf({ metadata: { finalizers = [], deletionTimestamp } }) {
    return deletionTimestamp === undefined ? [...finalizers, CLEANUP_FINALIZER] : finalizers;
  },
  prepareForDelete({ metadata }) {
    metadata.finalizers = [...new Set([...(metadata.finalizers ?? []), CLEANUP_FINALIZER])];
  },
};

function noteStorageVersion(draft: CustomResourceDefinition): void {
  const storage = draft.spec.versions.filter((one) => one.storage).map(({ name }) => name);
  const storedVersions = [...new Set([...(draft.status?.storedVersions ?? []), ...storage])];
  draft.status = { ...draft.status, storedVersions };
}
