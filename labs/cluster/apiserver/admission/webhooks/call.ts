// Source: apiserver admission/plugin/webhook/request/admissionreview.go, errors/statuserror.go
import {
  decodeBase64,
  decodeJson,
  failure,
  groupVersionOf,
  isFields,
  isStatus,
  type Json,
  type KubeObject,
  type Status,
} from '../../../api/index.ts';
import { readOperations, type Operation } from '../../../api/json-patch.ts';
import { SECOND, type Task } from '../../../kernel/index.ts';
import type { HttpResponse } from '../../../net/http/http.ts';
import { callService, decodeCaBundle, serverNameOf } from '../../extensions/call-service.ts';
import type { ExtensionContext } from '../../extensions/index.ts';
import { makeUuid } from '../../housekeeping/identity.ts';
import type { Attributes } from './attributes.ts';
import { targetOf, type Webhook, type WebhookSpec } from './configurations.ts';
import { REVIEW_VERSIONS } from './validate.ts';

/** A call that got no usable answer. `code` is the status that the metrics report for it. */
export interface Failure {
  readonly error: string;
  readonly code: number;
}

export interface Verdict {
  readonly denial?: Status;
  readonly patch: readonly Operation[];
  readonly warnings: readonly string[];
}

export type Outcome = Failure | Verdict;

interface ReviewResponse {
  readonly uid?: string;
  readonly allowed?: boolean;
  readonly status?: Partial<Status>;
  readonly patch?: string;
  readonly patchType?: string;
  readonly warnings?: readonly string[];
}

/** Upstream also accepts YAML, so it reads a plain-text answer as a string. */
const NOT_AN_OBJECT =
  "couldn't get version/kind; json parse error: json: cannot unmarshal string into Go value of " +
  'type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; ' +
  'Kind string "json:\\"kind,omitempty\\"" }';

/** The `request` of an AdmissionReview without its `uid`, with the objects in the given version. */
export function describeRequest(attributes: Attributes, version: string): object {
  const { isDryRun, name, namespace, object, old, operation, resource, subresource } = attributes;
  const { group, plural } = resource;
  const answers = resource.subresources.find((one) => one.name === subresource)?.answers;
  const kindIn = (one: string): object => ({
    group: answers?.group ?? group,
    version: answers?.version ?? one,
    kind: answers?.kind ?? resource.kind,
  });
  const convert = (one?: KubeObject): KubeObject | null =>
    one && !answers ? { ...one, apiVersion: groupVersionOf({ group, version }) } : (one ?? null);
  const { name: username, ...user } = attributes.user;
  const verb = operation.charAt(0) + operation.slice(1).toLowerCase();
  const options = { kind: `${verb}Options`, apiVersion: 'meta.k8s.io/v1' };
  return {
    kind: kindIn(version),
    resource: { group, version, resource: plural },
    requestKind: kindIn(resource.version),
    requestResource: { group, version: resource.version, resource: plural },
    ...(subresource !== '' && { subResource: subresource, requestSubResource: subresource }),
    ...(name !== '' && { name }),
    ...(namespace !== '' && { namespace }),
    operation,
    userInfo: { username, ...user },
    object: convert(object),
    oldObject: convert(old),
    dryRun: isDryRun,
    options: operation === 'CONNECT' ? null : options,
  };
}

export function* callWebhook(
  context: ExtensionContext,
  { spec, view }: Webhook,
  request: object,
  deadlineUs: number,
): Task<Outcome> {
  const { nowUs, random } = context.process;
  const authorities = decodeCaBundle(spec.clientConfig.caBundle);
  if ('error' in authorities) {
    return { error: `could not get REST client: ${authorities.error}`, code: 500 };
  }
  const uid = makeUuid(random);
  const version = spec.admissionReviewVersions.find((one) => REVIEW_VERSIONS.includes(one));
  const type = { kind: 'AdmissionReview', apiVersion: `admission.k8s.io/${version}` };
  const timeoutUs = Math.max(1, Math.min(spec.timeoutSeconds * SECOND, deadlineUs - nowUs));
  const { host, path: base } = locate(spec);
  const path = `${base}?timeout=${Math.ceil(timeoutUs / SECOND)}s`;
  const json = 'application/json';
  const response = yield* callService(context, targetOf(spec), {
    method: 'POST',
    path,
    headers: { host, 'user-agent': 'kube-apiserver-admission', accept: json, 'content-type': json },
    body: JSON.stringify({ ...type, request: { uid, ...request } }),
    credentials: { authorities },
    timeoutUs,
  });
  if ('error' in response) return failed(`Post "https://${host}${path}": ${response.error}`);
  if (response.status >= 300) return failed(describeHttpError(response), response.status);
  const review = decodeJson(response.body);
  if (!isFields(review)) return failed(NOT_AN_OBJECT);
  const answer = review['response'] as ReviewResponse | undefined;
  const fault = checkResponse(answer, uid, view.type === 'mutating');
  if (fault) return { error: `received invalid webhook response: ${fault}`, code: 503 };
  return readVerdict(spec.name, answer!);
}

function failed(why: string, code = 503): Failure {
  return { error: `failed to call webhook: ${why}`, code };
}

function locate({ clientConfig }: WebhookSpec): { readonly host: string; readonly path: string } {
  const { service, url = '' } = clientConfig;
  if (service) {
    return { host: `${serverNameOf(service)}:${service.port ?? 443}`, path: service.path || '/' };
  }
  const [, host = '', path] = /^https:\/\/([^/]*)(.*)$/i.exec(url) ?? [];
  return { host, path: path || '/' };
}

const httpErrors: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  503: 'the server is currently unable to handle the request',
};

/** Source: apimachinery api/errors `NewGenericServerResponse` */
function describeHttpError({ body, headers, status }: HttpResponse): string {
  const type = headers['content-type'] ?? headers['Content-Type'] ?? 'text/';
  const text = type.startsWith('text/') ? body.trim() : 'unknown';
  if (status === 403) return text;
  const other = `an error on the server (${JSON.stringify(text)}) has prevented the request`;
  return httpErrors[status] ?? `${other} from succeeding`;
}

function checkResponse(
  response: ReviewResponse | undefined,
  uid: string,
  isMutating: boolean,
): string | undefined {
  if (!response) return 'webhook response was absent';
  if (response.uid !== uid) return `expected response.uid="${uid}", got "${response.uid ?? ''}"`;
  if (!response.patch) return undefined;
  if (!isMutating) return 'validating webhook may not return response.patch';
  if (!response.patchType) return 'webhook returned response.patch but not response.patchType';
  return undefined;
}

function readVerdict(name: string, response: ReviewResponse): Outcome {
  const { allowed, patch = '', status = {}, warnings = [] } = response;
  if (!allowed) {
    const { code = 0, details, message, reason = '' } = status;
    const why = message || reason ? `: ${message || reason}` : ' without explanation';
    const text = `admission webhook "${name}" denied the request${why}`;
    return { denial: failure(Math.max(code, 400), reason, text, details), patch: [], warnings };
  }
  const operations = patch && readOperations(decodeJson(decodeBase64(patch) ?? '') as Json);
  if (!isStatus(operations)) return { patch: operations || [], warnings };
  const error = `received undecodable patch in webhook response: ${operations.message}`;
  return { error, code: 503 };
}
