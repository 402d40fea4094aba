import { defaultSettings } from '../cluster/kernel/index.ts';
import { generationOf } from './generations.ts';
import type { TopologySpec } from './spec.ts';

/**
 * Adapts JSON data that names Kubernetes versions to a lab's own generation. If it was written to
 * upgrade from 1.36 to 1.37, a saved lab whose latest version is 1.36 gets 1.35 and 1.36 instead.
 *
 * @param writtenFor the latest version that the data assumes
 */
export function shiftVersions<T>(data: T, writtenFor: string, topology: TopologySpec): T {
  const all = defaultSettings.kubernetes;
  const shift = generationOf(topology).kubernetes.length - 1 - all.indexOf(writtenFor);
  const replace = (found: string, patch?: string): string => {
    const at = all.findIndex((one) => `${one}.`.startsWith(`v${found}.`));
    const version = at === -1 ? undefined : all[at + shift];
    return version?.slice(1, patch ? undefined : version.lastIndexOf('.')) ?? found;
  };
  // A number straight after a colon is another image's tag, as in `busybox:1.36`.
  return JSON.parse(JSON.stringify(data).replace(/(?<![\d.:])1\.\d+(\.\d+)?/g, replace)) as T;
}
