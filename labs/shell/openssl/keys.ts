import { decodeKey, encodeKey, encodePublicKey, type PrivateKey } from '../../cluster/api/index.ts';
import { encodePublicKeyDer, sha256Hex } from '../../cluster/encoding/public-key.ts';
import { COST, pace } from '../../cluster/kernel/index.ts';
import type { Invocation, Subcommand } from './invocation.ts';

const BITS_MIN = 512;

export function generateKey({ process }: Invocation): PrivateKey {
  return { keyId: process.random.hex(40) };
}

export const genrsa: Subcommand = {
  switches: 'traditional',
  values: 'out',
  hasOperands: true,
  *run(call) {
    const [bits = '2048'] = call.operands;
    if (!/^\d+$/.test(bits)) return `genrsa: Can't parse "${bits}" as a number`;
    if (Number(bits) < BITS_MIN) return 'Error setting RSA length';
    const pem = encodeKey(generateKey(call), call.has('traditional') ? 'pkcs1' : 'pkcs8');
    return yield* call.write(pem, { isSecret: true });
  },
};

export const rsa: Subcommand = {
  switches: 'pubin pubout noout check',
  values: 'in out outform',
  *run(call) {
    const name = call.value('in');
    const key = call.has('pubin')
      ? yield* call.load(name, 'public key', decodePublicKey)
      : yield* call.loadPrivateKey(name);
    if (typeof key === 'string') return key;
    if (call.has('check')) yield* call.process.print('RSA key ok\n');
    if (call.has('noout')) return 0;
    const isPublic = call.has('pubin') || call.has('pubout');
    const pem = isPublic ? encodePublicKey(key) : encodeKey(key, 'pkcs8');
    const isDer = call.value('outform')?.toLowerCase() === 'der';
    yield* call.process.warn('writing RSA key\n');
    return yield* call.write(isDer ? encodePublicKeyDer(key) : pem, { isSecret: !isPublic });
  },
};

function decodePublicKey(pem: string): PrivateKey | undefined {
  return pem.includes('PUBLIC KEY') ? decodeKey(pem) : undefined;
}

export const dgst: Subcommand = {
  switches: 'sha256 hex r',
  values: 'out',
  hasOperands: true,
  *run(call) {
    let lines = '';
    let status = 0;
    for (const name of call.operands.length > 0 ? call.operands : [undefined]) {
      const read = yield* call.read(name);
      if ('error' in read) {
        yield* call.process.warn(`${name}: ${read.error}\n`);
        status = 1;
        continue;
      }
      yield* pace(read.text.length * COST.scan * 4);
      const digest = sha256Hex(new TextEncoder().encode(read.text));
      const shown = name ?? 'stdin';
      lines += call.has('r') ? `${digest} *${shown}\n` : `SHA2-256(${shown})= ${digest}\n`;
    }
    return (yield* call.write(lines)) || status;
  },
};
