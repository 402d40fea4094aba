/* The logic of these plugins is in ../volumes, which loads with the first pod that has a claim. */
import type { Plugin } from '../plugin.ts';

export const volumeRestrictions: Plugin = {
  name: 'VolumeRestrictions',
  weight: 0,
  wakes: ['pod-deleted', 'storage-changed'],
  spansNodes: true,
  judge: (cycle) => {
    const refusal = cycle.volumes?.checkExclusive(cycle);
    return refusal ? { filter: () => refusal } : {};
  },
};

export const volumeBinding: Plugin = {
  name: 'VolumeBinding',
  weight: 0,
  wakes: ['node-added', 'node-changed', 'storage-changed'],
  judge: ({ pod, volumes }) => (volumes ? { filter: (node) => volumes.filter(pod, node) } : {}),
};
