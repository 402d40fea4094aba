/**
 * `openssl`: the subcommands that a cluster administrator uses to create keys and certificate
 * requests, and to sign, inspect and verify certificates.
 *
 * The lab's certificates are plain values (api/certificate.ts), so there is no cryptography here:
 * a key is an ID, and a signature is the issuer's key ID.
 *
 * What it leaves out: key sizes and algorithms (every key shows as 2048-bit RSA), pass phrases,
 * configuration files, prompts, intermediate CAs, subject attributes other than O and CN, and the
 * library's error stack.
 *
 * Source: OpenSSL 3.0, as it answers on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { Invocation, type Subcommand } from './invocation.ts';
import { dgst, genrsa, rsa } from './keys.ts';
import { req } from './req.ts';
import { sClient } from './s-client.ts';
import { verify } from './verify.ts';
import { x509 } from './x509.ts';

const VERSION = 'OpenSSL 3.0.17 1 Jul 2025';

const version: Subcommand = {
  switches: '',
  values: '',
  run: (call) => call.write(`${VERSION} (Library: ${VERSION})\n`),
};

const subcommands: ReadonlyMap<string, Subcommand> = new Map(
  Object.entries({ dgst, genrsa, req, rsa, s_client: sClient, verify, version, x509 }),
);

const openssl: Program = function* (process, [, name = '', ...words]) {
  const command = subcommands.get(name);
  if (command === undefined) {
    const supported = `openssl: this lab supports only ${[...subcommands.keys()].join(', ')}`;
    yield* process.warn(`${supported}${name === '' ? '' : `, not ${name}`}\n`);
    return 1;
  }
  if (words.includes('-help') || words.includes('--help')) {
    yield* process.warn(formatHelp(name, command));
    return 0;
  }
  const call = new Invocation(process, name);
  const outcome = call.parse(words, command) ?? (yield* command.run(call));
  if (typeof outcome === 'number') return outcome;
  yield* process.warn(`${outcome}\n`);
  return 1;
};

function formatHelp(name: string, { switches, values, numbers = '' }: Subcommand): string {
  const list = (names: string, suffix: string): string[] =>
    names === '' ? [] : names.split(' ').map((option) => ` -${option}${suffix}\n`);
  const lines = [...list(switches, ''), ...list(values, ' val'), ...list(numbers, ' int')];
  return `Usage: ${name} [options]\n\nOptions in this lab:\n${lines.join('')}`;
}

export const opensslPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/openssl', openssl],
]);
