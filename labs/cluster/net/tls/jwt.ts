import { decodeBase64, decodeJson, encodeBase64 } from '../../api/index.ts';
import { hash32 } from '../../kernel/index.ts';

export const LEGACY_ISSUER = 'kubernetes/serviceaccount';

/** The claims of a token that is stored in a Secret. Source: pkg/serviceaccount/legacy.go */
export interface LegacyClaims {
  readonly iss: string;
  readonly 'kubernetes.io/serviceaccount/namespace': string;
  readonly 'kubernetes.io/serviceaccount/secret.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string;
  readonly sub: string;
}

/** Returns a JSON Web Token. The signature is only a simple hash of the content and the key ID. */
export function signJwt(claims: object, keyId: string): string {
  const head = { alg: 'RS256', kid: kidOf(keyId) };
  const text = [head, claims].map((part) => toUrl(JSON.stringify(part))).join('.');
  return `${text}.${toUrl(signatureOf(text, keyId))}`;
}

/** Returns a token's claims without verifying them, or undefined if it isn't a JWT. */
export function decodeJwt(token: string): unknown {
  const parts = token.split('.');
  return parts.length === 3 ? decodePart(parts[1]!) : undefined;
}

/**
 * Returns an error message unless one of the keys signed the token.
 *
 * Source: pkg/serviceaccount/jwt.go
 */
export function checkSignature(token: string, keyIds: readonly string[]): string | undefined {
  const [head = '', body = '', signature] = token.split('.');
  const { kid } = (decodePart(head) ?? {}) as { readonly kid?: string };
  const keys = keyIds.filter((key) => !kid || kidOf(key) === kid);
  if (keys.length === 0) return 'invalid signature, no keys found';
  const isValid = keys.some((key) => signature === toUrl(signatureOf(`${head}.${body}`, key)));
  return isValid ? undefined : 'go-jose/go-jose: error in cryptographic primitive';
}

function kidOf(keyId: string): string {
  return toUrl(signatureOf(keyId, '').slice(0, 32));
}

function decodePart(part: string): unknown {
  return decodeJson(decodeBase64(part.replaceAll('-', '+').replaceAll('_', '/')) ?? '');
}

/** One character per byte of a 2,048-bit signature. */
const SIGNATURE_LENGTH = 256;

function signatureOf(text: string, key: string): string {
  const digest = `${hash32(text, 0)} ${hash32(text, 1)} ${key}`;
  let signature = '';
  for (let round = 1; signature.length < SIGNATURE_LENGTH; round++) {
    signature += hash32(digest, round).toString(16).padStart(8, '0');
  }
  return signature;
}

/** Encodes as base64url, without padding. */
function toUrl(text: string): string {
  return encodeBase64(text).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}
