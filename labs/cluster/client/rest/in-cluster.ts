import { decodeCertificates } from '../../api/index.ts';
import type { Process } from '../../kernel/index.ts';
import { fileReaderOf } from '../../machine/index.ts';
import type { RestConfig } from './rest.ts';

/** Where the service account token and CA certificate are mounted in a pod. */
export const SERVICE_ACCOUNT_DIR = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * Builds the client config for a program in a pod, from the `kubernetes` Service's environment
 * variables and the ServiceAccount token. The token is reread for every request, whereas client-go
 * caches it for a minute.
 *
 * Source: client-go rest/config.go `InClusterConfig`
 *
 * @returns The config, or client-go's error message.
 */
export function inClusterConfig(process: Process, userAgent: string): RestConfig | string {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
  if (!host || !port) {
    return (
      'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and ' +
      'KUBERNETES_SERVICE_PORT must be defined'
    );
  }
  const { files } = fileReaderOf(process);
  const token = files.read(`${SERVICE_ACCOUNT_DIR}/token`);
  if (token === undefined) {
    return `open ${SERVICE_ACCOUNT_DIR}/token: no such file or directory`;
  }
  return {
    server: `https://${host}:${port}`,
    userAgent,
    authorities: decodeCertificates(files.read(`${SERVICE_ACCOUNT_DIR}/ca.crt`) ?? ''),
    isInsecure: false,
    token: token.trim(),
    readToken: () => files.read(`${SERVICE_ACCOUNT_DIR}/token`),
  };
}
