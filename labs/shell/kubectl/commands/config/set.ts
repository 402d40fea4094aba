import { encodeBase64 } from '../../../../cluster/api/index.ts';
import type {
  AuthInfo,
  ClusterInfo,
  Kubeconfig,
  PemField,
} from '../../../../cluster/client/rest/kubeconfig.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { machineOf, parentPath, resolvePath } from '../../../../cluster/machine/index.ts';
import { helpFailure, loadOrCreateConfig, saveConfig } from './file.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';

/**
 * `kubectl config set-context`, most often used to change the default namespace.
 *
 * Source: kubectl pkg/cmd/config/set_context.go
 */
export function* setContext(session: Session): Task<number | Failure> {
  const { args } = session;
  if (args.length > 1) {
    return yield* helpFailure(session, `Unexpected args: [${args.join(' ')}]`);
  }
  const [given = ''] = args;
  const isCurrent = session.isOn('current');
  if (given === '' && !isCurrent) {
    return new Failure('you must specify a non-empty context name or --current');
  }
  if (given !== '' && isCurrent) {
    return new Failure('you cannot specify both a context name and --current');
  }
  const config = loadOrCreateConfig(session);
  if (config instanceof Failure) return config;
  const name = isCurrent ? config['current-context'] : given;
  if (!name) return new Failure('no current context is set');
  const isThere = config.contexts?.some((one) => one.name === name) === true;
  saveConfig(session, withContext(session, config, name));
  yield* session.process.print(`Context "${name}" ${isThere ? 'modified' : 'created'}.\n`);
  return 0;
}

/** Adds or updates a context. Only the fields that were given as flags are changed. */
function withContext(session: Session, config: Kubeconfig, name: string): Kubeconfig {
  const { contexts = [] } = config;
  const before = contexts.find((one) => one.name === name)?.context ?? { cluster: '', user: '' };
  const context = { ...before };
  for (const field of ['cluster', 'namespace', 'user'] as const) {
    if (session.isGiven(field)) context[field] = session.text(field);
  }
  return { ...config, contexts: withEntry(contexts, { name, context }) };
}

/** Source: kubectl pkg/cmd/config/set_credentials.go */
export function* setCredentials(session: Session): Task<number | Failure> {
  const [name, ...more] = session.args;
  if (name === undefined || more.length > 0) {
    return yield* helpFailure(session, `unexpected args: [${session.args.join(' ')}]`);
  }
  if (name === '') return new Failure('you must specify a non-empty user name');
  const config = loadOrCreateConfig(session);
  if (config instanceof Failure) return config;
  const { users = [] } = config;
  const user = { ...users.find((one) => one.name === name)?.user };
  const failure = setFiles(session, user, ['client-certificate', 'client-key']);
  if (failure) return failure;
  if (session.isGiven('token')) user.token = session.text('token');
  if (user.token === '') delete user.token;
  saveConfig(session, { ...config, users: withEntry(users, { name, user }) });
  yield* session.process.print(`User "${name}" set.\n`);
  return 0;
}

/** Source: kubectl pkg/cmd/config/set_cluster.go */
export function* setCluster(session: Session): Task<number | Failure> {
  const [name, ...more] = session.args;
  if (name === undefined || more.length > 0) {
    return yield* helpFailure(session, `Unexpected args: [${session.args.join(' ')}]`);
  }
  if (name === '') return new Failure('you must specify a non-empty cluster name');
  const isInsecure = session.isOn('insecure-skip-tls-verify');
  const hasAuthority = session.text('certificate-authority') !== '';
  if (isInsecure && hasAuthority) {
    return new Failure(
      'you cannot specify a certificate authority and insecure mode at the same time',
    );
  }
  const config = loadOrCreateConfig(session);
  if (config instanceof Failure) return config;
  const { clusters = [] } = config;
  const cluster = { server: '', ...clusters.find((one) => one.name === name)?.cluster };
  const failure = setFiles(session, cluster, ['certificate-authority']);
  if (failure) return failure;
  if (session.isGiven('server')) cluster.server = session.text('server');
  // Changing the server also resets `tls-server-name`, which only applied to the old one.
  if (session.isGiven('server') || session.isGiven('tls-server-name')) {
    delete cluster['tls-server-name'];
  }
  if (session.text('tls-server-name')) cluster['tls-server-name'] = session.text('tls-server-name');
  if (hasAuthority || session.isGiven('insecure-skip-tls-verify')) {
    delete cluster['insecure-skip-tls-verify'];
  }
  if (isInsecure) {
    cluster['insecure-skip-tls-verify'] = true;
    delete cluster['certificate-authority'];
    delete cluster['certificate-authority-data'];
  }
  saveConfig(session, { ...config, clusters: withEntry(clusters, { name, cluster }) });
  yield* session.process.print(`Cluster "${name}" set.\n`);
  return 0;
}

/**
 * Copies flags such as `--client-key` into `entry`. Stores the file's path, or its content if
 * `--embed-certs` is set.
 */
function setFiles(
  session: Session,
  entry: ClusterInfo & AuthInfo,
  fields: readonly PemField[],
): Failure | undefined {
  const isEmbedding = session.isOn('embed-certs');
  if (isEmbedding && fields.every((field) => session.text(field) === '')) {
    const flags = fields.map((field) => `--${field}`).join(' or ');
    return new Failure(`you must specify a ${flags} to embed`);
  }
  for (const field of fields.filter((one) => session.isGiven(one))) {
    const name = session.text(field);
    delete entry[field];
    if (name === '') continue;
    delete entry[`${field}-data`];
    const path = resolvePath(session.process.cwd, name);
    if (!isEmbedding) {
      // kubectl stores the path relative to the kubeconfig if the file is in or below its folder.
      const folder = `${parentPath(session.configSource.path)}/`;
      entry[field] = path.startsWith(folder) ? path.slice(folder.length) : path;
      continue;
    }
    const text = machineOf(session.process).files.read(path);
    if (text === undefined) {
      const why = `stat ${name}: no such file or directory`;
      return new Failure(`could not stat ${field} file ${name}: ${why}`);
    }
    entry[`${field}-data`] = encodeBase64(text);
  }
  return undefined;
}

function withEntry<T extends { name: string }>(entries: readonly T[], entry: T): T[] {
  const others = entries.filter(({ name }) => name !== entry.name);
  return [...others, entry].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
