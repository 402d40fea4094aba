import { isStatus, type Pod, type Status, type TokenRequest } from '../../api/index.ts';
import type { Klog } from '../../logging/klog.ts';
import { decodeResponse } from '../../client/rest/resource.ts';
import { RestError, type RestClient } from '../../client/rest/rest.ts';
import { SECOND, type Process, type Task } from '../../kernel/index.ts';

/** A projected volume's `serviceAccountToken` source. */
export interface TokenSource {
  readonly path: string;
  readonly audience?: string;
  readonly expirationSeconds?: number;
}

interface Held {
  readonly podUid: string;
  readonly token: string;
  readonly refreshAtUs: number;
  readonly expiresAtUs: number;
}

const TIMEOUT_US = 10 * SECOND;
/** Source: pkg/apis/core/v1/defaults.go `SetDefaults_ServiceAccountTokenProjection` */
const DEFAULT_EXPIRATION_SECONDS = 3_600;
/** Tokens are refreshed at least once a day. */
const AGE_MAX_SECONDS = 86_400;
/** Refreshes happen up to this much early, so that they don't all coincide. */
const JITTER_SECONDS = 10;

/**
 * Caches the service account tokens of this node's pods, and refreshes each after 80% of its
 * lifetime.
 *
 * Source: pkg/kubelet/token/token_manager.go
 */
export class Tokens {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #log: Klog;
  readonly #held = new Map<string, Held>();

  constructor(process: Process, client: RestClient, log: Klog) {
    this.#process = process;
    this.#client = client;
    this.#log = log;
  }

  /**
   * Returns a token for the pod. If refreshing it fails, the cached token is returned for as long
   * as it's valid, and after that an error message.
   */
  *get(pod: Pod, source: TokenSource): Task<{ readonly token: string } | string> {
    const key = keyOf(pod, source);
    const held = this.#held.get(key);
    if (held && this.#process.wallUs < held.refreshAtUs) return held;
    const made = yield* this.#request(pod, source);
    if (typeof made === 'string') {
      if (!held) return `failed to fetch token: ${made}`;
      if (this.#process.wallUs > held.expiresAtUs) {
        return `token ${key} expired and refresh failed: ${made}`;
      }
      this.#log.error('token_manager.go:123', "Couldn't update token", made, { cacheKey: key });
      return held;
    }
    this.#held.set(key, made);
    return made;
  }

  forget(podUid: string): void {
    for (const [key, held] of this.#held) if (held.podUid === podUid) this.#held.delete(key);
  }

  *#request(pod: Pod, source: TokenSource): Task<Held | string> {
    const { name, namespace, uid = '' } = pod.metadata;
    const { audience, expirationSeconds = DEFAULT_EXPIRATION_SECONDS } = source;
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${accountOf(pod)}/token`;
    const spec = {
      ...(audience !== undefined && { audiences: [audience] }),
      expirationSeconds,
      boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
    };
    const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec };
    const answer = yield* this.#client.request('POST', path, { body, timeoutUs: TIMEOUT_US });
    if (answer instanceof RestError) return answer.message;
    const made = decodeResponse<TokenRequest>(answer) as TokenRequest | Status;
    if (isStatus(made)) return made.message ?? '';
    const { wallUs, random } = this.#process;
    const seconds = made.spec?.expirationSeconds ?? expirationSeconds;
    const lasting = Math.min(AGE_MAX_SECONDS, seconds - Math.floor(seconds / 5));
    return {
      podUid: uid,
      token: made.status?.token ?? '',
      refreshAtUs: wallUs + (lasting - random.int(0, JITTER_SECONDS)) * SECOND,
      expiresAtUs: wallUs + seconds * SECOND,
    };
  }
}

function accountOf({ spec }: Pod): string {
  return spec.serviceAccountName ?? 'default';
}

/** The cache key. It appears in log messages, so it matches upstream's Go formatting. */
function keyOf(
  pod: Pod,
  { audience, expirationSeconds = DEFAULT_EXPIRATION_SECONDS }: TokenSource,
): string {
  const { name, namespace, uid } = pod.metadata;
  const audiences = audience === undefined ? '(nil)' : `{"${audience}"}`;
  const bound = `Kind:"Pod", APIVersion:"v1", Name:"${name}", UID:"${uid}"`;
  return [
    `"${accountOf(pod)}"/"${namespace}"/[]string${audiences}`,
    `${expirationSeconds}/v1.BoundObjectReference{${bound}}`,
  ].join('/');
}
