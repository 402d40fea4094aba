import {
  encodeBase64,
  podKind,
  secretKind,
  serviceAccountKind,
  serviceAccountUser,
  type Kind,
  type KubeObject,
  type Secret,
} from '../../api/index.ts';
import {
  checkSignature,
  decodeJwt,
  LEGACY_ISSUER,
  signJwt,
  type LegacyClaims,
} from '../../net/tls/jwt.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import type { Process } from '../../kernel/index.ts';
import type { CacheOf } from '../authorization/index.ts';
import { makeUuid } from '../housekeeping/identity.ts';
import type { User } from '../pipeline/request.ts';
import { storageKey } from '../storage/storage.ts';
import { authenticateBootstrapToken } from './bootstrap-token.ts';
import { CREDENTIAL_ID } from './index.ts';

/** A reference to a token's service account, or to an object that the token is bound to. */
interface Named {
  readonly name: string;
  readonly uid: string;
}

/** The JWT claims. Times are Unix seconds. Source: pkg/serviceaccount/claims.go */
export interface Claims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly node?: Named;
    readonly pod?: Named;
    readonly secret?: Named;
    readonly serviceaccount: Named;
  };
  readonly nbf: number;
  readonly sub: string;
}

export interface TokenSettings {
  /** Tokens from any of these issuers are accepted. New tokens name the first. */
  readonly issuers: readonly string[];
  /** To authenticate to the API server, a token must have one of these audiences. */
  readonly audiences: readonly string[];
  /** Key IDs. Simulated keys have no other content. */
  readonly signingKey: string;
  readonly verifyingKeys: readonly string[];
  /** The contents of `--token-auth-file`: lines of `token,user,uid,"group,group"`. */
  readonly staticTokens: string;
  readonly allowsBootstrapTokens: boolean;
}

export interface AuthenticationFailure {
  /** One error from each authenticator that tried the token. */
  readonly refused: readonly string[];
}

export function isAuthenticationFailure(found: object): found is AuthenticationFailure {
  return 'refused' in found;
}

/** The maximum number of cached tokens. */
const KNOWN_MAX = 256;

function refuse(...reasons: string[]): AuthenticationFailure {
  return { refused: ['invalid bearer token', ...reasons] };
}

/**
 * Issues service account tokens and authenticates bearer tokens.
 *
 * A service account token is a JWT, so anyone can read its claims. The server keeps no list of
 * issued tokens. A token is valid as long as its signature verifies, it hasn't expired, and the
 * objects it references still exist with the same UIDs. Our signature is a checksum of the payload
 * and key, not real cryptography.
 *
 * Source: pkg/serviceaccount/jwt.go, claims.go
 */
export class TokenAuthenticator {
  readonly #process: Process;
  readonly #settings: TokenSettings;
  readonly #cacheOf: CacheOf;
  readonly #static: ReadonlyMap<string, User>;
  /** Caches the claims of recently verified tokens. Source: authentication/token/cache */
  readonly #known = new Map<string, Claims>();

  constructor(process: Process, settings: TokenSettings, cacheOf: CacheOf) {
    this.#process = process;
    this.#settings = settings;
    this.#cacheOf = cacheOf;
    this.#static = new Map(readStaticTokens(settings.staticTokens));
  }

  get audiences(): readonly string[] {
    return this.#settings.audiences;
  }

  /** Issues a token valid for `seconds`. `about` names its service account and bound objects. */
  sign(
    about: Claims['kubernetes.io'],
    audiences: readonly string[],
    seconds: number,
  ): { readonly token: string; readonly claims: Claims } {
    const { issuers, signingKey } = this.#settings;
    const now = wallSeconds(this.#process);
    const claims: Claims = {
      aud: audiences,
      exp: now + seconds,
      iat: now,
      iss: issuers[0]!,
      jti: makeUuid(this.#process.random),
      'kubernetes.io': about,
      nbf: now,
      sub: serviceAccountUser(about.namespace, about.serviceaccount.name),
    };
    return { token: signJwt(claims, signingKey), claims };
  }

  /** Returns the token's user, or the reasons it was rejected. */
  authenticate(token: string, audiences?: readonly string[]): User | AuthenticationFailure {
    const known = this.#static.get(token) ?? this.#findBootstrapUser(token);
    if (known) return known;
    const claims = this.#known.get(token) ?? this.#read(token);
    if (isAuthenticationFailure(claims)) return claims;
    if (!('exp' in claims)) return this.#authenticateLegacy(token, claims, audiences);
    if (this.#known.size >= KNOWN_MAX) this.#known.clear();
    this.#known.set(token, claims);
    const wanted = audiences ?? this.audiences;
    if (!claims.aud.some((audience) => wanted.includes(audience))) {
      const why = `token audiences ${quoteAll(claims.aud)} is invalid for the target audiences`;
      return refuse(`${why} ${quoteAll(wanted)}`);
    }
    const fault = this.#findFault(claims);
    if (fault !== undefined) return refuse(fault);
    return userOf(claims);
  }

  #findBootstrapUser(token: string): User | undefined {
    if (!this.#settings.allowsBootstrapTokens) return undefined;
    return authenticateBootstrapToken(token, this.#cacheOf, wallSeconds(this.#process));
  }

  /**
   * Decodes a JWT and checks its signature. A token from an unknown issuer is rejected without a
   * detailed reason, because it isn't a service account token at all.
   */
  #read(token: string): Claims | LegacyClaims | AuthenticationFailure {
    const claims = decodeJwt(token) as Claims | LegacyClaims | null | undefined;
    if (![...this.#settings.issuers, LEGACY_ISSUER].includes(claims?.iss ?? '')) return refuse();
    const fault = checkSignature(token, this.#settings.verifyingKeys);
    return fault === undefined ? claims! : refuse(fault);
  }

  /**
   * A legacy token is valid only while its Secret still contains it. Source:
   * serviceaccount/legacy.go
   */
  #authenticateLegacy(
    token: string,
    claims: LegacyClaims,
    audiences?: readonly string[],
  ): User | AuthenticationFailure {
    if (audiences && !audiences.some((one) => this.audiences.includes(one))) return refuse();
    const namespace = claims['kubernetes.io/serviceaccount/namespace'];
    const uid = claims['kubernetes.io/serviceaccount/service-account.uid'];
    const find = (kind: Kind, name: string): KubeObject | undefined =>
      this.#cacheOf(kind).get(storageKey(kind, namespace, name))?.object;
    const secret: Secret | undefined = find(
      secretKind,
      claims['kubernetes.io/serviceaccount/secret.name'],
    );
    const account = find(
      serviceAccountKind,
      claims['kubernetes.io/serviceaccount/service-account.name'],
    );
    if (!secret || secret.metadata.deletionTimestamp || account?.metadata.uid !== uid) {
      return refuse('Token has been invalidated');
    }
    if (secret.data?.['token'] !== encodeBase64(token)) {
      return refuse("Token does not match server's copy");
    }
    return { name: claims.sub, uid, groups: serviceAccountGroups(namespace) };
  }

  /**
   * Checks the validity period, and that referenced objects still exist with the same UIDs. Source:
   * claims.go `Validate`
   */
  #findFault(claims: Claims): string | undefined {
    const now = wallSeconds(this.#process);
    if (now > claims.exp) return 'service account token has expired';
    if (now < claims.nbf) return 'service account token is not valid yet';
    const { namespace, pod, secret, serviceaccount } = claims['kubernetes.io'];
    const isThere = (kind: Parameters<typeof storageKey>[0], { name, uid }: Named): boolean =>
      this.#cacheOf(kind).get(storageKey(kind, namespace, name))?.object.metadata.uid === uid;
    if (!isThere(serviceAccountKind, serviceaccount)) {
      return 'service account token has been invalidated';
    }
    if (pod && !isThere(podKind, pod)) return 'service account token has been invalidated';
    if (!secret || isThere(secretKind, secret)) return undefined;
    return 'service account token has been invalidated';
  }
}

/** Source: pkg/serviceaccount/util.go `UserInfo` */
function userOf({ jti, 'kubernetes.io': about, sub }: Claims): User {
  const { namespace, node, pod, serviceaccount } = about;
  const named = (what: string, { name, uid }: Named): Record<string, string[]> => ({
    [`authentication.kubernetes.io/${what}-name`]: [name],
    [`authentication.kubernetes.io/${what}-uid`]: [uid],
  });
  return {
    name: sub,
    uid: serviceaccount.uid,
    groups: serviceAccountGroups(namespace),
    extra: {
      [CREDENTIAL_ID]: [`JTI=${jti}`],
      ...(node && named('node', node)),
      ...(pod && named('pod', pod)),
    },
  };
}

export function serviceAccountGroups(namespace: string): string[] {
  return ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
}

export function nameOf({ metadata: { name = '', uid = '' } }: KubeObject): Named {
  return { name, uid };
}

function quoteAll(words: readonly string[]): string {
  return `[${words.map((word) => JSON.stringify(word)).join(' ')}]`;
}

/** Source: apiserver authentication/token/tokenfile */
function* readStaticTokens(text: string): Generator<[string, User]> {
  for (const line of text.split('\n')) {
    const fields = [...line.matchAll(/(?:^|,)\s*(?:"([^"]*)"|([^,]*))/g)];
    const [token = '', name = '', uid = '', groups = ''] = fields.map((one) => one[1] ?? one[2]!);
    if (token === '' || name === '') continue;
    yield [token, { name, uid, groups: groups.split(',').filter(Boolean) }];
  }
}
