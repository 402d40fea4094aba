/**
 * Resources whose contents follow from other objects. This folder is the module `derived-kinds`,
 * which loads at the first request for one of them.
 *
 * - conversion.ts serves a stored kind in another version: Events as `events.k8s.io/v1`, which the
 *   real scheduler writes, and autoscalers as `autoscaling/v1`.
 * - managed-objects.ts keeps the APIServices, ServiceCIDR and IPAddresses that every cluster has.
 * - component-status.ts probes the control plane for `kubectl get componentstatuses`.
 * - `bindings` is the older path to a pod's `binding` subresource.
 *
 * Source: pkg/registry/events, pkg/registry/core/componentstatus, pkg/controlplane
 */
import {
  bindingKind,
  componentStatusKind,
  isStatus,
  methodNotAllowed,
  podKind,
  type Kind,
} from '../../api/index.ts';
import { loadKind } from '../../client/on-demand-kinds/index.ts';
import type { Task } from '../../kernel/index.ts';
import { decodeBody } from '../handlers/decode.ts';
import { handleResource } from '../handlers/resource-handler.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import type { Registry } from '../registry/registry.ts';
import { handleBinding } from '../subresource/binding.ts';
import { handleComponentStatus } from './component-status.ts';
import { handleConverted } from './conversion.ts';
import { syncManagedObjects } from './managed-objects.ts';
import { conversions } from './versions.ts';

export { kindRules } from './rules.ts';

export interface DerivedContext {
  readonly registries: ReadonlyMap<Kind, Registry>;
  readonly customKinds: readonly Kind[];
}

export function* handleDerived(
  kind: Kind,
  request: ApiRequest,
  context: DerivedContext,
): Task<ApiReply> {
  const { registries } = context;
  const verbs: readonly string[] = kind.verbs;
  if (!verbs.includes(request.info.verb)) return objectReply(methodNotAllowed());
  yield* loadKind(kind);
  const conversion = conversions.get(kind);
  if (conversion) return yield* handleConverted(kind, conversion, request, registries);
  if (kind === componentStatusKind) return yield* handleComponentStatus(request, context);
  if (kind.kind === bindingKind.kind) return yield* bind(request, registries.get(podKind)!);
  const failed = yield* syncManagedObjects(kind, request, context);
  return failed ? objectReply(failed) : yield* handleResource(registries, request);
}

/** The Binding's name identifies the pod. */
function* bind(request: ApiRequest, pods: Registry): Task<ApiReply> {
  const binding = decodeBody(request, bindingKind, () => undefined);
  if (isStatus(binding)) return objectReply(binding);
  const info = { ...request.info, name: binding.metadata.name ?? '' };
  return yield* handleBinding(pods, { ...request, info });
}
