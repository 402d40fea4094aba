import type { Kubeconfig } from '../../../../cluster/client/rest/kubeconfig.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { usageFailure } from '../../objects/change.ts';
import type { Command } from '../../cli/command.ts';
import { helpFailure, loadConfig, saveConfig } from './file.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';

/** Maps each kind of kubeconfig entry to the field that lists it. */
const lists = { context: 'contexts', cluster: 'clusters', user: 'users' } as const;
type Kind = keyof typeof lists;

/** Source: kubectl pkg/cmd/config delete_context.go, delete_cluster.go, delete_user.go */
export const deleteCommands: readonly Command[] = (['context', 'cluster', 'user'] as const).map(
  (kind) => ({
    name: `config delete-${kind}`,
    flags: [],
    run: (session) => deleteEntry(session, kind),
  }),
);

function* deleteEntry(session: Session, kind: Kind): Task<number | Failure> {
  const config = loadConfig(session);
  if (config instanceof Failure) return config;
  const [name, ...more] = session.args;
  if (name === undefined || more.length > 0) {
    const command = `config delete-${kind}`;
    if (kind === 'user') return usageFailure(command, 'user to delete is required');
    yield* helpFailure(session, '');
    return 0;
  }
  const { shown } = session.configSource;
  const entries: readonly { name: string }[] = config[lists[kind]] ?? [];
  if (!entries.some((one) => one.name === name)) {
    return new Failure(`cannot delete ${kind} ${name}, not in ${shown}`);
  }
  if (kind === 'context' && config['current-context'] === name) {
    const advice = 'use "kubectl config use-context" to select a different one';
    yield* session.process.warn(`warning: this removed your active context, ${advice}\n`);
  }
  saveConfig(session, without(config, kind, name));
  yield* session.process.print(`deleted ${kind} ${name} from ${shown}\n`);
  return 0;
}

/** Source: kubectl pkg/cmd/config/rename_context.go */
export function* renameContext(session: Session): Task<number | Failure> {
  const [name, next, ...more] = session.args;
  if (name === undefined || next === undefined || more.length > 0) {
    const words = session.args.join(' ');
    return yield* helpFailure(session, `Unexpected args: [${words}]`);
  }
  if (next === '') return new Failure('You must specify a new non-empty context name');
  const config = loadConfig(session);
  if (config instanceof Failure) return config;
  const { contexts = [] } = config;
  const { shown } = session.configSource;
  const found = contexts.find((one) => one.name === name);
  if (!found) return new Failure(`cannot rename the context "${name}", it's not in ${shown}`);
  if (contexts.some((one) => one.name === next)) {
    const why = `the context "${next}" already exists in ${shown}`;
    return new Failure(`cannot rename the context "${name}", ${why}`);
  }
  const others = contexts.filter((one) => one !== found);
  const renamed = [...others, { ...found, name: next }];
  saveConfig(session, {
    ...config,
    contexts: renamed.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    ...(config['current-context'] === name && { 'current-context': next }),
  });
  yield* session.process.print(`Context "${name}" renamed to "${next}".\n`);
  return 0;
}

/** Source: kubectl pkg/cmd/config/unset.go */
export function* unset(session: Session): Task<number | Failure> {
  const [path, ...more] = session.args;
  if (path === undefined || more.length > 0) {
    return yield* helpFailure(session, `Unexpected args: [${session.args.join(' ')}]`);
  }
  if (path === '') return new Failure('you must specify a property');
  const config = loadConfig(session);
  if (config instanceof Failure) return config;
  const changed = unsetPath(config, path);
  if (typeof changed === 'string') return new Failure(changed);
  saveConfig(session, changed);
  yield* session.process.print(`Property "${path}" unset.\n`);
  return 0;
}

/**
 * The known fields of each kind of entry. Entry names may contain dots, so a known field marks
 * where the name ends in a path such as `users.kim.example.token`.
 *
 * Source: clientcmd api/types.go
 */
const fields: Readonly<Record<Kind, readonly string[]>> = {
  context: ['cluster', 'user', 'namespace', 'extensions'],
  cluster: [
    ...['server', 'tls-server-name', 'insecure-skip-tls-verify', 'certificate-authority'],
    ...['certificate-authority-data', 'proxy-url', 'disable-compression', 'extensions'],
  ],
  user: [
    ...['client-certificate', 'client-certificate-data', 'client-key', 'client-key-data', 'token'],
    ...['tokenFile', 'as', 'as-uid', 'as-groups', 'as-user-extra', 'username', 'password'],
    ...['auth-provider', 'exec', 'extensions'],
  ],
};

/**
 * Removes the property at `path`, or returns an error message if the path is invalid.
 *
 * Source: navigation_step_parser.go, set.go
 */
function unsetPath(config: Kubeconfig, path: string): Kubeconfig | string {
  const [first = '', ...rest] = path.split('.');
  const kind = (Object.keys(lists) as Kind[]).find((one) => lists[one] === first);
  if (kind === undefined) {
    if (!['kind', 'apiVersion', 'current-context', 'preferences', 'extensions'].includes(first)) {
      return `unable to parse ${path} after [] at api.Config`;
    }
    if (rest.length > 0) return `unable to parse one or more field values of ${path}`;
    return Object.fromEntries(Object.entries(config).filter(([name]) => name !== first));
  }
  if (rest.length === 0) return { ...config, [first]: [] };
  const at = rest.findIndex((part, index) => index > 0 && fields[kind].includes(part));
  const name = rest.slice(0, at === -1 ? undefined : at).join('.');
  if (at === -1) return without(config, kind, name);
  if (at < rest.length - 1) return `unable to parse one or more field values of ${path}`;
  const entries: readonly { name: string }[] = config[lists[kind]] ?? [];
  if (!entries.some((one) => one.name === name)) return `current map key \`${name}\` is invalid`;
  const strip = (one: object): object =>
    Object.fromEntries(Object.entries(one).filter(([field]) => field !== rest[at]));
  const changed = entries.map((one) =>
    one.name === name ? { ...one, [kind]: strip(one[kind as never]) } : one,
  );
  return { ...config, [first]: changed };
}

function without(config: Kubeconfig, kind: Kind, name: string): Kubeconfig {
  const entries: readonly { name: string }[] = config[lists[kind]] ?? [];
  return { ...config, [lists[kind]]: entries.filter((one) => one.name !== name) };
}
