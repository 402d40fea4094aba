import { loadModule, type Program } from '../cluster/kernel/index.ts';
import type { Completion, CompletionSource } from './completion.ts';

/** Creates stubs for a module's programs, which load the module when one of them first runs. */
export function lazyPrograms<T>(
  module: string,
  tableOf: (exports: T) => ReadonlyMap<string, Program>,
  paths: readonly string[],
): [string, Program][] {
  return paths.map((path) => [
    path,
    function* (...args) {
      return yield* tableOf(yield* loadModule<T>(module)).get(path)!(...args);
    },
  ]);
}

/** Like `lazyPrograms`, for a module's Tab completions. */
export function lazyCompletions<T>(
  module: string,
  tableOf: (exports: T) => ReadonlyMap<string, Completion>,
  commands: readonly string[],
): [string, CompletionSource][] {
  return commands.map((command) => [
    command,
    {
      *load() {
        return tableOf(yield* loadModule<T>(module)).get(command)!;
      },
    },
  ]);
}
