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
import { answerWith } from '../pipeline/pipeline.ts';
import type { Registry } from '../registry/registry.ts';
import { noteStorage, noteValidation } from '../registry/stage-notes.ts';
import type { Answer, ApiRequest } from '../pipeline/request.ts';
import { readView, viewObject } from '../handlers/table.ts';
import { fieldFaultHandler, readWriteOptions } from '../handlers/write-options.ts';

type Scalable = Parameters<typeof scaleOf>[0];

const inSpec: NonNullable<Kind['scale']> = {
  read: (object) => scaleOf(object as Scalable),
  write: (object, replicas) => ({ ...object, spec: { ...object.spec, replicas } }),
};

/** Reads or updates an object's replica count. */
export function* handleScale(registry: Registry, request: ApiRequest): Task<Answer> {
  const { info, deadlineUs, stages, user } = request;
  const { name, namespace } = info;
  const { read, write } = registry.kind.scale ?? inSpec;
  const shown = (result: KubeObject | Status): Answer => {
    if (isStatus(result)) return answerWith(result);
    const now = wallSeconds(request.stream.link.connection.process);
    return answerWith(viewObject(readView(request)!, scaleKind, read(result), now));
  };
  if (info.verb === 'get') {
    const key = registry.key(namespace, name);
    const stored =
      (yield* registry.storage.get(key, deadlineUs)) ?? notFound(registry.resource, name);
    noteStorage(request, key, stored, 'Read');
    return shown(isStatus(stored) ? stored : stored.object);
  }
  const options = readWriteOptions(request);
  if (isStatus(options)) return answerWith(options);
  const patch = readChange(request, fieldFaultHandler(request, options.validation));
  if (isStatus(patch)) return answerWith(patch);
  const change = (current: KubeObject): KubeObject | Status => {
    const scale = patch(read(current));
    if (isStatus(scale)) return scale;
    const { metadata, spec } = scale as Scale;
    const errors = scaleKind.validate(scale as Scale);
    if (errors.length > 0) {
      noteValidation(stages, errors);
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

function readChange(
  request: ApiRequest,
  onFieldFaults: Parameters<typeof decodeBody>[2],
): Patch | Status {
  const { body, head, info } = request;
  if (info.verb === 'patch') {
    const type = (head.headers['content-type'] ?? '').split(';')[0]!.trim();
    return readPatch(type, body, scaleKind, onFieldFaults);
  }
  const sent = decodeBody(request, scaleKind, onFieldFaults);
  return isStatus(sent) ? sent : () => sent;
}
