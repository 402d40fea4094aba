// A stand-in for AES and XSalsa20 that needs the right key but offers no real security.
import { decodeBase64, encodeBase64 } from '../../api/index.ts';
import { hash32, Random } from '../../kernel/index.ts';

const TAG_LENGTH = 8;

/** Encrypts text as a checksum plus base64, because the lab's etcd can store only text. */
export function seal(secret: string, text: string): string {
  const tag = tagOf(secret, text);
  return tag + btoa(scramble(secret, tag, atob(encodeBase64(text))));
}

/** Returns undefined if the key is wrong or the data is damaged. */
export function unseal(secret: string, sealed: string): string | undefined {
  const [tag, body] = [sealed.slice(0, TAG_LENGTH), sealed.slice(TAG_LENGTH)];
  if (decodeBase64(body) === undefined || !/^[\w+/]*={0,2}$/.test(body)) return undefined;
  const text = decodeBase64(btoa(scramble(secret, tag, atob(body.replace(/=+$/, '')))));
  return text !== undefined && tagOf(secret, text) === tag ? text : undefined;
}

function tagOf(secret: string, text: string): string {
  return hash32(secret + text, 1)
    .toString(16)
    .padStart(TAG_LENGTH, '0');
}

function scramble(secret: string, tag: string, bytes: string): string {
  const random = new Random(secret + tag);
  return bytes.replace(/./gs, (byte) =>
    String.fromCharCode(byte.charCodeAt(0) ^ random.int(0, 256)),
  );
}
