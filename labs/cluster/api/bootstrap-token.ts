// Bootstrap token Secrets. Source: k8s.io/cluster-bootstrap token/api/types.go, util/secrets
import { decodeBase64 } from './base64.ts';
import type { Secret } from './kinds/secret.ts';
import { parseTimestamp } from './timestamp.ts';

export const BOOTSTRAP_SECRET_TYPE = 'bootstrap.kubernetes.io/token';
/** A token's Secret is in kube-system, and its name is this prefix plus the token ID. */
export const BOOTSTRAP_SECRET_PREFIX = 'bootstrap-token-';
/** Captures the ID and the secret. */
export const BOOTSTRAP_TOKEN_PATTERN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;
export const BOOTSTRAP_GROUP_PATTERN = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;

export type BootstrapTokenField =
  | 'token-id'
  | 'token-secret'
  | 'expiration'
  | 'description'
  | 'auth-extra-groups'
  | 'usage-bootstrap-authentication'
  | 'usage-bootstrap-signing';

export function readTokenField({ data }: Secret, field: BootstrapTokenField): string {
  return decodeBase64(data?.[field] ?? '') ?? '';
}

/** Returns the expiry time in Unix seconds: Infinity if none is set, and 0 if it's malformed. */
export function tokenExpiresAt(secret: Secret): number {
  const text = readTokenField(secret, 'expiration');
  return text === '' ? Infinity : (parseTimestamp(text) ?? 0);
}

/** Returns `id.secret` if the Secret is a well-formed bootstrap token that allows this usage. */
export function readBootstrapToken(
  secret: Secret,
  usage: 'authentication' | 'signing',
): string | undefined {
  const id = readTokenField(secret, 'token-id');
  const password = readTokenField(secret, 'token-secret');
  const isUsable =
    secret.type === BOOTSTRAP_SECRET_TYPE &&
    secret.metadata.name === BOOTSTRAP_SECRET_PREFIX + id &&
    password !== '' &&
    readTokenField(secret, `usage-bootstrap-${usage}`) === 'true';
  return isUsable ? `${id}.${password}` : undefined;
}
