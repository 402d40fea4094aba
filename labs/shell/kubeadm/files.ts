import { fileErrorTexts, parentPath, type FileError } from '../../cluster/machine/index.ts';
import { KubeadmError, type Context } from './cli/command.ts';

/** Writes a file and any missing parent directories. */
export function writeFile(
  { machine: { files } }: Context,
  path: string,
  text: string,
  mode = 0o600,
): KubeadmError | undefined {
  const error = files.makeDirectory(parentPath(path), true) ?? files.write(path, text, mode);
  return error && new KubeadmError(describeFileError('open', path, error));
}

/** Formats an error as Go does: `open /etc/kubernetes/pki/ca.crt: no such file or directory`. */
export function describeFileError(action: string, path: string, error: FileError): string {
  return `${action} ${path}: ${fileErrorTexts[error].toLowerCase()}`;
}
