import { EtcdClient } from '../../client/etcd/index.ts';
import { readCredentials } from '../../net/tls/files.ts';
import { SECOND, type Process } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import { fileReaderOf } from '../../machine/index.ts';
import type { ApiServerConfig } from '../flags.ts';

const KEEPALIVE = { timeUs: 30 * SECOND, timeoutUs: 10 * SECOND };

/**
 * Creates a client that connects to every `--etcd-servers` member and uses them round-robin. It
 * drops a member that doesn't answer a keepalive within ten seconds.
 *
 * Source: apiserver storage/storagebackend/factory/etcd3.go `newETCD3Client`
 *
 * @returns The client, or an error message if the TLS files can't be read.
 */
export function dialEtcd(
  process: Process,
  config: ApiServerConfig,
  log: Klog,
): EtcdClient | string {
  const { etcdServers: endpoints, etcdTls } = config;
  const isPlain = Object.values(etcdTls).every((path) => path === '');
  const read = (path: string): string | undefined => fileReaderOf(process).files.read(path);
  const tls = isPlain ? undefined : readCredentials(read, etcdTls);
  if (typeof tls === 'string') return tls;
  return new EtcdClient(process, {
    endpoints,
    tls,
    keepalive: KEEPALIVE,
    log: (line) => log.verbatim(line),
    loggerName: 'etcd-client',
    logConnections: connectionLogger(log, endpoints),
  });
}

/**
 * Logs connection failures in grpc-go's format. As in grpc-go, channels and subchannels take their
 * IDs from one shared counter.
 *
 * Source: grpc-go clientconn.go `createTransport`
 */
function connectionLogger(
  log: Klog,
  endpoints: readonly string[],
): () => (target: string, error: string) => void {
  let nextId = 1;
  return () => {
    const channel = nextId;
    nextId += 1 + endpoints.length;
    return (target, error) => {
      const index = Math.max(
        0,
        endpoints.findIndex((endpoint) => endpoint.includes(target)),
      );
      const source = `[core] [Channel #${channel} SubChannel #${channel + 1 + index}]`;
      const address = `{Addr: "${target}", ServerName: "${target}", }`;
      const what = `grpc: addrConn.createTransport failed to connect to ${address}`;
      log.plain('W', 'logging.go:55', `${source} ${what}. Err: ${error}`);
    };
  };
}
