import { decodeCertificates, isStatus } from '../../api/index.ts';
import type { AccessReview, KubeObject, TokenReview } from '../../api/index.ts';
import type { HttpStream } from '../../net/http/http.ts';
import { isFailure, decodeResponse } from '../../client/rest/resource.ts';
import { RestError, type RestClient } from '../../client/rest/rest.ts';
import { describeRejection, certificateErrorOf } from '../../net/tls/tls.ts';
import { MINUTE, SECOND, type Task } from '../../kernel/index.ts';
import { machineOf } from '../../machine/index.ts';
import type { KubeletContext } from '../kubelet-context.ts';

/** The HTTP response to a rejected request. */
interface Refusal {
  readonly status: number;
  readonly text: string;
}

interface User {
  readonly name: string;
  readonly groups: readonly string[];
}

/** Source: pkg/kubelet/apis/config/v1beta1/defaults.go, `authentication`, `authorization` */
const TOKEN_TTL_US = 2 * MINUTE;
const ALLOWED_TTL_US = 5 * MINUTE;
const REFUSED_TTL_US = 30 * SECOND;
/** The size limit of the cache of TokenReview and SubjectAccessReview results. */
const ANSWERS_MAX = 1_000;
/** Source: cmd/kubelet/app/auth.go, the webhooks' clients */
const REVIEW_TIMEOUT_US = 10 * SECOND;

const anonymous: User = { name: 'system:anonymous', groups: ['system:unauthenticated'] };

const verbs: Readonly<Record<string, string>> = {
  DELETE: 'delete',
  GET: 'get',
  PATCH: 'patch',
  POST: 'create',
  PUT: 'update',
};

/** The `nodes` subresources that grant access to each path. Other paths require `nodes/proxy`. */
const subresources: readonly (readonly [path: RegExp, names: readonly string[]])[] = [
  [/^\/(?:pods|runningpods)(?:\/|$)/, ['pods', 'proxy']],
  [/^\/healthz(?:\/|$)/, ['healthz', 'proxy']],
  [/^\/(?:configz|flagz)(?:\/|$)/, ['configz', 'proxy']],
  [/^\/stats(?:\/|$)/, ['stats']],
  [/^\/metrics(?:\/|$)/, ['metrics']],
  [/^\/logs(?:\/|$)/, ['log']],
];

/**
 * Authenticates and authorizes requests to the kubelet API. Clients are identified by a certificate
 * from the cluster's CA or a bearer token. Authorization is delegated to the API server, and its
 * decisions are cached.
 *
 * Source: pkg/kubelet/server/auth.go, server.go `InstallAuthFilter`; cmd/kubelet/app/auth.go
 */
export class RequestAuth {
  readonly #context: KubeletContext;
  readonly #client: RestClient;
  readonly #answers = new Map<string, { readonly value: unknown; readonly untilUs: number }>();

  constructor(context: KubeletContext, client: RestClient) {
    this.#context = context;
    this.#client = client;
  }

  /** Returns the error response, or undefined if the request is allowed. */
  *authorize(stream: HttpStream): Task<Refusal | undefined> {
    const user = yield* this.#identify(stream);
    if (user === undefined) return { status: 401, text: 'Unauthorized' };
    const { authorizationMode, nodeName: name } = this.#context.settings;
    if (authorizationMode === 'AlwaysAllow') return undefined;
    const { method, path } = stream.request!;
    const verb = verbs[method] ?? '';
    const names = subresources.find(([pattern]) => pattern.test(path.split('?')[0]!))?.[1];
    for (const subresource of names ?? ['proxy']) {
      const asked = { verb, version: 'v1', resource: 'nodes', subresource, name };
      const isAllowed = yield* this.#checkAccess(user, asked);
      if (isAllowed === true) return undefined;
      if (isAllowed === false) continue;
      const what = `user=${user.name}, verb=${verb}, resource=nodes, subresource=${subresource}`;
      this.#context.log.error('server.go:350', 'Authorization error', isAllowed.error);
      return { status: 500, text: `Authorization error (${what})` };
    }
    const what = `subresource(s)=[${(names ?? ['proxy']).join(' ')}]`;
    const text = `Forbidden (user=${user.name}, verb=${verb}, resource=nodes, ${what})`;
    return { status: 403, text };
  }

  *#identify({ link, request }: HttpStream): Task<User | undefined> {
    const { process, settings } = this.#context;
    const { clientCaFile, isAnonymousAllowed, isTokenReviewed } = settings;
    if (link.peer && clientCaFile !== '') {
      const authorities = decodeCertificates(machineOf(process).files.read(clientCaFile) ?? '');
      const fault = certificateErrorOf(link.peer, authorities, process);
      if (fault !== undefined) {
        const what = 'Unable to authenticate the request due to an error';
        this.#context.log.error('server.go:322', what, describeRejection(link.peer, fault));
        return undefined;
      }
      const { commonName, organizations } = link.peer.subject;
      return { name: commonName, groups: [...organizations, 'system:authenticated'] };
    }
    const token = /^Bearer +(\S+)$/i.exec(request?.headers['authorization'] ?? '')?.[1];
    if (token !== undefined && isTokenReviewed) return yield* this.#reviewToken(token);
    return isAnonymousAllowed && token === undefined ? anonymous : undefined;
  }

  *#reviewToken(token: string): Task<User | undefined> {
    const known = this.#recall<User | undefined>(token);
    if (known) return known.value;
    const made = yield* this.#review<TokenReview>('authentication', 'TokenReview', { token });
    if ('error' in made) return undefined;
    const { authenticated = false, user } = made.status ?? {};
    const found = authenticated
      ? { name: user?.username ?? '', groups: user?.groups ?? [] }
      : undefined;
    this.#remember(token, found, TOKEN_TTL_US);
    return found;
  }

  *#checkAccess(
    user: User,
    resourceAttributes: object,
  ): Task<boolean | { readonly error: string }> {
    const spec = { user: user.name, groups: user.groups, resourceAttributes };
    const key = JSON.stringify(spec);
    const known = this.#recall<boolean>(key);
    if (known) return known.value;
    const made = yield* this.#review<AccessReview>('authorization', 'SubjectAccessReview', spec);
    if ('error' in made) return made;
    const isAllowed = made.status?.allowed ?? false;
    this.#remember(key, isAllowed, isAllowed ? ALLOWED_TTL_US : REFUSED_TTL_US);
    return isAllowed;
  }

  /** Sends a TokenReview or SubjectAccessReview to the API server. */
  *#review<T extends KubeObject>(
    group: string,
    kind: string,
    spec: object,
  ): Task<T | { readonly error: string }> {
    const version = `${group}.k8s.io/v1`;
    const path = `/apis/${version}/${kind.toLowerCase()}s`;
    const body = { apiVersion: version, kind, metadata: {}, spec };
    const options = { body, timeoutUs: REVIEW_TIMEOUT_US };
    const response = yield* this.#client.request('POST', path, options);
    const made = response instanceof RestError ? response : decodeResponse<T>(response);
    if (isFailure(made) || isStatus(made)) return { error: made.message ?? '' };
    return made;
  }

  #recall<T>(key: string): { readonly value: T } | undefined {
    const known = this.#answers.get(key);
    return known && known.untilUs > this.#context.process.nowUs
      ? { value: known.value as T }
      : undefined;
  }

  #remember(key: string, value: unknown, ttlUs: number): void {
    const [oldest] = this.#answers.keys();
    if (oldest !== undefined && this.#answers.size >= ANSWERS_MAX) this.#answers.delete(oldest);
    this.#answers.delete(key);
    this.#answers.set(key, { value, untilUs: this.#context.process.nowUs + ttlUs });
  }
}
