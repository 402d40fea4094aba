import {
  decodeCertificates,
  decodeKey,
  encodeBase64,
  type Secret,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { machineOf, resolvePath } from '../../../../cluster/machine/index.ts';
import { dataFlags, readData, type CheckKey } from './data.ts';
import { createErrorFor, metaOf, readName, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const secretFlags: readonly Flag[] = [...generatorFlags, ...dataFlags, make.text('type')];
export const tlsSecretFlags: readonly Flag[] = [
  ...generatorFlags,
  make.text('cert'),
  make.text('key'),
];
export const registrySecretFlags: readonly Flag[] = [
  ...generatorFlags,
  make.text('docker-email'),
  make.text('docker-password'),
  make.text('docker-server', 'https://index.docker.io/v1/'),
  make.text('docker-username'),
  make.list('from-file'),
];

const DOCKER_CONFIG_KEY = '.dockerconfigjson';

/** Source: kubectl pkg/cmd/create/create_secret.go */
export function* createGenericSecret(session: Session): Task<number | Failure> {
  const name = readName(session, 'create secret generic');
  if (name instanceof Failure) return name;
  const others = session.isGiven('from-file') || session.isGiven('from-literal');
  if (session.isGiven('from-env-file') && others) {
    return new Failure('from-env-file cannot be combined with from-file or from-literal');
  }
  const data = readData(session, checkKey);
  if (data instanceof Failure) return data;
  return yield* send(session, name, session.text('type'), data);
}

const checkKey: CheckKey = (key, data) => {
  if (!/^[-._a-zA-Z0-9]+$/.test(key)) {
    const why =
      "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. " +
      "'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is " +
      "'[-._a-zA-Z0-9]+')";
    return new Failure(`"${key}" is not valid key name for a Secret ${why}`);
  }
  if (!(key in data)) return undefined;
  return new Failure(`cannot add key ${key}, another key by that name already exists`);
};

/** Source: kubectl pkg/cmd/create/create_secret_docker.go */
export function* createRegistrySecret(session: Session): Task<number | Failure> {
  if (!session.process.kernel.settings.createsRegistrySecrets) {
    return new Failure('kubectl create secret docker-registry is not part of this lab');
  }
  const name = readName(session, 'create secret docker-registry');
  if (name instanceof Failure) return name;
  const data =
    session.list('from-file').length > 0
      ? readData(session, checkKey, DOCKER_CONFIG_KEY)
      : makeDockerConfig(session);
  if (data instanceof Failure) return data;
  return yield* send(session, name, 'kubernetes.io/dockerconfigjson', data);
}

function makeDockerConfig(session: Session): Record<string, string> | Failure {
  const username = session.text('docker-username');
  const password = session.text('docker-password');
  const server = session.text('docker-server');
  if (username === '' || password === '' || server === '') {
    return new Failure(
      'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
    );
  }
  const email = session.text('docker-email') || undefined;
  const auth = encodeBase64(`${username}:${password}`);
  const config = JSON.stringify({ auths: { [server]: { username, password, email, auth } } });
  // Go's encoder escapes these, which shows in a password.
  const escaped = config.replaceAll(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return { [DOCKER_CONFIG_KEY]: escaped };
}

/** Source: kubectl pkg/cmd/create/create_secret_tls.go */
export function* createTlsSecret(session: Session): Task<number | Failure> {
  const name = readName(session, 'create secret tls');
  if (name instanceof Failure) return name;
  if (session.text('cert') === '' || session.text('key') === '') {
    return new Failure('key and cert must be specified');
  }
  const [certificate, key] = [readFile(session, 'cert'), readFile(session, 'key')];
  if (certificate instanceof Failure) return certificate;
  if (key instanceof Failure) return key;
  const fault = checkPair(certificate, key);
  if (fault !== undefined) return new Failure(fault);
  const data = { 'tls.crt': certificate, 'tls.key': key };
  return yield* send(session, name, 'kubernetes.io/tls', data);
}

function readFile(session: Session, flag: string): string | Failure {
  const path = session.text(flag);
  const { process } = session;
  const text = machineOf(process).files.read(resolvePath(process.cwd, path));
  return text ?? new Failure(`Cannot read file ${path}, open ${path}: no such file or directory`);
}

/** Source: Go crypto/tls `X509KeyPair` */
function checkPair(certificate: string, key: string): string | undefined {
  const [first] = decodeCertificates(certificate);
  if (!first) return 'tls: failed to find any PEM data in certificate input';
  const own = decodeKey(key);
  if (!own) return 'tls: failed to find any PEM data in key input';
  return own.keyId === first.keyId ? undefined : 'tls: private key does not match public key';
}

function* send(
  session: Session,
  name: string,
  type: string,
  texts: Readonly<Record<string, string>>,
): Task<number | Failure> {
  const entries = Object.entries(texts).map(([key, text]) => [key, encodeBase64(text)]);
  const secret: Secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: metaOf(session, name),
    ...(entries.length > 0 && { data: Object.fromEntries(entries) }),
    ...(type !== '' && { type }),
  };
  const path = `/api/v1/namespaces/${session.namespace}/secrets`;
  return yield* sendObject(session, path, secret, createErrorFor('secret'));
}
