import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** This process's heap size in bytes, after garbage collection. */
export function heapUsed(): number {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  collect();
  return process.memoryUsage().heapUsed;
}
