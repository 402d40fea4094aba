import {
  invalid,
  isStatus,
  notFound,
  scaleKind,
  scaleOf,
  type Kind,
  type KubeObject,
  type Scale,
  type Status,
} from '../../api/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import type { Task } from '../../kernel/index.ts';
import { decodeBody } from '../handlers/decode.ts';
import { readPatch, type Patch } from '../handlers/patch.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import type { Registry } from '../registry/registry.ts';
import { recordStorage, recordValidation } from '../registry/record-stages.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import { readView, viewObject } from '../handlers/table.ts';
import { fieldErrorHandler, readWriteOptions } from '../handlers/write-options.ts';

type Scalable = Parameters<typeof scaleOf>[0];

const inSpec: NonNullable<Kind['scale']> = {
  read: (object) => scaleOf(object as Scalable),
  write: (object, replicas) => ({ ...object, spec: { ...object.spec, replicas } }),
};

export function* handleScale(registry: Registry, request: ApiRequest): Task<ApiReply> {
  const { info, deadlineUs, stages, user } = request;
  const { name, namespace } = info;
  const { read, write } = registry.kind.scale ?? inSpec;
  const shown = (result: KubeObject | Status): ApiReply => {
    if (isStatus(result)) return objectReply(result);
    const now = wallSeconds(request.stream.link.connection.process);
    return objectReply(viewObject(readView(request)!, scaleKind, read(result), now));
  };
  if (info.verb === 'get') {
    const key = registry.key(namespace, name);
    const stored =
      (yield* registry.storage.get(key, deadlineUs)) ?? notFound(registry.resource, name);
    recordStorage(request, key, stored, 'Read');
    return shown(isStatus(stored) ? stored : stored.object);
  }
  const options = readWriteOptions(request);
  if (isStatus(options)) return objectReply(options);
  const patch = yield* readChange(request, fieldErrorHandler(request, options.validation));
  if (isStatus(patch)) return objectReply(patch);
  const change = (current: KubeObject): KubeObject | Status => {
    const scale = patch(read(current));
    if (isStatus(scale)) return scale;
    const { metadata, spec } = scale as Scale;
    const errors = scaleKind.validate(scale as Scale);
    if (errors.length > 0) {
      recordValidation(stages, errors);
      return invalid(scaleKind, name, errors);
    }
    const { resourceVersion = current.metadata.resourceVersion } = metadata;
    const expected = resourceVersion === undefined ? {} : { resourceVersion };
    return write(
      { ...current, metadata: { ...current.metadata, ...expected } },
      spec?.replicas ?? 0,
    );
  };
  const { fieldManager: manager, isDryRun } = options;
  const context = { user, deadlineUs, isDryRun, manager, stages };
  return shown(yield* registry.update(namespace, name, 'scale', change, context));
}

function* readChange(
  request: ApiRequest,
  onFieldFaults: Parameters<typeof decodeBody>[2],
): Task<Patch | Status> {
  const { head, info } = request;
  if (info.verb === 'patch') {
    const type = (head.headers['content-type'] ?? '').split(';')[0]!.trim();
    return yield* readPatch(type, request, scaleKind, onFieldFaults);
  }
  const sent = decodeBody(request, scaleKind, onFieldFaults);
  return isStatus(sent) ? sent : () => sent;
}
