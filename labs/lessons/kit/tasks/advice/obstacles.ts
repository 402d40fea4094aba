import type { LabView } from '../../definition/lesson.ts';

/**
 * Returns a message if something that this step doesn't break is off, stopped or frozen. The reader
 * may have left it that way while exploring, or by skipping a step.
 */
export function findObstacle(view: LabView, breaks: readonly RegExp[]): string | undefined {
  const isUnexpected = (subject: string): boolean => !breaks.some((one) => one.test(subject));
  for (const { isOn, isProxyFrozen, isRuntimeStopped, name, pods, units } of view.scene.machines) {
    if (!isOn && isUnexpected(name)) return `\`${name}\` is off. Power it on in the diagram.`;
    if (!isOn) continue;
    const stopped = [
      ...pods.filter(({ hasManifest }) => !hasManifest).map((pod) => pod.name),
      ...units.filter(({ stoppedUs }) => stoppedUs !== undefined).map((unit) => unit.name),
      ...(isRuntimeStopped ? ['containerd'] : []),
    ].find((one) => isUnexpected(`${name}/${one}`));
    if (stopped) return `\`${stopped}\` on \`${name}\` is stopped. Start it in the diagram.`;
    const frozen = [
      ...[...pods, ...units].filter(({ isFrozen }) => isFrozen).map((one) => one.name),
      ...(isProxyFrozen ? ['kube-proxy'] : []),
    ].find((one) => isUnexpected(`${name}/${one}`));
    if (frozen) return `\`${frozen}\` on \`${name}\` is frozen. Unfreeze it in the diagram.`;
  }
  return undefined;
}
