import {
  applyMergePatch,
  copyOf,
  customKindOf,
  invalidValue,
  isSame,
  scaleOf,
  type CustomResourceDefinition,
  type CustomVersion,
  type FieldError,
  type Json,
  type Kind,
  type KubeObject,
  type ScalePaths,
} from '../../api/index.ts';
import { copyField, statusSubresource } from '../../api/kind.ts';
import { scaleSubresource } from '../../api/kinds/scale.ts';
import { columnsOf, valueAt } from './columns.ts';
import { decodeCustom } from './prune.ts';
import { checkValue } from './validate-value.ts';
import { decodeWithinLimits, validateWithinLimits } from './within-limits.ts';

/**
 * Builds the `Kind` for one version of a custom resource, so that the generic registry can serve
 * it.
 *
 * Source: apiextensions-apiserver pkg/registry/customresource
 */
export function defineCustomKind(crd: CustomResourceDefinition, version: CustomVersion): Kind {
  const base = customKindOf(crd, version.name);
  const schema = version.schema?.openAPIV3Schema ?? {};
  const { status, scale } = version.subresources ?? {};
  const deprecation =
    version.deprecationWarning ?? `${base.group}/${base.version} ${base.kind} is deprecated`;
  return {
    ...base,
    ...(version.deprecated && { deprecation }),
    ...(scale && { scale: scaleAt(scale) }),
    verbs: ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'],
    subresources: [...(status ? [statusSubresource] : []), ...(scale ? [scaleSubresource] : [])],
    selectableFields: (version.selectableFields ?? []).map(({ jsonPath }) => jsonPath.slice(1)),
    columns: columnsOf(version.additionalPrinterColumns),
    hasGeneration: true,
    allowsUnconditionalUpdate: false,
    isCachedOnDemand: true,
    customListKind: crd.status?.acceptedNames?.listKind ?? `${base.kind}List`,
    schema: { decode: (json) => decodeWithinLimits(() => decodeCustom(schema, json)) },
    setDefaults(draft) {
      const decoded = decodeWithinLimits(() => decodeCustom(schema, draft));
      if (typeof decoded === 'string') return;
      replaceFields(draft, { ...decoded.value, metadata: draft.metadata });
    },
    validate: (object, old) => [
      ...base.validate(object, old),
      ...validateWithinLimits(() => checkValue(schema, asJson(object), '', old && asJson(old))),
      ...(scale ? checkReplicas(object, scale) : []),
    ],
    prepareForCreate(draft) {
      if (status) delete draft.status;
    },
    prepareForUpdate(draft, old) {
      if (status) copyField(old, draft, 'status');
      // Without the status subresource, even a change to the status counts as a new generation.
      if (isSame({ ...draft, metadata: {} }, { ...old, metadata: {} })) return;
      draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
    },
    prepareForStatus(draft, old) {
      const sent = { ...draft };
      replaceFields(draft, copyOf(old));
      copyField(sent, draft, 'status');
    },
  };
}

function replaceFields(draft: KubeObject, fields: Partial<KubeObject>): void {
  for (const field of Object.keys(draft)) delete draft[field as keyof KubeObject];
  Object.assign(draft, fields);
}

function asJson(object: KubeObject): Json {
  return object as unknown as Json;
}

function checkReplicas(object: KubeObject, paths: ScalePaths): FieldError[] {
  return [paths.specReplicasPath, paths.statusReplicasPath].flatMap((path) => {
    const count = valueAt(object, path);
    if (typeof count !== 'number' || count >= 0) return [];
    return [invalidValue(path, count, 'should be a non-negative integer')];
  });
}

function scaleAt(paths: ScalePaths): NonNullable<Kind['scale']> {
  const countAt = (object: KubeObject, path: string): number => Number(valueAt(object, path)) || 0;
  return {
    read(object) {
      const selector = paths.labelSelectorPath && valueAt(object, paths.labelSelectorPath);
      const spec = { replicas: countAt(object, paths.specReplicasPath), selector: {} };
      const status = {
        replicas: countAt(object, paths.statusReplicasPath),
        ...(typeof selector === 'string' && { selector }),
      };
      return { ...scaleOf({ ...object, spec }), status };
    },
    write(object, replicas) {
      const fields = paths.specReplicasPath.split('.').slice(1);
      const patch = fields.reduceRight<Json>((inner, field) => ({ [field]: inner }), replicas);
      return applyMergePatch(asJson(object), patch) as unknown as KubeObject;
    },
  };
}
