import type { RestConfig } from '../../../cluster/client/rest/rest.ts';
import type { Process, Task } from '../../../cluster/kernel/index.ts';
import { readHidden } from '../../hidden-line.ts';
import { LineReader } from '../../line-reader.ts';
import { Failure } from '../cli/failure.ts';

/** True if the server uses HTTPS and the kubeconfig has no credentials for it. */
export function lacksCredentials({ certificate, server, token }: RestConfig): boolean {
  return server.startsWith('https:') && certificate === undefined && token === undefined;
}

/**
 * Prompts for a username and password, and fails if they can't be read. The API server no longer
 * supports basic auth, so the input is discarded and the user stays `system:anonymous`.
 *
 * Source: client-go tools/clientcmd/auth_loaders.go `PromptingAuthLoader`
 */
export function* promptForCredentials(process: Process): Task<Failure | undefined> {
  yield* process.print('Please enter Username: ');
  const name = yield* new LineReader(process).next();
  if (name === undefined) return new Failure('EOF');
  if (name.trim() === '') return new Failure('unexpected newline');
  yield* process.print('Please enter Password: ');
  if (process.streams[0]?.terminal === undefined) {
    return new Failure('error reading input for Password');
  }
  yield* readHidden(process);
  return undefined;
}
