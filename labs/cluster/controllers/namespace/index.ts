/**
 * The namespace controller: the end of namespaces.
 *
 * To delete a namespace is to mark it: it is Terminating, and a finalizer named `kubernetes` in its
 * spec holds it. This loop deletes all that lives in it, pods first, waits until it is gone, and
 * takes the finalizer away; then the API server lets the namespace go. Meanwhile the namespace's
 * status says what remains. Where no controller manager runs, a namespace stays Terminating.
 *
 * What it leaves out: discovery (it knows the kinds that there are).
 *
 * Source:  pkg/controller/namespace/namespace_controller.go,
 *          deletion/namespaced_resources_deleter.go
 */
import {
  isSame,
  isStatus,
  namespaceKind,
  parseTimestamp,
  type Namespace,
} from '../../api/index.ts';
import {
  defineController,
  ReconcileError,
  type ControllerContext,
} from '../../client/controller/index.ts';
import {
  decodeResponse,
  failureText,
  isFailure,
  ResourceClient,
  resourcePath,
} from '../../client/rest/resource.ts';
import { RestError } from '../../client/rest/rest.ts';
import { MINUTE, SECOND, type Task } from '../../kernel/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import { conditionsOf } from './conditions.ts';
import { deleteContent } from './content.ts';

const FINALIZER = 'kubernetes';
/**
 * API servers that lag behind may still let something in.
 *
 * Source: `namespaceDeletionGracePeriod`
 */
const GRACE_US = 5 * SECOND;
/** Whatever goes wrong, a minute later it is tried again. Source: `nsControllerRateLimiter` */
const RETRY_MAX_US = MINUTE;

export const namespaceController = defineController({
  name: 'namespace-controller',
  account: 'namespace-controller',
  rateFactor: { qps: 20, burst: 100 },
  for: namespaceKind,
  when: ({ object }) => object.metadata.deletionTimestamp !== undefined,
  delayUs: () => GRACE_US,
  retry: { maxUs: RETRY_MAX_US },
  *reconcile(_namespace, context) {
    const result = yield* finalize(context, context.key);
    if (typeof result === 'string') throw new ReconcileError(result);
    return { requeueAfterUs: result > 0 ? (Math.floor(result / 2) + 1) * SECOND : undefined };
  },
  logError(message, { key, log }) {
    const what = `deletion of namespace ${key} failed: ${message}`;
    log.error('namespace_controller.go:167', 'Unhandled Error', what, { logger: 'UnhandledError' });
  },
});

/**
 * Takes a namespace as far as it goes now.
 *
 * Units:   seconds until a next try would be worth it; 0 where it is gone
 * Errors:  why it failed
 */
function* finalize({ client, process }: ControllerContext, name: string): Task<number | string> {
  const namespaces = new ResourceClient(client, namespaceKind);
  const namespace = yield* namespaces.get(name);
  if (isFailure(namespace)) {
    return isStatus(namespace) && namespace.code === 404 ? 0 : failureText(namespace);
  }
  const { deletionTimestamp } = namespace.metadata;
  if (deletionTimestamp === undefined || !namespace.spec?.finalizers?.includes(FINALIZER)) return 0;
  const age = wallSeconds(process) - (parseTimestamp(deletionTimestamp) ?? 0);
  const content = yield* deleteContent(client, name, age);
  const conditions = conditionsOf(content, namespace.status?.conditions, process.wallUs);
  let latest = namespace;
  if (!isSame(conditions, namespace.status?.conditions)) {
    const status = { ...namespace.status, conditions };
    const updated = yield* namespaces.updateStatus({ ...namespace, status });
    if (isFailure(updated)) return failureText(updated);
    latest = updated;
  }
  if (content.errors.length > 0) return content.errors.join(', ');
  if (content.seconds > 0) return content.seconds;
  const finalizers = namespace.spec.finalizers.filter((finalizer) => finalizer !== FINALIZER);
  const path = `${resourcePath(namespaceKind)}/${name}/finalize`;
  const body = { ...latest, spec: { ...latest.spec, finalizers } };
  const response = yield* client.request('PUT', path, { body });
  if (response instanceof RestError) return response.message;
  const done = decodeResponse<Namespace>(response);
  return isFailure(done) && isStatus(done) && done.code !== 404 ? failureText(done) : 0;
}
