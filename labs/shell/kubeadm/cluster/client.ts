import {
  isStatus,
  kindOf,
  type Kind,
  type KubeObject,
  type Status,
} from '../../../cluster/api/index.ts';
import { restConfigOf } from '../../../cluster/client/rest/kubeconfig.ts';
import {
  failureText,
  isFailure,
  ResourceClient,
  type Result,
} from '../../../cluster/client/rest/resource.ts';
import { RestClient, type RestError } from '../../../cluster/client/rest/rest.ts';
import { parseDocuments } from '../../../cluster/encoding/yaml/yaml.ts';
import { MILLISECOND, MINUTE, SECOND, sleep, type Task } from '../../../cluster/kernel/index.ts';
import { KubeadmError, type Context } from '../cli/command.ts';

export const USER_AGENT = 'kubeadm (linux/amd64)';

/** Source: util/kubeconfig `ToClientSet`; constants `KubernetesAPICallRetryInterval`, `…Timeout` */
const REQUEST_TIMEOUT_US = 10 * SECOND;
const RETRY_INTERVAL_US = 500 * MILLISECOND;
const API_CALL_TIMEOUT_US = MINUTE;

/** Creates a client from a kubeconfig file. `server` overrides the server URL in the file. */
export function openClient(
  { process, machine }: Context,
  path: string,
  server?: string,
): RestClient | KubeadmError {
  if (!machine.files.isFile(path)) {
    const why = `open ${path}: no such file or directory`;
    return new KubeadmError(`failed to load admin kubeconfig: ${why}`);
  }
  const config = restConfigOf(machine, path, USER_AGENT, { server });
  if (typeof config !== 'string') return new RestClient(process, config);
  return new KubeadmError(`failed to create API client configuration from kubeconfig: ${config}`);
}

export function resource<T extends KubeObject>(
  client: RestClient,
  kind: Kind<T>,
  namespace?: string,
): ResourceClient<T> {
  return new ResourceClient(client, kind, namespace, REQUEST_TIMEOUT_US);
}

export function hasReason(result: unknown, reason: string): boolean {
  return isStatus(result) && result.reason === reason;
}

export function toKubeadmError(failed: Status | RestError): KubeadmError {
  return new KubeadmError(failureText(failed));
}

/** Retries a call until it succeeds. On timeout, returns the last attempt's error. */
export function* withRetry<T>(
  client: RestClient,
  call: () => Task<Result<T>>,
  timeoutUs = API_CALL_TIMEOUT_US,
): Task<T | KubeadmError> {
  const deadlineUs = client.process.nowUs + timeoutUs;
  for (;;) {
    const result = yield* call();
    if (!isFailure(result)) return result as T;
    if (client.process.nowUs >= deadlineUs) return toKubeadmError(result);
    yield* sleep(RETRY_INTERVAL_US);
  }
}

/** Source: util/apiclient/idempotency.go `CreateOrUpdate` */
export function* createOrUpdate<T extends KubeObject>(
  client: RestClient,
  object: T,
): Task<T | KubeadmError> {
  const objects = resource(client, kindOf(object) as Kind<T>, object.metadata.namespace);
  const result = yield* withRetry(client, function* () {
    const created = yield* objects.create(object);
    // For an existing Service with a fixed ClusterIP, the API server reports the IP conflict
    // (Invalid) before the name conflict.
    const isTaken = object.kind === 'Service' && hasReason(created, 'Invalid');
    const exists = isTaken || hasReason(created, 'AlreadyExists');
    return exists ? yield* objects.update(object) : created;
  });
  return result instanceof KubeadmError ? result.wrap(`unable to create ${object.kind}`) : result;
}

/** Creates or updates every object in a multi-document YAML manifest. */
export function* applyManifest(client: RestClient, text: string): Task<KubeadmError | undefined> {
  for (const object of parseManifest(text)) {
    const result = yield* createOrUpdate(client, object);
    if (result instanceof KubeadmError) return result;
  }
  return undefined;
}

export function parseManifest(text: string): KubeObject[] {
  return parseDocuments(text).values as unknown as KubeObject[];
}
