import {
  badRequest,
  deleted,
  failure,
  findResource,
  isStatus,
  methodNotAllowed,
  notFound,
  unknownPath,
  type Kind,
  type KubeObject,
  type Status,
} from '../../api/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import type { Task } from '../../kernel/index.ts';
import { applyPatch } from './apply-patch.ts';
import { decodeBody } from './decode.ts';
import { list } from '../registry/list.ts';
import { prepareKind } from './prepare-kind.ts';
import { readPatch } from './patch.ts';
import { answerWith } from '../pipeline/pipeline.ts';
import { readDeleteOptions, type DeleteOptions } from '../registry/deletion.ts';
import type { CallContext, Registry } from '../registry/registry.ts';
import type { Answer, ApiRequest } from '../pipeline/request.ts';
import { readSelection } from '../registry/selection.ts';
import { noteDeletion, noteStorage } from '../registry/stage-notes.ts';
import { subresourceHandlers, type Handle } from '../subresource/index.ts';
import { readView, viewList, viewObject } from './table.ts';
import { startWatch } from '../watch/start.ts';
import { fieldFaultHandler, readWriteOptions, type WriteOptions } from './write-options.ts';

const handlers: Readonly<Record<string, Handle>> = {
  get: handleGet,
  list: handleList,
  watch: startWatch,
  create: handleCreate,
  update: handleUpdate,
  patch: handlePatch,
  delete: handleDelete,
  deletecollection: handleDeleteCollection,
};

/**
 * Resolves a resource request's kind and dispatches on its verb.
 *
 * Source: apiserver endpoints/installer.go, endpoints/handlers/*.go
 */
export function* handleResource(
  registries: ReadonlyMap<Kind, Registry>,
  request: ApiRequest,
  custom?: Registry,
): Task<Answer> {
  const { info } = request;
  const kind = custom?.kind ?? findResource(info.group, info.version, info.resource);
  const registry = custom ?? (kind && registries.get(kind));
  if (!kind || !registry) return answerWith(unknownPath());
  if (kind.deprecation !== undefined) request.warnings.push(kind.deprecation);
  const below = kind.subresources.find(({ name }) => name === info.subresource);
  if (info.subresource !== '' && !below) return answerWith(unknownPath());
  const verbs: readonly string[] = below?.verbs ?? kind.verbs;
  const own = subresourceHandlers[info.subresource];
  const handle = verbs.includes(info.verb) ? (own ?? handlers[info.verb]) : undefined;
  const isMisplaced = !own && (info.verb === 'create') !== (info.name === '');
  const needsName = ['get', 'update', 'patch', 'delete', 'create'].includes(info.verb);
  if (!handle || (needsName && isMisplaced)) return answerWith(methodNotAllowed());
  if (readView(request) === undefined) return answerWith(NOT_ACCEPTABLE);
  const failed = kind.isCachedOnDemand && (yield* prepareKind(registry, request, registries));
  if (failed) return answerWith(failed);
  return yield* handle(registry, request, registries);
}

const NOT_ACCEPTABLE = failure(
  406,
  'NotAcceptable',
  'only the following media types are accepted: application/json, application/yaml, ' +
    'application/vnd.kubernetes.protobuf',
);

export function contextOf(
  { user, deadlineUs, stages, warnings }: ApiRequest,
  options: WriteOptions,
): CallContext {
  const { fieldManager: manager, isDryRun } = options;
  return { user, deadlineUs, isDryRun, manager, stages, warnings };
}

function deletionContext(request: ApiRequest, { dryRun = [] }: DeleteOptions): CallContext {
  const { user, deadlineUs, stages } = request;
  return { user, deadlineUs, stages, isDryRun: dryRun.length > 0 };
}

/** Builds the response for an object or a Status, in the format that the client requested. */
export function shown(
  request: ApiRequest,
  kind: Kind,
  result: KubeObject | Status,
  status = 200,
): Answer {
  if (isStatus(result)) return answerWith(result);
  const now = wallSeconds(request.stream.link.connection.process);
  return answerWith(viewObject(readView(request)!, kind, result, now), status);
}

function* handleGet(registry: Registry, request: ApiRequest): Task<Answer> {
  const { info, query, deadlineUs } = request;
  const { kind, cache } = registry;
  const key = registry.key(info.namespace, info.name);
  const version = query.get('resourceVersion') ?? '';
  if (!/^\d*$/.test(version)) {
    const why = `strconv.ParseUint: parsing "${version}": invalid syntax`;
    return answerWith(badRequest(`Invalid value: "${version}": ${why}`));
  }
  if (version !== '' && cache.isReady) {
    const late = yield* cache.waitFresh(Number(version));
    if (late) return answerWith(late);
    const known = cache.get(key);
    request.stages?.note('etcd', 'skipped', 'Served from the watch cache');
    return shown(request, kind, known?.object ?? notFound(registry.resource, info.name));
  }
  const stored = yield* registry.storage.get(key, deadlineUs);
  const found = stored ?? notFound(registry.resource, info.name);
  noteStorage(request, key, found, 'Read');
  return shown(request, kind, isStatus(found) ? found : found.object);
}

function* handleList(registry: Registry, request: ApiRequest): Task<Answer> {
  const selection = readSelection(request, registry.kind);
  if (isStatus(selection)) return answerWith(selection);
  const result = yield* list(registry, request, selection);
  if (isStatus(result)) return answerWith(result);
  const now = wallSeconds(request.stream.link.connection.process);
  const { items, metadata } = result;
  return answerWith(viewList(readView(request)!, registry.kind, items, metadata, now));
}

function* handleCreate(registry: Registry, request: ApiRequest): Task<Answer> {
  const { kind } = registry;
  const options = readWriteOptions(request);
  if (isStatus(options)) return answerWith(options);
  const draft = decodeBody(request, kind, fieldFaultHandler(request, options.validation));
  if (isStatus(draft)) return answerWith(draft);
  const result = yield* registry.create(draft, contextOf(request, options));
  return shown(request, kind, result, 201);
}

function* handleUpdate(registry: Registry, request: ApiRequest): Task<Answer> {
  const { namespace, name, subresource } = request.info;
  const options = readWriteOptions(request);
  if (isStatus(options)) return answerWith(options);
  const draft = decodeBody(request, registry.kind, fieldFaultHandler(request, options.validation));
  if (isStatus(draft)) return answerWith(draft);
  const change = (): KubeObject => draft;
  const context = contextOf(request, options);
  const result = yield* registry.update(namespace, name, subresource, change, context);
  const isMissing = isStatus(result) && result.reason === 'NotFound' && subresource === '';
  if (isMissing && registry.kind.allowsCreateOnUpdate) {
    const refusal = request.mayAlso('create');
    if (refusal) return refusal;
    return shown(request, registry.kind, yield* registry.create(draft, context), 201);
  }
  return shown(request, registry.kind, result);
}

function* handlePatch(registry: Registry, request: ApiRequest): Task<Answer> {
  const { info, head, body } = request;
  const { kind } = registry;
  const type = (head.headers['content-type'] ?? '').split(';')[0]!.trim();
  const options = readWriteOptions(request);
  if (isStatus(options)) return answerWith(options);
  if (type === 'application/apply-patch+yaml') {
    const applied = yield* applyPatch(registry, request, options, contextOf(request, options));
    if ('refusal' in applied) return applied.refusal;
    return shown(request, kind, applied.result, applied.isNew ? 201 : 200);
  }
  const patch = readPatch(type, body, kind, fieldFaultHandler(request, options.validation));
  if (typeof patch !== 'function') return answerWith(patch);
  const { namespace, name, subresource } = info;
  const context = contextOf(request, options);
  const result = yield* registry.update(namespace, name, subresource, patch, context);
  return shown(request, kind, result);
}

function* handleDelete(registry: Registry, request: ApiRequest): Task<Answer> {
  const { namespace, name } = request.info;
  const options = readDeleteOptions(request);
  if (isStatus(options)) return answerWith(options);
  const context = deletionContext(request, options);
  const result = yield* registry.delete(namespace, name, options, context);
  noteDeletion(context, registry.key(namespace, name), result);
  if (isStatus(result)) return answerWith(result);
  const { metadata } = result;
  if (metadata.deletionTimestamp !== undefined || registry.kind.kind === 'Pod') {
    return shown(request, registry.kind, result);
  }
  return answerWith(deleted(registry.resource, name, metadata.uid ?? ''));
}

function* handleDeleteCollection(registry: Registry, request: ApiRequest): Task<Answer> {
  const options = readDeleteOptions(request);
  if (isStatus(options)) return answerWith(options);
  const selection = readSelection(request, registry.kind);
  if (isStatus(selection)) return answerWith(selection);
  const found = yield* list(registry, request, selection);
  if (isStatus(found)) return answerWith(found);
  const context = deletionContext(request, options);
  for (const { metadata } of found.items) {
    const { namespace = '', name = '' } = metadata;
    const result = yield* registry.delete(namespace, name, options, context);
    noteDeletion(context, registry.key(namespace, name), result);
    if (isStatus(result) && result.code !== 404) return answerWith(result);
  }
  const now = wallSeconds(request.stream.link.connection.process);
  return answerWith(viewList('object', registry.kind, found.items, found.metadata, now));
}
