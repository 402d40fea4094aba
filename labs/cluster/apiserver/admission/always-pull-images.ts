import type { Container, Pod } from '../../api/index.ts';
import type { Plugin } from './plugin.ts';

/**
 * Forces a pull for every container, so that a pod can't use a private image just because the node
 * has it cached.
 *
 * Source: plugin/pkg/admission/alwayspullimages
 */
export const alwaysPullImages: Plugin = {
  name: 'AlwaysPullImages',
  kinds: ['Pod'],
  *admit({ object, old, subresource }) {
    if (subresource !== '') return undefined;
    const containers = containersOf(object as Pod);
    const known = old ? containersOf(old as Pod).map(({ image }) => image) : [];
    // Skip updates that add no new image. The pull policy is immutable, so changing it would make
    // every update of a pod that predates this plugin fail.
    if (containers.every(({ image }) => known.includes(image))) return undefined;
    for (const container of containers) container.imagePullPolicy = 'Always';
    return undefined;
  },
};

function containersOf({ spec }: Pod): Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers];
}
