import {
  groupVersionOf,
  invalid,
  isStatus,
  type FieldError,
  type Kind,
  type KubeObject,
  type Status,
} from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import { decodeBody } from '../handlers/decode.ts';
import { readPatch } from '../handlers/patch.ts';
import { contextOf, handleResource, objectResponse } from '../handlers/resource-handler.ts';
import { fieldErrorHandler, readWriteOptions } from '../handlers/write-options.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import type { Registry } from '../registry/registry.ts';

/** How a served version differs from the stored one. */
export interface Conversion {
  readonly stored: Kind;
  fromStored(object: KubeObject): KubeObject;
  /** Fields that this version can't express are kept from `old`, the stored object. */
  toStored(object: KubeObject, old?: KubeObject): KubeObject;
  /** Extra validation on create that applies only to this version. */
  checkNew?(object: KubeObject): FieldError[];
  toStoredSelector?(fieldSelector: string): string;
}

const APPLY = 'application/apply-patch+yaml';

/**
 * Converts a request to the stored version, and the response back. Unlike upstream, `managedFields`
 * and validation errors use the stored version's field names.
 */
export function* handleConverted(
  kind: Kind,
  conversion: Conversion,
  request: ApiRequest,
  registries: ReadonlyMap<Kind, Registry>,
): Task<ApiReply> {
  const { stored, toStoredSelector } = conversion;
  const query = new Map(request.query);
  const selector = query.get('fieldSelector');
  if (selector && toStoredSelector) query.set('fieldSelector', toStoredSelector(selector));
  const info = { ...request.info, group: stored.group, version: stored.version };
  const convert = (body: object): object => convertAnswer(kind, conversion, body);
  const inner = { ...request, info, query, convert };
  const answer = ['create', 'update', 'patch'].includes(info.verb)
    ? yield* write(kind, conversion, inner, registries)
    : yield* handleResource(registries, inner);
  if (answer === 'abort' || 'serve' in answer || typeof answer.body === 'string') return answer;
  return { ...answer, body: convert(answer.body) };
}

function* write(
  kind: Kind,
  conversion: Conversion,
  request: ApiRequest,
  registries: ReadonlyMap<Kind, Registry>,
): Task<ApiReply> {
  const { head, info } = request;
  const { name, namespace, subresource } = info;
  const registry = registries.get(conversion.stored)!;
  const options = readWriteOptions(request);
  if (isStatus(options)) return objectReply(options);
  const toStored = (object: KubeObject, old?: KubeObject): KubeObject => ({
    ...conversion.toStored(object, old),
    apiVersion: groupVersionOf(conversion.stored),
  });
  const type = (head.headers['content-type'] ?? 'application/json').split(';')[0]!.trim();
  const onFieldErrors = fieldErrorHandler(request, type === APPLY ? 'Strict' : options.validation);
  if (info.verb === 'patch' && type !== APPLY) {
    const patch = yield* readPatch(type, request, kind, onFieldErrors);
    if (typeof patch !== 'function') return objectReply(patch);
    const change = (current: KubeObject): KubeObject | Status => {
      const patched = patch(convertAnswer(kind, conversion, current) as KubeObject);
      return isStatus(patched) ? patched : toStored(patched, current);
    };
    const context = contextOf(request, options);
    const result = yield* registry.update(namespace, name, subresource, change, context);
    return objectResponse(request, registry.kind, result);
  }
  const headers = { ...head.headers, 'content-type': type === APPLY ? 'application/yaml' : type };
  const object = decodeBody({ ...request, head: { ...head, headers } }, kind, onFieldErrors);
  if (isStatus(object)) return objectReply(object);
  const errors = info.verb === 'create' ? (conversion.checkNew?.(object) ?? []) : [];
  if (errors.length > 0) return objectReply(invalid(kind, object.metadata.name ?? '', errors));
  const old = info.verb === 'update' && registry.cache.get(registry.key(namespace, name));
  const body = JSON.stringify(toStored(object, old ? old.object : undefined));
  return yield* handleResource(registries, { ...request, body });
}

interface Answered {
  readonly kind?: string;
  readonly items?: readonly KubeObject[];
  readonly rows?: readonly { readonly object: object | null }[];
}

/** Converts an object, list or table. Other bodies are returned unchanged. */
function convertAnswer(kind: Kind, conversion: Conversion, body: Answered): object {
  const apiVersion = groupVersionOf(kind);
  if (body.kind === kind.kind) return { ...conversion.fromStored(body as KubeObject), apiVersion };
  if (body.kind === `${kind.kind}List`) {
    return { ...body, apiVersion, items: body.items?.map(conversion.fromStored) };
  }
  if (body.kind !== 'Table') return body;
  const rows = body.rows?.map((row) => ({
    ...row,
    object: row.object && convertAnswer(kind, conversion, row.object),
  }));
  return { ...body, rows };
}
