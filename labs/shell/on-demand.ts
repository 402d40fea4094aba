import { loadModule, type OnDemandModules, type Program } from '../cluster/kernel/index.ts';
import type { Completion, CompletionSource } from './completion.ts';

/** Creates stubs for a module's programs, which load the module when one of them first runs. */
export function lazyPrograms<Name extends keyof OnDemandModules>(
  module: Name,
  tableOf: (exports: OnDemandModules[Name]) => ReadonlyMap<string, Program>,
  paths: readonly string[],
): [string, Program][] {
  return paths.map((path) => [
    path,
    function* (...args) {
      return yield* tableOf(yield* loadModule(module)).get(path)!(...args);
    },
  ]);
}

/** Like `lazyPrograms`, for a module's Tab completions. */
export function lazyCompletions<Name extends keyof OnDemandModules>(
  module: Name,
  tableOf: (exports: OnDemandModules[Name]) => ReadonlyMap<string, Completion>,
  commands: readonly string[],
): [string, CompletionSource][] {
  return commands.map((command) => [
    command,
    {
      *load() {
        return tableOf(yield* loadModule(module)).get(command)!;
      },
    },
  ]);
}
