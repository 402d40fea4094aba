// Source: client-go util/certificate/certificate_manager.go; pkg/kubelet/certificate/transport.go
import type { Certificate } from '../../api/index.ts';
import type { RestConfig } from '../../client/rest/rest.ts';
import { after, SECOND, select, sleep, type Task } from '../../kernel/index.ts';
import { machineOf } from '../../machine/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import { rotationDeadline, type ApiAccess, type CredentialContext } from '../api-access.ts';
import { requestCertificate } from './request.ts';
import { readStoredCert } from './store.ts';

const BACKOFF_MIN_US = 2 * SECOND;
const BACKOFF_MAX_US = 32 * SECOND;
const CHECK_US = 10 * SECOND;
/** After this long without a valid certificate, the kubelet exits if the API server responds. */
const EXIT_AFTER_US = 300 * SECOND;

/**
 * Renews the client certificate whenever it is due.
 *
 * @param first if given, the credentials with which to request an initial certificate
 */
export function* runCertificateRotation(
  context: CredentialContext,
  access: ApiAccess,
  first?: RestConfig,
): Task<never> {
  const { process } = context;
  if (first) yield* rotate(context, access, first);
  for (;;) {
    // When the lab skips its calendar ahead, it may write a renewed certificate to disk itself.
    adoptStored(context, access);
    const { config } = access.client;
    const left = config.certificate
      ? rotationDeadline(config.certificate) - wallSeconds(process)
      : 0;
    if (left > 0) {
      yield* select({ due: after(left * SECOND), jumped: process.kernel.calendar.jumped });
      continue;
    }
    yield* rotate(context, access, config);
    // Pause between renewals. If the CA is about to expire, even a new certificate is already due.
    yield* sleep(CHECK_US);
  }
}

/** Retries until there is a new certificate. */
function* rotate(context: CredentialContext, access: ApiAccess, config: RestConfig): Task<void> {
  const { log, process } = context;
  const health = { isServerResponsive: false };
  const watchdog = process.go(exitWithoutCertificate(context, access, health));
  for (let waitUs = BACKOFF_MIN_US; ; waitUs = Math.min(waitUs * 2, BACKOFF_MAX_US)) {
    const failure = yield* requestCertificate(context, config);
    if (!failure) break;
    health.isServerResponsive = failure.isServerResponsive;
    const [what = '', ...why] = failure.message.split(': ');
    log.error('certificate_manager.go:596', what, why.join(': '), {
      logger: 'kubernetes.io/kube-apiserver-client-kubelet.UnhandledError',
    });
    yield* sleep(waitUs);
  }
  watchdog.cancel();
  adoptStored(context, access);
}

function adoptStored({ log, process, settings }: CredentialContext, access: ApiAccess): void {
  const stored = readStoredCert(machineOf(process).files, settings.certDir);
  if (typeof stored !== 'object' || stored.serial === certificateOf(access)?.serial) return;
  const what = 'shutting down client connections to start using new credentials';
  log.info('transport.go:147', `Certificate rotation detected, ${what}`);
  access.useCertificate(stored);
}

function certificateOf({ client }: ApiAccess): Certificate | undefined {
  return client.config.certificate;
}

/** Exits so that systemd restarts the kubelet, which then tries its bootstrap kubeconfig. */
function* exitWithoutCertificate(
  { log, process }: CredentialContext,
  access: ApiAccess,
  health: { readonly isServerResponsive: boolean },
): Task<void> {
  let validAtUs = process.nowUs;
  for (;;) {
    yield* sleep(CHECK_US);
    const own = certificateOf(access);
    if (own && wallSeconds(process) <= own.notAfter) validAtUs = process.nowUs;
    if (process.nowUs - validAtUs <= EXIT_AFTER_US) continue;
    const what = 'No valid client certificate is found';
    if (health.isServerResponsive) {
      log.error('transport.go:120', `${what} and the server is responsive. Exiting.`, undefined);
      yield* log.flush();
      process.end({ code: 1 });
      return;
    }
    const advice = 'A restart may be necessary to retrieve new initial credentials.';
    log.error('transport.go:123', `${what} but the server is not responsive. ${advice}`, undefined);
  }
}
