/**
 * `kubectl explain`: documents a kind's fields, using the same type table that the API server
 * validates objects against.
 *
 * descriptions.ts provides the descriptions from the Kubernetes source, and format.ts lays them out
 * like real kubectl's template.
 *
 * Not modelled: fetching OpenAPI from the server (except for custom resources), and `-o
 * plaintext-openapiv2`.
 *
 * Source: kubectl pkg/cmd/explain/explain.go, pkg/explain/v2
 */
import { loadModule, type Task } from '../../../../cluster/kernel/index.ts';
import { UNSTRUCTURED, type Schema } from '../../../../cluster/api/index.ts';
import { groupVersion, type Resource } from '../../client/discovery.ts';
import { patchTypeOf } from '../../objects/patch-type.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { fieldsOf, underlyingStruct } from './fields.ts';

export const explainFlags: readonly Flag[] = [
  make.bool('recursive', 'R'),
  make.text('api-version'),
  make.text('output', 'plaintext', 'o'),
  make.count('max-depth', '0'),
];

const SUGGESTION = 'Use "kubectl api-resources" for a complete list of supported resources.';

export function* explain(session: Session): Task<number | Failure> {
  const [request, extra] = session.args;
  const depthMax = Number(session.text('max-depth'));
  const isRecursive = session.isOn('recursive');
  if (request === undefined) {
    return new Failure(`You must specify the type of resource to explain. ${SUGGESTION}\n`);
  }
  if (extra !== undefined) {
    return new Failure('We accept only this format: explain RESOURCE\n');
  }
  if (depthMax > 0 && !isRecursive) return new Failure('--max-depth requires --recursive');
  if (depthMax < 0) return new Failure('--max-depth must be non-negative');
  const discovery = yield* session.discovery();
  if (discovery instanceof Failure) return discovery;
  const asked = request.replace(/\.$/, '');
  const resource = yield* discovery.find(asked.split('.')[0]!);
  if (resource instanceof Failure) return new Failure(resource.text, resource.text);
  const path = readPath(asked, resource);
  yield* session.process.print(formatHead(resource));
  const { builtInTypes, formatPage, typesOfSchema } = yield* loadModule('kubectl-explain');
  const { type } = patchTypeOf(resource);
  const schema = type === UNSTRUCTURED ? yield* fetchSchema(session, resource) : undefined;
  if (schema instanceof Failure) return schema;
  const types = schema ? typesOfSchema(type, schema, builtInTypes) : builtInTypes;
  const page = formatPage(types, type, path, isRecursive ? depthMax : undefined);
  if (page === undefined) return new Failure(`field "${path.at(-1)}" does not exist`);
  yield* session.process.print(page);
  return 0;
}

function* fetchSchema(session: Session, resource: Resource): Task<Schema | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const path = `/openapi/v3/apis/${groupVersion(resource)}`;
  const document = yield* client.get<{ components: { schemas: Record<string, Schema> } }>(path);
  if (document instanceof Failure) return document;
  const schemas = Object.entries(document.components.schemas);
  const found = schemas.find(([name]) => name.endsWith(`.${resource.kind}`));
  return (
    found?.[1] ??
    new Failure(`couldn't find resource for "${groupVersion(resource)}, Resource=${resource.name}"`)
  );
}

/** The field path may follow a group-qualified resource name, as in `daemonsets.apps.spec`. */
function readPath(asked: string, { group, name }: Resource): readonly string[] {
  const whole = group === '' ? name : `${name}.${group}`;
  return (asked.startsWith(whole) ? asked.slice(whole.length) : asked).split('.').slice(1);
}

function formatHead({ group, kind, version }: Resource): string {
  const first = group === '' ? '' : `GROUP:      ${group}\n`;
  return `${first}KIND:       ${kind}\nVERSION:    ${version}\n\n`;
}

/** Completes a partial field path such as `pod.spec.con`. */
export function completeFields(word: string, kindOf: (resource: string) => string | undefined) {
  const [resource = '', ...path] = word.split('.');
  let struct = kindOf(resource);
  for (const name of path.slice(0, -1)) {
    const type = fieldsOf(struct ?? '').find(([other]) => other === name)?.[1];
    struct = type === undefined ? undefined : underlyingStruct(type);
  }
  const before = word.slice(0, word.lastIndexOf('.') + 1);
  return fieldsOf(struct ?? '').map(([name]) => before + name);
}
