import { baseName, machineOf, resolvePath } from '../../../../cluster/machine/index.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

/** The data sources for `create configmap` and `create secret generic`. */
export const dataFlags: readonly Flag[] = [
  make.list('from-literal'),
  make.list('from-file'),
  make.list('from-env-file'),
];

/** Returns a failure for an invalid or duplicate key. */
export type CheckKey = (key: string, data: Readonly<Record<string, string>>) => Failure | undefined;

/**
 * Collects the data from the `--from-*` flags. Fails on a missing file or an invalid key.
 *
 * @param fileKey the key for a file that has none, instead of the file's name
 */
export function readData(
  session: Session,
  checkKey: CheckKey,
  fileKey?: string,
): Record<string, string> | Failure {
  const data: Record<string, string> = {};
  const add = (key: string, value: string): Failure | undefined => {
    const wrong = checkKey(key, data);
    if (!wrong) data[key] = value;
    return wrong;
  };
  for (const source of session.list('from-file').flatMap((names) => names.split(','))) {
    const needsKey = fileKey !== undefined && !source.includes('=');
    const failed = addFile(session, needsKey ? `${fileKey}=${source}` : source, add);
    if (failed) return failed;
  }
  for (const source of session.list('from-literal')) {
    const at = source.indexOf('=');
    if (at < 1) {
      return new Failure(`invalid literal source ${source}, expected key=value`);
    }
    const failed = add(source.slice(0, at), source.slice(at + 1));
    if (failed) return failed;
  }
  for (const source of session.list('from-env-file')) {
    const text = readText(session, source);
    if (text instanceof Failure) return text;
    for (const line of text.split('\n')) {
      if (/^\s*(#|$)/.test(line)) continue;
      const at = line.indexOf('=');
      const failed = add(line.slice(0, at < 0 ? undefined : at), at < 0 ? '' : line.slice(at + 1));
      if (failed) return failed;
    }
  }
  return data;
}

type Add = (key: string, value: string) => Failure | undefined;

function addFile(session: Session, source: string, add: Add): Failure | undefined {
  const at = source.indexOf('=');
  const path = source.slice(at + 1);
  const { files } = machineOf(session.process);
  const absolute = resolvePath(session.process.cwd, path);
  if (!files.isDirectory(absolute)) {
    const text = readText(session, path);
    return text instanceof Failure
      ? text
      : add(at < 0 ? baseName(path) : source.slice(0, at), text);
  }
  if (at >= 0) return new Failure('cannot give a key name for a directory path');
  for (const entry of files.list(absolute) ?? []) {
    const text = files.read(`${absolute}/${entry}`);
    const failed = text === undefined ? undefined : add(entry, text);
    if (failed) return failed;
  }
  return undefined;
}

export function readText(session: Session, path: string): string | Failure {
  const text = machineOf(session.process).files.read(resolvePath(session.process.cwd, path));
  return text ?? new Failure(`error reading ${path}: no such file or directory`);
}
