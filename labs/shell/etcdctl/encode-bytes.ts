/** Encodes keys and values for output. Responses can be huge, so this counts as CPU work. */
import { encodeBase64 } from '../../cluster/api/index.ts';
import { utf8 } from '../../cluster/encoding/utf8.ts';
import { charge, COST } from '../../cluster/kernel/index.ts';

const ESCAPES = Array.from(
  { length: 256 },
  (_, byte) => `\\x${byte.toString(16).padStart(2, '0')}`,
);

export function base64(text: string): string {
  const encoded = encodeBase64(text);
  charge((text.length + encoded.length) * COST.copy);
  return encoded;
}

export function hex(text: string): string {
  const bytes = utf8(text);
  charge(bytes.length * COST.scan * 2);
  return bytes.map((byte) => ESCAPES[byte]).join('');
}
