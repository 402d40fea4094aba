import {
  badRequest,
  decodeAs,
  decodeObject,
  failure,
  groupVersionOf,
  type FieldErrorHandler,
  type Kind,
  type KubeObject,
  type Status,
  sizeOfText,
} from '../../api/index.ts';
import { parseOneYaml } from '../../encoding/yaml/yaml.ts';
import { parseBody, type ParsedJson } from './parse-json.ts';
import type { ApiRequest } from '../pipeline/request.ts';

type TypeMeta = Partial<Pick<KubeObject, 'apiVersion' | 'kind'>>;

/** In bytes. Source: apiserver server/config.go `MaxRequestBodyBytes` */
const BODY_MAX = 3_145_728;

/**
 * Decodes a JSON or YAML request body. Protobuf isn't supported.
 *
 * Source: apiserver endpoints/handlers/create.go, negotiation; apimachinery runtime/serializer/json
 *
 * @returns The object, or a Status: 413, 415, or 400 with the Go decoder's message.
 */
export function decodeBody(
  request: ApiRequest,
  kind: Kind,
  onFieldFaults: FieldErrorHandler,
): KubeObject | Status {
  const { body, head, info } = request;
  const type = (head.headers['content-type'] ?? 'application/json').split(';')[0]!.trim();
  if (type !== 'application/json' && type !== 'application/yaml') {
    const message =
      'the body of the request was in an unknown format - accepted media types include: ' +
      'application/json, application/yaml, application/vnd.kubernetes.protobuf';
    return failure(415, 'UnsupportedMediaType', message);
  }
  const tooLarge = checkSize(body);
  if (tooLarge) return tooLarge;
  const json = type === 'application/yaml' ? readYaml(body) : parseBody(request, kind);
  const typed = 'error' in json ? json.error : decodeAs<TypeMeta>('TypeMeta', json.value ?? {});
  if (typeof typed === 'string') return badRequest(unrecognized(kind, anonymous(typed), body));
  const misfit = checkKind(typed.value, kind);
  if (misfit) return misfit;
  const { duplicates = [], value = {} } = 'value' in json ? json : {};
  const object = decodeObject(value, kind, onFieldFaults, duplicates);
  if (typeof object === 'string') return cannotBeHandled(kind, kind, object);
  return checkNameAndNamespace(object, kind, info) ?? object;
}

export function checkSize(body: string): Status | undefined {
  // A UTF-16 code unit takes at most three bytes, so most bodies needn't be measured.
  if (body.length * 3 <= BODY_MAX || sizeOfText(body) <= BODY_MAX) return undefined;
  const message = `Request entity too large: limit is ${BODY_MAX}`;
  return failure(413, 'RequestEntityTooLarge', message);
}

/** Unlike upstream, duplicate keys aren't reported; the last one wins. */
function readYaml(text: string): ParsedJson | { readonly error: string } {
  const document = parseOneYaml(text);
  return typeof document === 'string' ? { error: document } : { ...document, duplicates: [] };
}

/** Go decodes `apiVersion` and `kind` into an anonymous struct, which its errors spell out. */
function anonymous(errorText: string): string {
  const tags = ['APIVersion string "json:\\"apiVersion', 'Kind string "json:\\"kind'];
  const struct = `struct { ${tags.map((tag) => `${tag},omitempty\\""`).join('; ')} }`;
  return errorText.replace('v1.TypeMeta', struct).replace('TypeMeta.', '.');
}

function checkKind(sent: TypeMeta, kind: Kind): Status | undefined {
  const expected = groupVersionOf(kind);
  const { apiVersion = expected, kind: name = kind.kind } = sent;
  if (name === kind.kind && apiVersion === expected) return undefined;
  const version = apiVersion.split('/').at(-1)!;
  const internal = kind.group === '' ? 'core' : kind.group.split('.')[0]!;
  const why = `converting (${version}.${name}) to (${internal}.${kind.kind}): unknown conversion`;
  return cannotBeHandled({ version, kind: name }, kind, why);
}

function cannotBeHandled(
  { kind: name, version }: { readonly kind: string; readonly version: string },
  kind: Kind,
  why: string,
): Status {
  const what = `${name} in version "${version}"`;
  return badRequest(`${what} cannot be handled as a ${kind.kind}: ${why}`);
}

function unrecognized(kind: Kind, why: string, body: string): string {
  const shown = body.length > 30 ? `${body.slice(0, 30)} ...` : body;
  return (
    `the object provided is unrecognized (must be of type ${kind.kind}): couldn't get ` +
    `version/kind; json parse error: ${why} (${shown})`
  );
}

/**
 * Fills in the name and namespace from the URL. Returns a 400 if the object's own values differ.
 */
export function checkNameAndNamespace(
  object: KubeObject,
  kind: Kind,
  { namespace, name }: ApiRequest['info'],
): Status | undefined {
  const { metadata } = object;
  if (kind.isNamespaced) {
    if (metadata.namespace && metadata.namespace !== namespace) return NAMESPACE_MISMATCH;
    metadata.namespace = namespace;
  }
  if (name === '' || metadata.name === name) return undefined;
  if (metadata.name === undefined || metadata.name === '') {
    metadata.name = name;
    return undefined;
  }
  return badRequest(
    `the name of the object (${metadata.name}) does not match the name on the URL (${name})`,
  );
}

/** Source: apiserver registry/rest/meta.go `EnsureObjectNamespaceMatchesRequestNamespace` */
const NAMESPACE_MISMATCH = badRequest(
  'the namespace of the provided object does not match the namespace sent on the request',
);
