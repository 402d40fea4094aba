import {
  exitStatus,
  wait,
  type Environment,
  type Process,
  type Task,
} from '../../../../cluster/kernel/index.ts';
import { machineOf } from '../../../../cluster/machine/index.ts';
import { spawnChild } from '../../../procps/spawn-child.ts';
import { Failure } from '../../cli/failure.ts';

/**
 * Opens `text` in $KUBE_EDITOR, $EDITOR or vi. Fails if the editor can't be started or exits
 * non-zero.
 *
 * Source: kubectl pkg/cmd/util/editor/editor.go
 *
 * @returns the saved text and the path of its temporary file
 */
export function* launchEditor(
  process: Process,
  env: Environment,
  text: string,
): Task<{ readonly text: string; readonly path: string } | Failure> {
  const { files } = machineOf(process);
  const path = `/tmp/kubectl-edit-${process.random.int(1e9, 4e9)}.yaml`;
  files.write(path, text);
  const words = editorWords(env, path);
  const child = spawnChild(process, words, env);
  const named = JSON.stringify(editorOf(env));
  if ('why' in child) return new Failure(`unable to launch the editor ${named}`);
  const code = exitStatus(yield* wait(child.exited));
  if (code !== 0) return new Failure(`there was a problem with the editor ${named}`);
  return { text: files.read(path) ?? '', path };
}

function editorOf(env: Environment): string {
  return env['KUBE_EDITOR'] || env['EDITOR'] || 'vi';
}

/** An editor command with quotes or backslashes is run through the shell. */
function editorWords(env: Environment, path: string): readonly string[] {
  const editor = editorOf(env);
  if (!/["'\\]/.test(editor)) return [...editor.split(' '), path];
  return [env['SHELL'] || '/bin/bash', '-c', `${editor} ${JSON.stringify(path)}`];
}
