// A stand-in for AES-GCM with the same layout: a nonce, the ciphertext and an authentication tag.
import { sha256 } from '../../../cluster/encoding/sha256.ts';

const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Returns base64, ready for a Secret. `nonce` has 12 characters. */
export function encrypt(text: string, key: string, nonce: string): string {
  const plain = Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte));
  const body = nonce + applyKeystream(plain.join(''), key, nonce);
  return btoa(body + digest(key, body).slice(0, TAG_BYTES));
}

/** @returns undefined if the key is wrong or the data was modified */
export function decrypt(encoded: string, key: string): string | undefined {
  const sealed = atob(encoded);
  const body = sealed.slice(0, -TAG_BYTES);
  if (sealed !== body + digest(key, body).slice(0, TAG_BYTES)) return undefined;
  const plain = applyKeystream(body.slice(NONCE_BYTES), key, body.slice(0, NONCE_BYTES));
  return new TextDecoder().decode(Uint8Array.from(plain, (byte) => byte.charCodeAt(0)));
}

function applyKeystream(bytes: string, key: string, nonce: string): string {
  let stream = '';
  while (stream.length < bytes.length) stream += digest(key, `${nonce}/${stream.length}`);
  const mix = (byte: string, at: number): string =>
    String.fromCharCode(byte.charCodeAt(0) ^ stream.charCodeAt(at));
  return Array.from(bytes, mix).join('');
}

function digest(key: string, text: string): string {
  return sha256(new TextEncoder().encode(key.toLowerCase() + text));
}
