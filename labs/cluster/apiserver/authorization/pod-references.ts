import { claimNamesOf, type Pod } from '../../api/index.ts';

const MIRROR = 'kubernetes.io/config.mirror';

interface Reference {
  readonly name?: string;
  readonly secretName?: string;
}

/**
 * Whether a pod references an object in its namespace as a volume, an environment source, an image
 * pull secret or its service account. Mirror pods never count, because static pods can't use API
 * objects.
 *
 * Source: plugin/pkg/auth/authorizer/node/graph.go `AddPod`; pkg/api/pod/util.go
 */
export function podReferences(pod: Pod, resource: string, name: string): boolean {
  const { metadata, spec } = pod;
  if (metadata.annotations?.[MIRROR] !== undefined) return false;
  if (resource === 'serviceaccounts') return spec.serviceAccountName === name;
  if (resource === 'persistentvolumeclaims') return claimNamesOf(pod).includes(name);
  const isSecret = resource === 'secrets';
  const isNamed = (one: Reference | undefined): boolean =>
    one !== undefined && (one.name === name || one.secretName === name);
  if (isSecret && spec.imagePullSecrets?.some(isNamed)) return true;
  const inVolume = (volume: VolumeSources): boolean =>
    isNamed(isSecret ? volume.secret : volume.configMap);
  const volumes = (spec.volumes ?? []) as VolumeSources[];
  if (volumes.some((volume) => inVolume(volume) || volume.projected?.sources?.some(inVolume))) {
    return true;
  }
  const containers = [
    spec.initContainers ?? [],
    spec.containers,
    spec.ephemeralContainers ?? [],
  ].flat() as Environment[];
  return containers.some(
    ({ env = [], envFrom = [] }) =>
      envFrom.some((from) => isNamed(isSecret ? from.secretRef : from.configMapRef)) ||
      env.some(({ valueFrom: from }) =>
        isNamed(isSecret ? from?.secretKeyRef : from?.configMapKeyRef),
      ),
  );
}

/** The volume sources that can reference a Secret or ConfigMap. */
interface VolumeSources {
  readonly secret?: Reference;
  readonly configMap?: Reference;
  readonly projected?: { readonly sources?: readonly VolumeSources[] };
}

interface Environment {
  readonly envFrom?: readonly { secretRef?: Reference; configMapRef?: Reference }[];
  readonly env?: readonly {
    valueFrom?: { secretKeyRef?: Reference; configMapKeyRef?: Reference };
  }[];
}
