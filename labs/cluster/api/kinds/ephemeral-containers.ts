import { forbiddenField, type FieldError } from '../field-error.ts';
import type { Subresource } from '../kind.ts';
import { isSame } from '../object.ts';
import type { Pod } from './pod.ts';
import { checkPodSpec } from './pod-validation.ts';

const MIRROR = 'kubernetes.io/config.mirror';

/**
 * The only way to add a container to a running pod. Existing ephemeral containers can't be changed
 * or removed. Unlike upstream, the error for a change doesn't include a diff.
 *
 * Source: pkg/registry/core/pod/strategy.go `dropNonEphemeralContainerUpdates`;
 * pkg/apis/core/validation/validation.go `ValidatePodEphemeralContainersUpdate`
 */
export const ephemeralContainers: Subresource = {
  name: 'ephemeralcontainers',
  verbs: ['get', 'patch', 'update'],
  rule: {
    prepare: (draft, old) => {
      const wanted = (draft as Pod).spec.ephemeralContainers;
      const { ephemeralContainers: _before, ...spec } = (old as Pod).spec;
      const { metadata, status } = old as Pod;
      Object.assign(draft, {
        metadata: { ...metadata },
        spec: { ...spec, ...(wanted && { ephemeralContainers: wanted }) },
        status,
      });
    },
    validate: (draft, old) => check(draft as Pod, old as Pod),
  },
};

function check({ spec }: Pod, old: Pod): FieldError[] {
  if (old.metadata.annotations?.[MIRROR] !== undefined) {
    return [forbiddenField('[]', 'static pods do not support ephemeral containers')];
  }
  const errors = checkPodSpec(spec);
  for (const before of old.spec.ephemeralContainers ?? []) {
    const now = spec.ephemeralContainers?.find(({ name }) => name === before.name);
    if (now && isSame(now, before)) continue;
    const which = `existing ephemeral containers "${before.name}"`;
    const why = `${which} may not be ${now ? 'changed' : 'removed'}\n`;
    errors.push(forbiddenField('spec.ephemeralContainers', why));
  }
  return errors;
}
