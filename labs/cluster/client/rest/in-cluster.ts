import { decodeCertificates } from '../../api/index.ts';
import type { Process } from '../../kernel/index.ts';
import { readerOf } from '../../machine/index.ts';
import type { RestConfig } from './rest.ts';

/** Where each pod finds what it needs to talk to the API. */
export const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';

/**
 * How a program in a pod reaches the API server: by the Service `kubernetes`, whose address stands
 * in its environment, and with the token of its pod's ServiceAccount.
 *
 * Errors:  client-go's sentence
 * Source:  client-go rest/config.go `InClusterConfig`
 * Differs: the token is read for each request, where client-go caches it for a minute
 */
export function inClusterConfig(process: Process, userAgent: string): RestConfig | string {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
  if (!host || !port) {
    return (
      'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and ' +
      'KUBERNETES_SERVICE_PORT must be defined'
    );
  }
  const { files } = readerOf(process);
  const token = files.read(`${ACCOUNT_FOLDER}/token`);
  if (token === undefined) {
    return `open ${ACCOUNT_FOLDER}/token: no such file or directory`;
  }
  return {
    server: `https://${host}:${port}`,
    userAgent,
    authorities: decodeCertificates(files.read(`${ACCOUNT_FOLDER}/ca.crt`) ?? ''),
    isInsecure: false,
    token: token.trim(),
    readToken: () => files.read(`${ACCOUNT_FOLDER}/token`),
  };
}
