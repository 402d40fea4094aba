import { RestClient, RestError } from '../../../cluster/client/rest/rest.ts';
import { SECOND, sleep, type Task } from '../../../cluster/kernel/index.ts';
import { getHttp } from '../../../cluster/net/http/get.ts';
import { readCredentials, type Credentials } from '../../../cluster/net/tls/files.ts';
import type { Context } from '../cli/command.ts';
import { USER_AGENT } from '../cluster/client.ts';
import type { ExternalEtcd } from '../config/types.ts';
import { describeFileError } from '../files.ts';
import type { Finding } from './checks.ts';

/** Source: preflight/checks.go `externalEtcdRequestTimeout`, `…Retries`, `…Interval` */
const REQUEST_TIMEOUT_US = 10 * SECOND;
const ATTEMPTS = 3;
const INTERVAL_US = 5 * SECOND;

export function checkEtcdFiles({ machine }: Context, etcd: ExternalEtcd): Finding[] {
  return [etcd.caFile, etcd.certFile, etcd.keyFile]
    .filter((path) => path !== undefined && !machine.files.isFile(path))
    .map((path) => ({ check: 'ExternalEtcdClientCertificates', text: `${path} doesn't exist` }));
}

/**
 * Checks that every endpoint responds. The version needs no check, because the lab has only one
 * etcd version and kubeadm supports it.
 */
export function* checkEtcdVersion(context: Context, etcd: ExternalEtcd): Task<Finding[]> {
  const credentials = loadCredentials(context, etcd);
  const error =
    typeof credentials === 'string'
      ? credentials
      : yield* findUnreachable(context, etcd.endpoints, credentials);
  return error === undefined ? [] : [{ check: 'ExternalEtcdVersion', text: error }];
}

function loadCredentials({ machine }: Context, etcd: ExternalEtcd): Credentials | string {
  const { caFile = '', certFile = '', keyFile = '' } = etcd;
  const missing = caFile && machine.files.check(caFile, 'file');
  if (missing) {
    const why = describeFileError('open', caFile, missing);
    return `couldn't load external etcd's server certificate ${caFile}: ${why}`;
  }
  const read = readCredentials((path) => machine.files.read(path), { caFile, certFile, keyFile });
  if (typeof read !== 'string') return read;
  return `couldn't load external etcd's certificate and key pair ${certFile}, ${keyFile}: ${read}`;
}

function* findUnreachable(
  context: Context,
  endpoints: readonly string[],
  credentials: Credentials,
): Task<string | undefined> {
  for (const server of endpoints) {
    let error = yield* askVersion(context, server, credentials);
    for (let attempt = 1; error !== undefined && attempt < ATTEMPTS; attempt++) {
      yield* sleep(INTERVAL_US);
      error = yield* askVersion(context, server, credentials);
    }
    if (error !== undefined) return error;
  }
  return undefined;
}

function* askVersion(
  { process }: Context,
  server: string,
  { authorities, certificate }: Credentials,
): Task<string | undefined> {
  if (server.startsWith('http://')) {
    const response = yield* getHttp(process, `${server}/version`, REQUEST_TIMEOUT_US);
    return typeof response === 'string' ? `Get "${server}/version": ${response}` : undefined;
  }
  const config = { server, userAgent: USER_AGENT, authorities, isInsecure: false };
  const client = new RestClient(process, { ...config, ...(certificate && { certificate }) });
  const response = yield* client.request('GET', '/version', { timeoutUs: REQUEST_TIMEOUT_US });
  client.close();
  return response instanceof RestError ? response.message : undefined;
}
