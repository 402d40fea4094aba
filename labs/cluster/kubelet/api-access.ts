// The kubelet's credentials. `certificates/` is loaded only when there is something to renew.
import { decodeCertificates, type Certificate } from '../api/index.ts';
import { restConfigOf } from '../client/rest/kubeconfig.ts';
import { RestClient, type RestConfig } from '../client/rest/rest.ts';
import {
  after,
  loadModule,
  SECOND,
  select,
  type OnDemandModules,
  type Process,
  type Task,
} from '../kernel/index.ts';
import type { Klog } from '../logging/klog.ts';
import { machineOf } from '../machine/index.ts';
import { wallSeconds } from '../net/tls/tls.ts';
import type { Settings } from './settings.ts';

/** The kubelet's two connections to the API server, which share one certificate. */
export class ApiAccess {
  readonly client: RestClient;
  /**
   * A separate client for node status and leases, so that they don't queue behind other requests.
   */
  readonly heartbeats: RestClient;
  readonly #config: { -readonly [Key in keyof RestConfig]: RestConfig[Key] };

  constructor(process: Process, config: RestConfig) {
    this.#config = { ...config };
    this.client = new RestClient(process, this.#config);
    this.heartbeats = new RestClient(process, this.#config);
  }

  /**
   * Switches to a new client certificate. This closes the open connections, because a certificate
   * is presented only during the TLS handshake.
   */
  useCertificate(certificate: Certificate): void {
    this.#config.certificate = certificate;
    this.client.close();
    this.heartbeats.close();
  }
}

/**
 * Runs after repeated heartbeat failures. A real kubelet closes only idle connections here, so it
 * stays with an API server that is up but can't serve, even one that the load balancer has marked
 * down. It leaves a silent connection to the HTTP/2 health check, which takes up to 25 s longer.
 *
 * Source: cmd/kubelet/app/server.go `buildKubeletClientConfig`
 */
export function* handleHeartbeatFailure({ kernel }: Process, client: RestClient): Task<void> {
  if (kernel.settings.kubeletKeepsConnection) yield* client.closeIfSilent();
  else client.close();
}

export interface CredentialContext {
  readonly process: Process;
  readonly settings: Settings;
  readonly log: Klog;
  readonly kubeconfig: string;
  readonly userAgent: string;
}

export function currentPemPath(certDir: string): string {
  return `${certDir}/kubelet-client-current.pem`;
}

/** When to renew, in seconds since 1970: after 70 to 90 % of the certificate's lifetime. */
export function rotationDeadline({ keyId, notBefore, notAfter }: Certificate): number {
  const percent = 70 + ((Number.parseInt(keyId.slice(0, 4), 16) || 0) % 21);
  return notBefore + Math.floor(((notAfter - notBefore) * percent) / 100);
}

/**
 * Creates the kubelet's API clients, or returns an error message if the kubelet can't start.
 *
 * Source: cmd/kubelet/app/server.go `buildKubeletClientConfig`
 */
export function* openApiAccess(context: CredentialContext): Task<ApiAccess | string> {
  const { process, settings, log, kubeconfig, userAgent } = context;
  const machine = machineOf(process);
  const config = restConfigOf(machine, kubeconfig, userAgent);
  if (typeof config !== 'string' && config.warning) log.plain('W', 'lab', config.warning);
  if (!settings.rotatesCertificates && settings.bootstrapKubeconfig === '') {
    return typeof config === 'string'
      ? `invalid kubeconfig: ${config}`
      : new ApiAccess(process, config);
  }
  if (settings.rotatesCertificates) {
    log.info('server.go:962', 'Client rotation is on, will bootstrap in background');
  }
  const [stored] = decodeCertificates(machine.files.read(currentPemPath(settings.certDir)) ?? '');
  const isCurrent =
    typeof config !== 'string' &&
    stored !== undefined &&
    stored.serial === config.certificate?.serial &&
    wallSeconds(process) < stored.notAfter;
  if (!isCurrent) return yield* (yield* loadCertificates()).bootstrap(context, config);
  const access = new ApiAccess(process, config);
  if (settings.rotatesCertificates) process.go(rotateLater(context, access, stored));
  return access;
}

function* rotateLater(context: CredentialContext, access: ApiAccess, own: Certificate): Task<void> {
  const { process } = context;
  const leftUs = Math.max(0, rotationDeadline(own) - wallSeconds(process)) * SECOND;
  yield* select({ due: after(leftUs), jumped: process.kernel.calendar.jumped });
  yield* (yield* loadCertificates()).runCertificateRotation(context, access);
}

function loadCertificates(): Task<OnDemandModules['kubelet-certificates']> {
  return loadModule('kubelet-certificates');
}
