import { loadModule, type Program } from '../cluster/kernel/index.ts';

/** Table entries that stand in for a module's programs, and load it when one of them first runs. */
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
