import {
  isStatus,
  serviceAccountKind,
  serviceAccountUser,
  type ServiceAccount,
  type TokenRequest,
} from '../api/index.ts';
import type { HttpResponse, HttpStream } from '../net/http/http.ts';
import { decodeResponse, failureText, isFailure, ResourceClient } from '../client/rest/resource.ts';
import { RestClient, RestError, type RestOptions } from '../client/rest/rest.ts';
import { HOUR, type Task, type Wait } from '../kernel/index.ts';

const NAMESPACE = 'kube-system';
/** Tokens last an hour, and are renewed when 80% of that time has passed. */
const RENEW_US = 0.8 * HOUR;

/**
 * An API client that authenticates as one controller's service account in kube-system, creating the
 * account if needed. This limits each controller to its own RBAC role, and lets the API server's
 * log tell controllers apart.
 *
 * All accounts use the connection of `shared`, which has no client certificate. `own` has the
 * controller manager's credentials, and is used to create accounts and request tokens.
 *
 * Source: controller-manager pkg/clientbuilder/client_builder_dynamic.go; client-go
 * transport/token_source.go
 */
export class AccountClient extends RestClient {
  readonly #shared: RestClient;
  readonly #own: RestClient;
  readonly #name: string;
  #token = '';
  #renewAtUs = 0;

  constructor(shared: RestClient, own: RestClient, name: string) {
    super(shared.process, shared.config);
    this.#shared = shared;
    this.#own = own;
    this.#name = name;
  }

  /** After a 401, the next request gets a new token, because the account may have been deleted. */
  override *request(...call: Parameters<RestClient['request']>): Task<HttpResponse | RestError> {
    const response = yield* super.request(...call);
    if (!(response instanceof RestError) && response.status === 401) this.#renewAtUs = 0;
    return response;
  }

  override *open(
    method: string,
    path: string,
    options: RestOptions,
    deadline?: Wait<void>,
  ): Task<HttpStream | RestError> {
    if (this.process.wallUs >= this.#renewAtUs) {
      const fault = yield* this.#renew();
      if (fault !== undefined) {
        return new RestError(method, this.config.server + path, 'deadline', fault);
      }
    }
    const headers = {
      authorization: `Bearer ${this.#token}`,
      'user-agent': `${this.config.userAgent}/${serviceAccountUser(NAMESPACE, this.#name)}`,
      ...options.headers,
    };
    return yield* this.#shared.open(method, path, { ...options, headers }, deadline);
  }

  override close(): void {
    this.#shared.close();
  }

  *#renew(): Task<string | undefined> {
    const accounts = new ResourceClient<ServiceAccount>(this.#own, serviceAccountKind, NAMESPACE);
    const found = yield* accounts.get(this.#name);
    if (isStatus(found) && found.code === 404) {
      const metadata = { name: this.#name, namespace: NAMESPACE };
      const made = yield* accounts.create({ apiVersion: 'v1', kind: 'ServiceAccount', metadata });
      if (isFailure(made) && !(isStatus(made) && made.code === 409)) return failureText(made);
    } else if (isFailure(found)) return failureText(found);
    const path = `${accounts.path}/${this.#name}/token`;
    const body = { spec: { expirationSeconds: HOUR / 1_000_000 } };
    const response = yield* this.#own.request('POST', path, { body });
    const answer =
      response instanceof RestError ? response : decodeResponse<TokenRequest>(response);
    if (isFailure(answer)) return failureText(answer);
    this.#token = (answer as TokenRequest).status?.token ?? '';
    this.#renewAtUs = this.process.wallUs + RENEW_US;
    return undefined;
  }
}
