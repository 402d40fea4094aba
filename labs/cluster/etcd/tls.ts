import { TLS_REQUIRED_ALERT, type Handshake } from '../net/http/http.ts';
import { readCredentials, type Credentials, type TlsFiles } from '../net/tls/files.ts';
import { acceptTls } from '../net/tls/tls.ts';
import type { Process } from '../kernel/index.ts';
import { fileReaderOf, resolvePath } from '../machine/index.ts';
import type { EtcdLog } from './log.ts';

/** The TLS flags for either the client port or the peer port. */
export interface TlsFlags extends TlsFiles {
  /** `--client-cert-auth`. Setting `caFile` also makes client certificates mandatory. */
  readonly isClientChecked: boolean;
}

/** Rereads the files for each connection, so a renewed certificate needs no restart. */
export function readTls(process: Process, files: TlsFiles): Credentials | string {
  const { cwd } = process;
  return readCredentials((path) => fileReaderOf(process).files.read(resolvePath(cwd, path)), files);
}

/**
 * Creates the server-side TLS handshake for an `https` listener. The log lines match recordings of
 * real etcd.
 *
 * @see etcd client/pkg/transport/listener.go `ServerConfig`, listener_tls.go
 */
export function makeTlsHandshake(
  process: Process,
  tls: TlsFlags,
  endpoint: 'client' | 'peer',
  log: EtcdLog,
): Handshake {
  return function* (connection) {
    const own = readTls(process, tls);
    if (typeof own === 'string' || !own.certificate) return undefined;
    const isChecked = tls.isClientChecked || tls.caFile !== '';
    const clients = isChecked ? own.authorities : undefined;
    const result = yield* acceptTls(connection, own.certificate, clients);
    if (!('refused' in result)) return result;
    if (result.instead) connection.send(TLS_REQUIRED_ALERT);
    log.warn('embed/config_logging.go:177', `rejected connection on ${endpoint} endpoint`, {
      'remote-addr': connection.ends.remote,
      'server-name': '',
      error: result.refused,
    });
    return undefined;
  };
}

/** @see etcd client/pkg/transport/listener.go `TLSInfo.String` */
export function formatTls({ certFile, keyFile, caFile, isClientChecked }: TlsFlags): string {
  return (
    `cert = ${certFile}, key = ${keyFile}, client-cert=, client-key=, ` +
    `trusted-ca = ${caFile}, client-cert-auth = ${isClientChecked}, crl-file = `
  );
}

export function hasTls({ certFile, keyFile }: TlsFiles): boolean {
  return certFile !== '' || keyFile !== '';
}

export function isHttpsUrl(url: string): boolean {
  return url.startsWith('https://');
}
