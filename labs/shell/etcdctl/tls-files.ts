import { readCredentials, type Credentials } from '../../cluster/net/tls/files.ts';
import { resolvePath, processEnvironmentOf } from '../../cluster/machine/index.ts';
import type { Context } from './context.ts';
import { EXIT, Failure } from './failure.ts';

/**
 * Loads the files named by `--cacert`, `--cert` and `--key`.
 *
 * @returns Undefined if no flag asks for TLS, or a Failure for a missing or invalid file or a
 * certificate without its key.
 * @see etcd etcdctl/ctlv3/command/global.go `newClientCfg`
 */
export function readTls(context: Context): Credentials | undefined | Failure {
  const { process } = context;
  const [certFile, keyFile, caFile] = [
    context.text('cert'),
    context.text('key'),
    context.text('cacert'),
  ];
  const isAsked = !context.flag('insecure-transport');
  if (!certFile && !keyFile && !caFile) return isAsked ? { authorities: [] } : undefined;
  const read = (path: string): string | undefined =>
    processEnvironmentOf(process).files.read(resolvePath(process.cwd, path));
  const tls = readCredentials(read, { certFile, keyFile, caFile });
  if (typeof tls === 'string') return new Failure(tls, EXIT.badArgs);
  return { ...tls, isInsecure: context.flag('insecure-skip-tls-verify') };
}
