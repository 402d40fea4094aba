import { decodeKey, decodeKeys, type Certificate } from '../../api/index.ts';
import type { Process } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import { fileReaderOf, type FileReader } from '../../machine/index.ts';
import { readCaBundle } from '../../net/tls/ca-bundle.ts';
import { readCredentials } from '../../net/tls/files.ts';
import { selfSigned } from '../../net/tls/self-signed.ts';
import type { TokenSettings } from '../authentication/tokens.ts';
import type { ApiServerConfig, OtherFileFlag } from '../flags.ts';
import type { ServerFiles } from '../server.ts';
import type { KubeletAccess } from '../tunnel/index.ts';
import { loadReloading } from './reload.ts';

export interface LoadedFiles extends ServerFiles {
  readonly serving: () => Certificate;
}

/** The real server's error prefix for a missing file, by flag. */
const missingFileContexts: Readonly<Partial<Record<OtherFileFlag, (path: string) => string>>> = {
  'audit-policy-file': (path) => `loading audit policy file: failed to read file path "${path}": `,
};

/** Loads every file that the flags name, except etcd's, or returns the first error. */
export function loadFiles(
  process: Process,
  config: ApiServerConfig,
  log: Klog,
): LoadedFiles | string {
  const reader = fileReaderOf(process);
  const report = (caller: string) => (error: string) =>
    log.error(caller, 'Unhandled Error', `key failed with : ${error}`, {
      logger: 'UnhandledError',
    });
  const loadCa = (purpose: string, path: string): (() => Certificate[]) | string =>
    loadReloading(
      process,
      () => (path === '' ? [] : readCaBundle(reader, purpose, path)),
      report('dynamic_cafile_content.go:236'),
    );
  const tokens = readTokenSettings(reader, config);
  if (typeof tokens === 'string') return tokens;
  const serving = loadReloading(
    process,
    () => readServingCertificate(process, config),
    report('dynamic_serving_content.go:221'),
  );
  if (typeof serving === 'string') return serving;
  const clientCas = loadCa('client-ca-bundle', config.clientCaFile);
  if (typeof clientCas === 'string') return clientCas;
  const proxyCas = loadCa('request-header', config.requestHeaderCaFile);
  if (typeof proxyCas === 'string') return proxyCas;
  const missing = findMissingFile(reader, config);
  if (missing !== undefined) return missing;
  const kubelets = readKubeletAccess(reader, config);
  if (typeof kubelets === 'string') return `problem initializing API group "": ${kubelets}`;
  return { serving, trust: { clientCas, proxyCas }, tokens, kubelets };
}

function readServingCertificate(process: Process, config: ApiServerConfig): Certificate | string {
  const { tlsCertFile: certFile, tlsKeyFile: keyFile } = config;
  if (certFile === '' && keyFile === '') return selfSigned(process, config.advertiseAddress);
  const { files } = fileReaderOf(process);
  const absent = [certFile, keyFile].find((path) => files.read(path) === undefined);
  if (absent !== undefined) return noFile(absent);
  if (files.read(certFile) === '' || files.read(keyFile) === '') {
    return `missing content for serving cert "serving-cert::${certFile}::${keyFile}"`;
  }
  const pair = readCredentials((path) => files.read(path), { certFile, keyFile, caFile: '' });
  return typeof pair === 'string' ? pair : pair.certificate!;
}

/** Without `--service-account-key-file`, tokens are verified with the serving key. */
function readTokenSettings({ files }: FileReader, config: ApiServerConfig): TokenSettings | string {
  const { serviceAccountSigningKeyFile: signingPath, serviceAccountKeyFiles: paths } = config;
  const signing = files.read(signingPath);
  const signingKey = signing?.includes('PRIVATE KEY') ? decodeKey(signing)?.keyId : undefined;
  if (signingKey === undefined) {
    const invalid = 'data does not contain a valid RSA or ECDSA private key';
    const why =
      signing === undefined
        ? noFile(signingPath)
        : `error reading private key file ${signingPath}: ${invalid}`;
    return `failed to parse service-account-issuer-key-file: ${why}`;
  }
  for (const path of paths) {
    const text = files.read(path);
    if (text !== undefined && decodeKey(text)) continue;
    const invalid = 'data does not contain any valid RSA or ECDSA public keys';
    const why =
      text === undefined ? noFile(path) : `error reading public key file ${path}: ${invalid}`;
    return `failed to parse key file "${path}": ${why}`;
  }
  const staticTokens = config.tokenAuthFile === '' ? '' : files.read(config.tokenAuthFile);
  if (staticTokens === undefined) return noFile(config.tokenAuthFile);
  const verifyingKeys = (paths.length > 0 ? paths : [config.tlsKeyFile]).flatMap((path) =>
    decodeKeys(files.read(path) ?? '').map(({ keyId }) => keyId),
  );
  const { allowsBootstrapTokens, apiAudiences, serviceAccountIssuers: issuers } = config;
  const audiences = apiAudiences.length > 0 ? apiAudiences : issuers;
  return { issuers, audiences, signingKey, verifyingKeys, staticTokens, allowsBootstrapTokens };
}

function readKubeletAccess({ files }: FileReader, config: ApiServerConfig): KubeletAccess | string {
  const { kubeletTls, kubeletAddressTypes: addressTypes } = config;
  // client-go presents a client certificate only if both the certificate and its key are set.
  const isPair = kubeletTls.certFile !== '' && kubeletTls.keyFile !== '';
  const paths = isPair ? kubeletTls : { ...kubeletTls, certFile: '', keyFile: '' };
  const read = readCredentials((path) => files.read(path), paths);
  if (typeof read === 'string') return read;
  const authorities = kubeletTls.caFile === '' ? undefined : read.authorities;
  return { certificate: read.certificate, authorities, addressTypes };
}

/** The lab ignores the contents of these files, but still refuses to start if one is missing. */
function findMissingFile(
  { files }: FileReader,
  { otherFiles }: ApiServerConfig,
): string | undefined {
  for (const [flag, path] of Object.entries(otherFiles)) {
    if (path === '' || files.read(path) !== undefined) continue;
    return (missingFileContexts[flag as OtherFileFlag]?.(path) ?? '') + noFile(path);
  }
  return undefined;
}

function noFile(path: string): string {
  return `open ${path}: no such file or directory`;
}
