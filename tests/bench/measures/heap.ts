import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/**
 * This process's heap size in bytes, after V8's most thorough garbage collection. An ordinary one
 * leaves V8's caches, which hold about 4 MB for Node's TypeScript loader and vary between runs.
 */
export function heapUsed(): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as (options: object) => void;
  collect({ type: 'major', execution: 'sync', flavor: 'last-resort' });
  return process.memoryUsage().heapUsed;
}
