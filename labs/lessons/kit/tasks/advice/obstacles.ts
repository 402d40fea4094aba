import type { LabView } from '../../definition/lesson.ts';
import { capitalize, type TaskCheck } from '../check.ts';

const NEEDED = 'and this step needs it';

/**
 * Returns a message if something that this step doesn't break is off, stopped or frozen. The reader
 * may have left it that way while exploring, or by skipping a step.
 */
export function findObstacle(
  view: LabView,
  breaks: readonly RegExp[],
  { target }: TaskCheck,
): string | undefined {
  const isUnexpected = (subject: string): boolean => !breaks.some((one) => one.test(subject));
  for (const { isOn, isProxyFrozen, isRuntimeStopped, name, pods, units } of view.scene.machines) {
    if (!isOn && isUnexpected(name)) return explainPowerOff(name, target, view);
    if (!isOn) continue;
    const stopped = [
      ...pods.filter(({ hasManifest }) => !hasManifest).map((pod) => pod.name),
      ...units.filter(({ stoppedUs }) => stoppedUs !== undefined).map((unit) => unit.name),
      ...(isRuntimeStopped ? ['containerd'] : []),
    ].find((one) => isUnexpected(`${name}/${one}`));
    if (stopped) {
      const fix = suggest('start it again', view);
      return `\`${stopped}\` on \`${name}\` is stopped, ${NEEDED}. ${fix}.`;
    }
    const frozen = [
      ...[...pods, ...units].filter(({ isFrozen }) => isFrozen).map((one) => one.name),
      ...(isProxyFrozen ? ['kube-proxy'] : []),
    ].find((one) => isUnexpected(`${name}/${one}`));
    if (frozen)
      return `\`${frozen}\` on \`${name}\` is frozen, ${NEEDED}. ${suggest('unfreeze it', view)}.`;
  }
  return undefined;
}

/** The diagram may be hidden, or leave the component out. A team's page has no setup to offer. */
function suggest(repair: string, view: LabView): string {
  return view.hasNoSetup ? capitalize(repair) : `Set up this step to ${repair}`;
}

/** A reader who has only met the power switch may use it to stop one component. */
function explainPowerOff(host: string, target: TaskCheck['target'], view: LabView): string {
  const fix = suggest('power it on', view);
  if (target?.kind !== 'component' || target.state === 'running') {
    return `\`${host}\` is off, ${NEEDED}. ${fix}.`;
  }
  const verb = target.state === 'frozen' ? 'Freeze' : 'Stop';
  return (
    `\`${host}\` is off, which stops everything on it, not just \`${target.name}\`. ${fix}, ` +
    `then select \`${target.name}\` in the diagram and choose “${verb} ${target.name}”.`
  );
}
