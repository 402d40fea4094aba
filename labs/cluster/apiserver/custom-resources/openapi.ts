import { groupVersionOf, type Kind, type Schema } from '../../api/index.ts';

export interface PublishedKind {
  readonly kind: Kind;
  readonly schema: Schema;
}

const ROOT = '/openapi/v3';

/** The OpenAPI documents of custom resources, which `kubectl explain` reads. */
export function describeCustomApi(path: string, all: readonly PublishedKind[]): object | undefined {
  const pathOf = ({ kind }: PublishedKind): string => `apis/${groupVersionOf(kind)}`;
  if (path === ROOT) {
    const paths = all.map(pathOf).map((one) => [one, { serverRelativeURL: `${ROOT}/${one}` }]);
    return { paths: Object.fromEntries(paths) };
  }
  const found = all.filter((one) => path === `${ROOT}/${pathOf(one)}`);
  if (found.length === 0) return undefined;
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' },
    paths: Object.fromEntries(found.map(({ kind }) => operationsOf(kind))),
    components: { schemas: Object.fromEntries(found.map(componentOf)) },
  };
}

const GVK = 'x-kubernetes-group-version-kind';

/**
 * Advertises the `fieldValidation` parameter, which tells clients that the server validates fields.
 */
function operationsOf({ group, version, kind, plural, isNamespaced }: Kind): [string, object] {
  const scope = isNamespaced ? '/namespaces/{namespace}' : '';
  const about = { [GVK]: { group, version, kind } };
  const parameters = [{ name: 'fieldValidation', in: 'query', schema: { type: 'string' } }];
  const path = `/apis/${group}/${version}${scope}/${plural}/{name}`;
  return [path, { get: about, patch: { ...about, parameters } }];
}

function componentOf({ kind: { group, version, kind }, schema }: PublishedKind): [string, object] {
  const properties = {
    ...schema.properties,
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { type: 'object' },
  };
  const name = [...group.split('.').toReversed(), version, kind].join('.');
  return [name, { ...schema, properties, [GVK]: [{ group, version, kind }] }];
}
