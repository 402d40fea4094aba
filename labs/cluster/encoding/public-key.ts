import type { PrivateKey } from '../api/index.ts';
import { sha256 } from './sha256.ts';

/** The lab's stand-in for a DER-encoded public key: the JSON that its PEM block decodes to. */
export function encodePublicKeyDer({ keyId }: PrivateKey): string {
  return JSON.stringify({ keyId });
}

/**
 * The `--discovery-token-ca-cert-hash` value for a CA certificate: `sha256:` and 64 hex digits.
 *
 * Source: kubeadm util/pubkeypin `Hash`
 */
export function hashPublicKey(owner: PrivateKey): string {
  return `sha256:${sha256Hex(new TextEncoder().encode(encodePublicKeyDer(owner)))}`;
}

export function sha256Hex(bytes: Uint8Array): string {
  return [...sha256(bytes)]
    .map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'))
    .join('');
}
