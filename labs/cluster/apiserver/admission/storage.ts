/* The admission plugins for volumes and claims. Their code loads with the first such object. */
import { loadModule } from '../../kernel/index.ts';
import type { Plugin } from './plugin.ts';
import type * as rules from './storage-rules.ts';

function storagePlugin(name: keyof typeof rules.plugins, ...others: string[]): Plugin {
  return {
    name,
    kinds: ['PersistentVolumeClaim', ...others],
    *admit(admission) {
      const { plugins } = yield* loadModule('storage-admission');
      return yield* plugins[name](admission);
    },
  };
}

export const storagePlugins = [
  storagePlugin('DefaultStorageClass'),
  storagePlugin('StorageObjectInUseProtection', 'PersistentVolume'),
];
export const claimResize = storagePlugin('PersistentVolumeClaimResize');
