import type {
  ClaimState,
  Scene,
  StorageState,
  VolumeState,
} from '../../../../labs/host/protocol/protocol.ts';
import { claimTarget, volumeTarget } from '../../../diagram/appearance/storage.ts';
import type { Target } from '../../../diagram/target.ts';
import { findHost } from '../../../../labs/observers/account/components.ts';
import { kubectl } from '../actions/action.ts';
import { badValue, eventFeed, fact, hostLink, podLink } from './details.ts';
import type { Details, Fact, FactValue } from './details.ts';

export function storageDetails(
  scene: Scene,
  { kind, name, namespace }: Extract<Target, { type: 'storage' }>,
): Details | undefined {
  const isClaim = kind === 'PersistentVolumeClaim';
  const item = scene.cluster?.storage?.find(({ claim, volume }) =>
    isClaim ? claim?.namespace === namespace && claim.name === name : volume?.name === name,
  );
  if (!item) return undefined;
  const { claim, volume } = item;
  const { size, status } = (isClaim ? claim : volume)!;
  const pods = scene.cluster!.pods.filter(
    (pod) => pod.namespace === claim?.namespace && claim.pods.includes(pod.name) && !pod.isOrphan,
  );
  const object = `${isClaim ? 'pvc' : 'pv'} ${name}`;
  const home = namespace || 'default';
  return {
    status: statusOf(status),
    summary: isClaim
      ? 'A claim requests storage. It outlives the pods that mount it.'
      : 'A PersistentVolume represents one piece of storage, and is bound to at most one claim.',
    facts: [
      isClaim
        ? fact('Volume', volume ? volumeLink(volume) : 'none')
        : fact('Claim', claim ? claimLink(claim) : 'none'),
      locationFact(scene, item),
      fact('Used by', ...pods.map(podLink), pods.length === 0 && 'no pods'),
      fact(isClaim ? 'Request' : 'Capacity', size),
      fact('Access modes', ...(claim?.accessModes ?? [])),
      fact('StorageClass', claim?.storageClass),
      fact('Reclaim policy', volume?.reclaimPolicy),
    ],
    command: kubectl(`describe ${object}`, home),
    events: eventFeed(kind, name, home),
    actions: [
      {
        label: isClaim ? 'Delete claim' : 'Delete volume',
        // Don't wait: a finalizer delays the deletion while the object is in use, blocking the
        // terminal.
        command: kubectl(`delete ${object} --wait=false`, home),
        ...(volume?.reclaimPolicy === 'Delete' && {
          note: 'The data is deleted too, once nothing uses it.',
        }),
      },
    ],
  };
}

function locationFact(scene: Scene, { node, volume }: StorageState): Fact {
  if (!volume) return fact('Selected node', node && hostLink(node));
  const isOff = findHost(scene, node)?.isOn === false;
  return fact('Data', node && hostLink(node), volume.source, isOff && badValue('the node is down'));
}

function statusOf(status: string): FactValue {
  return { text: status, isBad: !['Bound', 'Available', 'Released'].includes(status) };
}

export function claimLink(claim: ClaimState): FactValue {
  const note = claim.status === 'Bound' ? undefined : claim.status;
  return { ...statusOf(claim.status), text: claim.name, note, target: claimTarget(claim) };
}

function volumeLink(volume: VolumeState): FactValue {
  return { text: volume.name, target: volumeTarget(volume) };
}
