import { loadKubeconfig, type Kubeconfig } from '../../../../cluster/client/rest/kubeconfig.ts';
import { loadModule, type Task } from '../../../../cluster/kernel/index.ts';
import { machineOf, parentPath } from '../../../../cluster/machine/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import { formatYaml } from '../../printers/yaml.ts';

/** Loads the kubeconfig. A missing file counts as empty, unless `--kubeconfig` named it. */
export function loadConfig(session: Session): Kubeconfig | Failure {
  const { isExplicit, path, shown } = session.configSource;
  const config = loadKubeconfig(machineOf(session.process), path);
  if (typeof config !== 'string') return config;
  const isMissing = config.startsWith('stat ');
  return isMissing && !isExplicit ? {} : new Failure(config.replaceAll(path, shown));
}

/**
 * Like `loadConfig`, but any missing file counts as empty, since the `set-*` commands create it.
 */
export function loadOrCreateConfig(session: Session): Kubeconfig | Failure {
  const exists = machineOf(session.process).files.isFile(session.configSource.path);
  return exists ? loadConfig(session) : {};
}

/** Writes the kubeconfig. Empty lists are written as `null`, like Go's nil slices. */
export function saveConfig(session: Session, config: Kubeconfig): void {
  const { clusters = [], contexts = [], users = [] } = config;
  const lists = Object.entries({ clusters, contexts, users });
  const text = formatYaml({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': '',
    ...config,
    ...Object.fromEntries(lists.map(([name, all]) => [name, all.length > 0 ? all : null])),
  });
  const { files } = machineOf(session.process);
  const { path } = session.configSource;
  files.makeDirectory(parentPath(path), true);
  files.write(path, text, 0o600);
}

/**
 * Prints the command's help and returns an error. Used when the argument count is wrong.
 *
 * Source: config.go `helpErrorf`
 */
export function* helpFailure(session: Session, why: string): Task<Failure> {
  const { formatHelp } = yield* loadModule('kubectl-help');
  yield* session.process.print(formatHelp(session.called.name));
  return new Failure(why);
}
