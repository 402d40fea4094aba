// Source: plugin/pkg/auth/authenticator/token/bootstrap/bootstrap.go
import {
  BOOTSTRAP_GROUP_PATTERN,
  BOOTSTRAP_SECRET_PREFIX,
  BOOTSTRAP_TOKEN_PATTERN,
  readBootstrapToken,
  readTokenField,
  secretKind,
  tokenExpiresAt,
} from '../../api/index.ts';
import type { CacheOf } from '../authorization/index.ts';
import type { User } from '../pipeline/request.ts';
import { storageKey } from '../storage/storage.ts';

/** Returns the user of a token that matches an unexpired Secret in kube-system. */
export function authenticateBootstrapToken(
  token: string,
  cacheOf: CacheOf,
  nowSeconds: number,
): User | undefined {
  const id = BOOTSTRAP_TOKEN_PATTERN.exec(token)?.[1];
  if (id === undefined) return undefined;
  const key = storageKey(secretKind, 'kube-system', BOOTSTRAP_SECRET_PREFIX + id);
  const secret = cacheOf(secretKind).get(key)?.object;
  if (!secret || secret.metadata.deletionTimestamp) return undefined;
  if (readBootstrapToken(secret, 'authentication') !== token) return undefined;
  if (nowSeconds > tokenExpiresAt(secret)) return undefined;
  const extra = readTokenField(secret, 'auth-extra-groups').split(',').filter(Boolean);
  if (!extra.every((group) => BOOTSTRAP_GROUP_PATTERN.test(group))) return undefined;
  const groups = [...new Set(['system:bootstrappers', ...extra])].sort();
  return { name: `system:bootstrap:${id}`, groups };
}
