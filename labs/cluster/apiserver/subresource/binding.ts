import {
  bindingKind,
  conflict,
  invalid,
  isStatus,
  required,
  succeeded,
  unsupported,
  type Binding,
  type FieldError,
  type KubeObject,
  type Pod,
  type Status,
} from '../../api/index.ts';
import { formatRfc3339, type Task } from '../../kernel/index.ts';
import { decodeBody } from '../handlers/decode.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import type { Registry } from '../registry/registry.ts';
import { recordStorage, recordValidation } from '../registry/record-stages.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import { fieldErrorHandler, readWriteOptions } from '../handlers/write-options.ts';

/**
 * Assigns a pod to a node. Binding a pod that already has a node fails with a 409.
 *
 * Source: pkg/registry/core/pod/storage/storage.go `BindingREST`, `setPodNodeAndMetadata`
 */
export function* handleBinding(registry: Registry, request: ApiRequest): Task<ApiReply> {
  const { deadlineUs, info, stages, user } = request;
  const { name, namespace } = info;
  const options = readWriteOptions(request);
  if (isStatus(options)) return objectReply(options);
  const sent = decodeBody(request, bindingKind, fieldErrorHandler(request, options.validation));
  if (isStatus(sent)) return objectReply(sent);
  const { target = {} } = sent as Binding;
  const errors: FieldError[] = [];
  if (target.kind && target.kind !== 'Node') {
    errors.push(unsupported('target.kind', target.kind, ['Node', '<empty>']));
  }
  if (!target.name) errors.push(required('target.name'));
  recordValidation(stages, errors);
  if (errors.length > 0) return objectReply(invalid(bindingKind, name, errors));
  const { wallUs } = request.stream.link.connection.process;
  const context = { user, deadlineUs, isDryRun: options.isDryRun, stages };
  const change = (pod: KubeObject): KubeObject | Status => {
    return bind(pod as Pod, target.name!, sent.metadata, formatRfc3339(wallUs));
  };
  const result = yield* registry.rewrite(namespace, name, change, context);
  recordStorage(context, registry.key(namespace, name), result, 'Updated');
  return isStatus(result) ? objectReply(result) : objectReply(succeeded(), 201);
}

function bind(
  pod: Pod,
  node: string,
  { annotations, labels }: KubeObject['metadata'],
  now: string,
): Pod | Status {
  const { metadata, spec, status } = pod;
  const { name = '' } = metadata;
  const refuse = (why: string): Status => {
    return conflict({ group: '', resource: 'pods/binding' }, name, `pod ${name} ${why}`);
  };
  if (metadata.deletionTimestamp !== undefined) {
    return refuse('is being deleted, cannot be assigned to a host');
  }
  if (spec.nodeName) return refuse(`is already assigned to node ${JSON.stringify(spec.nodeName)}`);
  if (spec.schedulingGates?.length) return refuse('has non-empty .spec.schedulingGates');
  const { nominatedNodeName: _nominated, ...kept } = status ?? {};
  const others = (status?.conditions ?? []).filter(({ type }) => type !== 'PodScheduled');
  const scheduled = { type: 'PodScheduled', status: 'True' as const, lastTransitionTime: now };
  return {
    ...pod,
    metadata: {
      ...metadata,
      ...(annotations && { annotations: { ...metadata.annotations, ...annotations } }),
      ...(labels && { labels: { ...metadata.labels, ...labels } }),
    },
    spec: { ...spec, nodeName: node },
    status: { ...kept, conditions: [...others, { ...scheduled, lastProbeTime: null }] },
  };
}
