// The signatures in the cluster-info ConfigMap. Source: k8s.io/cluster-bootstrap token/jws
import { encodeBase64 } from '../../api/index.ts';
import { sha256 } from '../../encoding/sha256.ts';

/** In the cluster-info ConfigMap, a bootstrap token's signature is at this prefix plus its ID. */
export const JWS_KEY_PREFIX = 'jws-kubeconfig-';

const BLOCK_BYTES = 64;

/** Returns a detached HS256 signature, `header..signature`. To verify one, compute it again. */
export function signDetached(content: string, tokenId: string, tokenSecret: string): string {
  const header = toUrl(encodeBase64(JSON.stringify({ alg: 'HS256', kid: tokenId })));
  const encoder = new TextEncoder();
  const message = encoder.encode(`${header}.${toUrl(encodeBase64(content))}`);
  const signature = hmac(encoder.encode(tokenSecret), message);
  return `${header}..${toUrl(btoa(String.fromCharCode(...signature)))}`;
}

function hmac(key: Uint8Array, message: Uint8Array): Uint8Array {
  const short = key.length > BLOCK_BYTES ? digest(key) : key;
  const pad = (mask: number): number[] =>
    Array.from({ length: BLOCK_BYTES }, (_, at) => (short[at] ?? 0) ^ mask);
  const inner = digest(Uint8Array.from([...pad(0x36), ...message]));
  return digest(Uint8Array.from([...pad(0x5c), ...inner]));
}

function digest(bytes: Uint8Array): Uint8Array {
  return Uint8Array.from(sha256(bytes), (byte) => byte.charCodeAt(0));
}

function toUrl(base64: string): string {
  return base64.replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}
