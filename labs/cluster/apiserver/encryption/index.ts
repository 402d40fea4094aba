/*
 * Encryption at rest, loaded only if `--encryption-provider-config` is set.
 *
 * The file lists providers for each resource. A value is written with the first key of the first
 * provider, behind a prefix that names both: `k8s:enc:aescbc:v1:key1:`. On reading, the prefix
 * selects the key, so older keys keep working for as long as they are listed.
 *
 * Not simulated: real ciphers (see cipher.ts), and the `kms` provider.
 *
 * Source: apiserver storage/value/transformer.go, server/options/encryptionconfig
 */
import { kinds, usageMarkerKind, type Kind } from '../../api/index.ts';
import { MINUTE, type Process } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import { fileReaderOf } from '../../machine/index.ts';
import type { ApiServerConfig } from '../flags.ts';
import { loadReloading } from '../startup/reload.ts';
import { storageKey } from '../storage/storage.ts';
import { ENCRYPTED_PREFIX, identity, type Transformer } from '../storage/transformer.ts';
import { seal, unseal } from './cipher.ts';
import { parseConfiguration, type Cipher, type Provider } from './configuration.ts';

/** What each real cipher reports when a key has the right name but the wrong value. */
const wrongKeyErrors: Readonly<Record<Cipher, string>> = {
  aescbc: 'invalid padding on input',
  aesgcm: 'cipher: message authentication failed',
  secretbox: 'output array was not large enough for encryption',
};

/** Returns an error message if the configuration prevents the API server from starting. */
export function loadEncryption(
  process: Process,
  { encryptionFile: path, reloadsEncryption }: ApiServerConfig,
  log: Klog,
): Transformer | string {
  const read = (): ReturnType<typeof parseConfiguration> => {
    const rules = parseConfiguration(path, fileReaderOf(process).files.read(path));
    return typeof rules === 'string' ? `error while parsing file: ${rules}` : rules;
  };
  const report = (error: string): void => {
    const what = `error processing encryption config file ${path}: ${error}`;
    log.error('controller.go:175', 'Unhandled Error', what, { logger: 'UnhandledError' });
  };
  const rules = loadReloading(process, read, report, reloadsEncryption ? MINUTE : Infinity);
  if (typeof rules === 'string') return rules;
  log.plain('W', 'lab', 'This lab does not model real ciphers: values in etcd are only scrambled');
  const providersOf = (key: string): readonly Provider[] | undefined => {
    const kind = kinds.find((one) => key.startsWith(storageKey(one, '', ''))) ?? customAt(key);
    return kind && rules().find(({ resources }) => covers(resources, kind))?.providers;
  };
  return {
    toStorage: (key, text) => encrypt(providersOf(key)?.[0], text),
    fromStorage(key, value) {
      const providers = providersOf(key);
      return providers ? decrypt(providers, value) : identity.fromStorage(key, value);
    },
  };
}

/** Custom resources are stored under their group, which always contains a dot. */
function customAt(key: string): Pick<Kind, 'group' | 'plural'> | undefined {
  const [group = '', plural = ''] = key.split('/').slice(2);
  return group.includes('.') && group !== usageMarkerKind.group ? { group, plural } : undefined;
}

function covers(
  resources: readonly string[],
  { group, plural }: Pick<Kind, 'group' | 'plural'>,
): boolean {
  const names = [`${plural}.${group}`, `*.${group}`, '*.*'];
  return resources.some((name) => names.includes(name.includes('.') ? name : `${name}.`));
}

function encrypt(provider: Provider | undefined, text: string): string {
  const key = provider?.keys[0];
  return key ? `${prefixOf(provider.type)}${key.name}:${seal(key.secret, text)}` : text;
}

function decrypt(
  providers: readonly Provider[],
  value: string,
): ReturnType<Transformer['fromStorage']> {
  let error: string | undefined;
  for (const [at, { type, keys }] of providers.entries()) {
    if (type === 'identity') {
      if (!value.startsWith(ENCRYPTED_PREFIX)) return { text: value, isStale: at > 0 };
      continue;
    }
    if (!value.startsWith(prefixOf(type))) continue;
    const rest = value.slice(prefixOf(type).length);
    for (const key of keys.filter(({ name }) => rest.startsWith(`${name}:`))) {
      const text = unseal(key.secret, rest.slice(key.name.length + 1));
      if (text !== undefined) return { text, isStale: at > 0 || key !== keys[0] };
      error = wrongKeyErrors[type];
    }
    const family = type === 'secretbox' ? 'Secretbox' : 'AES';
    error ??= `no matching key was found for the provided ${family} transformer`;
  }
  return { error: error ?? 'no matching prefix found' };
}

function prefixOf(type: Provider['type']): string {
  return `${ENCRYPTED_PREFIX}${type}:v1:`;
}
