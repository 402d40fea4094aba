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
/** A token is asked for anew when so much of its hour is over. */
const RENEW_US = 0.8 * HOUR;

/**
 * A control loop's way to the API server: by a service account of its own in kube-system, which is
 * made where it is missing. So a loop can do no more than its role allows, and the server's log
 * tells which one did what.
 *
 * Shape:  `shared` is a client that shows no certificate: all accounts use its connection; `own` is
 *         the program's, by which accounts are made and tokens asked for
 * Source: controller-manager pkg/clientbuilder/client_builder_dynamic.go; client-go
 *         transport/token_source.go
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

  /** A token that is refused is asked for anew next time: its account may have been deleted. */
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

  /** Asks for a token. Errors: why there is none */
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
