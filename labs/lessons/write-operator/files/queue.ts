// A small work queue. You don't need to change this file.
import type { KubeObject } from './kube.ts';

/** Limits how fast a bug can send requests. */
const PAUSE_MS = 100;
const RETRY_MS = 2000;

/**
 * Returns a function that queues an object's name. `reconcile` runs for one name at a time, and
 * again later if it throws. A name that's already waiting isn't added twice.
 */
export function createQueue(reconcile: (name: string, namespace: string) => Promise<unknown>) {
  const waiting = new Set<string>();
  let isWorking = false;

  async function add(key: string) {
    waiting.add(key);
    if (isWorking) return;
    isWorking = true;
    // A Set's iterator also visits the keys that are added along the way.
    for (const next of waiting) {
      waiting.delete(next);
      const [namespace = '', name = ''] = next.split('/');
      try {
        await reconcile(name, namespace);
      } catch (error) {
        console.error(`Reconciling ${name} failed and will be retried:`, error);
        setTimeout(() => add(next), RETRY_MS);
      }
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
    isWorking = false;
  }

  return ({ metadata }: KubeObject): void => void add(`${metadata.namespace}/${metadata.name}`);
}
