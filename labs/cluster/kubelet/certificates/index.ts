/*
 * TLS bootstrap and rotation of the kubelet's client certificate.
 *
 * A kubelet without a valid `--kubeconfig` uses the token in `--bootstrap-kubeconfig` to create a
 * CertificateSigningRequest (request.ts). It keeps the certificate and its key in `--cert-dir`
 * (store.ts), and writes a kubeconfig that refers to them. With `rotateCertificates`, this happens
 * in the background so that static pods can start, and is repeated before expiry (rotation.ts).
 *
 * Not simulated: `serverTLSBootstrap`.
 *
 * Source: pkg/kubelet/certificate/bootstrap/bootstrap.go, cmd/kubelet/app/server.go
 */
import { encodeBase64, encodeCertificate, encodeKey, type Certificate } from '../../api/index.ts';
import { restConfigOf } from '../../client/rest/kubeconfig.ts';
import type { RestConfig } from '../../client/rest/rest.ts';
import { EPOCH_SECONDS, formatRfc3339, SECOND, type Task } from '../../kernel/index.ts';
import { machineOf, parentPath } from '../../machine/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import { ApiAccess, currentPemPath, type CredentialContext } from '../api-access.ts';
import { requestCertificate } from './request.ts';
import { runCertificateRotation } from './rotation.ts';
import { readStoredCert, storeCert } from './store.ts';

export { runCertificateRotation };

/**
 * Obtains API credentials when the kubelet's kubeconfig doesn't already use a valid certificate
 * from `--cert-dir`.
 *
 * @param own the kubelet's kubeconfig, or the error from loading it
 */
export function* bootstrap(
  context: CredentialContext,
  own: RestConfig | string,
): Task<ApiAccess | string> {
  const { process, settings, userAgent } = context;
  if (settings.bootstrapKubeconfig === '' || isStillValid(context, own)) {
    if (typeof own === 'string') return `unable to load kubeconfig: ${own}`;
    return settings.rotatesCertificates ? yield* manage(context, own) : new ApiAccess(process, own);
  }
  const machine = machineOf(process);
  const config = restConfigOf(machine, settings.bootstrapKubeconfig, userAgent);
  if (typeof config === 'string') return `unable to load bootstrap kubeconfig: ${config}`;
  if (settings.rotatesCertificates) {
    yield* writeKubeconfig(context, config);
    return yield* manage(context, config);
  }
  const failure = yield* requestCertificate(context, config);
  if (failure) return failure.message.replace(/^.*?: /, '');
  yield* writeKubeconfig(context, config);
  const issued = restConfigOf(machine, context.kubeconfig, userAgent);
  return typeof issued === 'string'
    ? `invalid kubeconfig: ${issued}`
    : new ApiAccess(process, issued);
}

function isStillValid(context: CredentialContext, own: RestConfig | string): boolean {
  const { kubeconfig, log, process } = context;
  if (machineOf(process).files.read(kubeconfig) === undefined) return false;
  const problem =
    typeof own === 'string'
      ? `unable to read existing bootstrap client config from ${kubeconfig}: ${own}`
      : checkExpiry(own.certificate, kubeconfig, wallSeconds(process));
  if (problem === undefined) return true;
  log.error('bootstrap.go:266', 'Unhandled Error', problem, { logger: 'UnhandledError' });
  return false;
}

function checkExpiry(own: Certificate | undefined, path: string, now: number): string | undefined {
  if (!own) {
    const why = 'data does not contain any valid RSA or ECDSA certificates';
    const what = 'unable to load TLS certificates from existing bootstrap client config';
    return `${what} read from ${path}: ${why}`;
  }
  if (now <= own.notAfter) return undefined;
  const date = formatRfc3339((own.notAfter - EPOCH_SECONDS) * SECOND).replace(/[TZ]/g, ' ');
  const what = 'part of the existing bootstrap client certificate';
  return `${what} in ${path} is expired: ${date}+0000 UTC`;
}

/**
 * Starts certificate rotation. If `--cert-dir` has a valid certificate, the kubelet uses it.
 * Otherwise it requests one with the credentials in `config`. Until that is issued, it uses the
 * certificate in `config`, such as the one that `kubeadm init` embeds.
 */
function* manage(context: CredentialContext, config: RestConfig): Task<ApiAccess | string> {
  const { process, settings } = context;
  const { files } = machineOf(process);
  const stored = readStoredCert(files, settings.certDir);
  if (typeof stored === 'string')
    return `failed to initialize client certificate manager: ${stored}`;
  const isValid = stored !== undefined && wallSeconds(process) < stored.notAfter;
  const { token: _token, certificate: given, ...anonymous } = config;
  if (!isValid && given) {
    const pem = encodeCertificate(given) + encodeKey({ keyId: given.keyId });
    yield* storeCert(files, settings.certDir, pem, process.wallUs);
  }
  const certificate = isValid ? stored : given;
  const access = new ApiAccess(process, { ...anonymous, ...(certificate && { certificate }) });
  process.go(runCertificateRotation(context, access, isValid ? undefined : config));
  return access;
}

function* writeKubeconfig(context: CredentialContext, config: RestConfig): Task<void> {
  const { kubeconfig: path, process, settings } = context;
  const pem = currentPemPath(settings.certDir);
  const ca = encodeBase64(config.authorities.map(encodeCertificate).join(''));
  const trust = config.isInsecure
    ? 'insecure-skip-tls-verify: true'
    : `certificate-authority-data: ${ca}`;
  const text = `apiVersion: v1
clusters:
- cluster:
    ${trust}
    server: ${config.server}
  name: default-cluster
contexts:
- context:
    cluster: default-cluster
    namespace: default
    user: default-auth
  name: default-context
current-context: default-context
kind: Config
users:
- name: default-auth
  user:
    client-certificate: ${pem}
    client-key: ${pem}
`;
  const { files } = machineOf(process);
  files.makeDirectory(parentPath(path), true);
  if (!files.write(path, text, 0o600)) yield* files.sync(path);
}
