import { useEffect, useState } from 'preact/hooks';

interface Options {
  /** Nothing loads until this is true. A failed load is retried each time it becomes true. */
  isWanted?: boolean;
  /** Loads again when this changes. */
  key?: unknown;
  onFail?: () => void;
}

/**
 * Loads code or data for a component, as in `useLoaded(() => import('./Pane.tsx'))`. Returns
 * undefined until the first load ends, and keeps its result when it's no longer wanted.
 */
export function useLoaded<T extends object>(
  load: () => Promise<T>,
  { isWanted = true, key, onFail }: Options = {},
): T | 'failed' | undefined {
  const [value, setValue] = useState<T | 'failed'>();
  useEffect(() => {
    if (!isWanted) return;
    load().then(setValue, () => {
      setValue('failed');
      onFail?.();
    });
  }, [isWanted, key]);
  return value;
}
