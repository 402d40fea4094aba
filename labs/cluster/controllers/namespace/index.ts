/**
 * The namespace controller empties deleted namespaces.
 *
 * Deleting a namespace only marks it Terminating, because the `kubernetes` finalizer in its spec
 * blocks removal. This controller deletes everything in it, pods first, waits until it's all gone,
 * and removes the finalizer so that the API server can delete the namespace. Meanwhile, the status
 * conditions show what remains. Without a controller manager, a namespace stays Terminating.
 *
 * Not simulated: discovery. The controller has a built-in list of kinds.
 *
 * Source: pkg/controller/namespace/namespace_controller.go,
 * deletion/namespaced_resources_deleter.go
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
 * The delay before deletion starts, because a lagging API server may still admit new objects.
 *
 * Source: `namespaceDeletionGracePeriod`
 */
const GRACE_US = 5 * SECOND;
/** Source: `nsControllerRateLimiter` */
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
 * Deletes a namespace's content, and removes the finalizer once it's empty.
 *
 * @returns the estimated seconds remaining (0 when done), or an error message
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
