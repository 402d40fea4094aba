/* Checks each node's upgrade. A `check` function returns what is left to do, if anything. */
import { defaultSettings } from '../../cluster/kernel/index.ts';
import { minorOf, packagedBinary } from '../../cluster/machine/packages.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { findRuns } from '../kit/checks/programs.ts';
import { fieldOf } from '../kit/starts/specs.ts';
import { countShopPods } from './shop.ts';

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
const UPGRADE_NODE = /kubeadm .*\bupgrade node\b/;

const newVersion = ({ versions = defaultSettings.kubernetes }: LabView): string => versions.at(-1)!;

/** The upgrade's target, such as `1.36`. */
export const newMinor = (view: LabView): string => `1.${minorOf(newVersion(view))}`;

export function checkPackage(view: LabView, node: string, name: string): string | undefined {
  const isNew = view.file?.(node, `/usr/bin/${name}`) === packagedBinary(newVersion(view));
  return isNew
    ? undefined
    : `\`${node}\` doesn’t have the ${newMinor(view)} \`${name}\` package yet.`;
}

/** True if a field of an object in `kube-system`, such as an image, names the new version. */
export function hasNewVersion(view: LabView, object: string, field: string): boolean {
  const found = findObject(view, `/registry/${object.replace('/', '/kube-system/')}`);
  return found !== undefined && String(fieldOf(found, field)).includes(newVersion(view));
}

export function checkStaticPods(view: LabView, node: string): string | undefined {
  const old = COMPONENTS.find(
    (name) => !hasNewVersion(view, `pods/${name}-${node}`, 'spec.containers.0.image'),
  );
  if (old === undefined) return undefined;
  return (
    checkPackage(view, node, 'kubeadm') ??
    `\`${old}\` on \`${node}\` isn’t at ${newMinor(view)} yet.`
  );
}

export function hasNewKubelet(view: LabView, name: string): boolean {
  const node = findObject(view, `/registry/minions/${name}`);
  return node !== undefined && fieldOf(node, 'status.nodeInfo.kubeletVersion') === newVersion(view);
}

export function checkKubelet(view: LabView, name: string): string | undefined {
  const node = findObject(view, `/registry/minions/${name}`);
  if (node === undefined) return `There is no node \`${name}\`.`;
  if (!hasNewKubelet(view, name)) {
    // A restarted kubelet takes a moment to update its Node.
    const restart = `\`${name}\` still reports the old kubelet. Restart it if you haven’t yet.`;
    return checkPackage(view, name, 'kubelet') ?? restart;
  }
  return node.spec?.['unschedulable'] ? `\`${name}\` is still cordoned.` : undefined;
}

/**
 * Looks for `kubeadm upgrade node` among the programs that ran, because on a worker it only
 * rewrites a file with the same text and leaves no other evidence.
 */
export function checkWorker(view: LabView, node: string): string | undefined {
  const isConfigured = findRuns(view, UPGRADE_NODE).some(({ machine }) => machine === node);
  return (
    checkPackage(view, node, 'kubeadm') ??
    (isConfigured ? undefined : `Run \`kubeadm upgrade node\` on \`${node}\`.`) ??
    checkKubelet(view, node)
  );
}

/** Passes if the kubelet was restarted after the shop's pods had left the node. */
export function checkDrained(scenes: readonly Scene[], node: string): string | undefined {
  const pidOf = ({ machines }: Scene): number | undefined =>
    machines.find(({ name }) => name === node)?.units.find(({ name }) => name === 'kubelet')?.pid;
  let occupied = scenes[0];
  for (const scene of scenes) {
    if (countShopPods(scene, node) > 0) occupied = scene;
    else if (pidOf(scene) !== pidOf(occupied!)) return undefined;
  }
  return `Restart the kubelet on \`${node}\` while the node is drained, then uncordon it.`;
}
