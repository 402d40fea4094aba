import { decodeCertificates, decodeKey } from '../../../cluster/api/index.ts';
import type { RestConfig } from '../../../cluster/client/rest/rest.ts';
import { machineOf, resolvePath } from '../../../cluster/machine/index.ts';
import { Failure } from '../cli/failure.ts';
import type { Session } from './session.ts';

const FILE_FLAGS = ['certificate-authority', 'client-certificate', 'client-key'];

/**
 * Applies the command line's TLS flags, which override the kubeconfig. Fails if a file is missing
 * or the key doesn't match the certificate.
 */
export function withTlsFlags(session: Session, config: RestConfig): RestConfig | Failure {
  const { process } = session;
  const contents: (string | undefined)[] = [];
  for (const flag of FILE_FLAGS) {
    const name = session.text(flag);
    const text = name && machineOf(process).files.read(resolvePath(process.cwd, name));
    if (text === undefined) {
      return new Failure(`unable to read ${flag} ${name}: open ${name}: no such file or directory`);
    }
    contents.push(name === '' ? undefined : text);
  }
  const [ca, cert, key] = contents;
  const certificate = cert === undefined ? config.certificate : decodeCertificates(cert)[0];
  if (cert !== undefined && !certificate) {
    return new Failure('tls: failed to find any PEM data in certificate input');
  }
  const keyId = key === undefined ? config.certificate?.keyId : decodeKey(key)?.keyId;
  if (certificate && certificate.keyId !== keyId) {
    return new Failure('tls: private key does not match public key');
  }
  const serverName = session.text('tls-server-name');
  return {
    ...config,
    ...(ca !== undefined && { authorities: decodeCertificates(ca) }),
    ...(certificate && { certificate }),
    ...(serverName !== '' && { serverName }),
  };
}
