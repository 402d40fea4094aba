/** The dev server keeps running while the sources are edited, so it must read them again. */
export const isDevServer = import.meta.env?.MODE === 'development';

/**
 * Remembers what `read` works out from the sources, by its first argument, since hundreds of pages
 * may ask for the same thing. Callers share the result, so they must not modify it.
 */
export function oncePerBuild<Args extends [key?: string, ...rest: unknown[]], Result>(
  read: (...args: Args) => Result,
): (...args: Args) => Result {
  if (isDevServer) return read;
  const results = new Map<string | undefined, Result>();
  return (...args) => {
    const [key] = args;
    if (!results.has(key)) results.set(key, read(...args));
    return results.get(key)!;
  };
}
