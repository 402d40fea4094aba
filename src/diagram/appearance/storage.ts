import type {
  ClaimState,
  StorageState,
  VolumeState,
} from '../../../labs/host/protocol/protocol.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import type { Appearance } from '../shapes/appearance.ts';
import type { Target } from '../target.ts';
import { qualifiedName } from './format.ts';

export function claimTarget({ name, namespace }: ClaimState): Target {
  return { type: 'storage', kind: 'PersistentVolumeClaim', namespace, name };
}

export function volumeTarget({ name }: VolumeState): Target {
  return { type: 'storage', kind: 'PersistentVolume', namespace: '', name };
}

/** With `isRemote`, the label also names the claim's pod, because the two aren't drawn together. */
export function claimAppearance(claim: ClaimState, isRemote = false): Appearance {
  const { name, pods, status } = claim;
  const users = pods.length > 0 ? ` of ${pods.join(', ')}` : '';
  // The volume's box already says Bound, so the claim's box doesn't need to repeat it.
  const isBound = status === 'Bound';
  const user = pods.length > 1 ? `${pods.length} pods` : pods[0];
  const withUser = isRemote && user ? [`PVC ${name} · used by ${user}`, `${user} → ${name}`] : [];
  return {
    name: [...withUser, `PVC ${name}`, name],
    fullName: `PersistentVolumeClaim ${qualifiedName(claim)}${users}${isBound ? ': Bound' : ''}`,
    target: claimTarget(claim),
    details: isBound ? [] : [[status]],
    ...toneOf(status),
  };
}

export function volumeAppearance(
  index: ClusterIndex,
  volume: VolumeState,
  node: StorageState['node'],
): Appearance {
  const { name, size, status } = volume;
  const appearance = {
    name: [`PV ${name}`, 'PV'],
    fullName: `PersistentVolume ${name}${node ? ` on ${node}` : ''}`,
    target: volumeTarget(volume),
  };
  if (index.host(node)?.isOn === false)
    return { ...appearance, details: [['node is down', 'down']], tone: 'degraded', icon: 'cross' };
  return { ...appearance, details: [[`${size} · ${status}`, status]], ...toneOf(status) };
}

function toneOf(status: string): Pick<Appearance, 'tone' | 'icon'> {
  if (status === 'Bound') return { tone: 'normal' };
  if (status === 'Available' || status === 'Released') return { tone: 'inactive' };
  if (status === 'Lost' || status === 'Failed') return { tone: 'fault', icon: 'cross' };
  return { tone: 'pending', icon: 'clock' };
}
