/** The faster failover task. Each controller manager's flags are read from its mirror pod. */
import type { MachineSnapshot } from '../../observers/scene-shape.ts';
import { controlPlane, findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { fieldOf } from '../kit/starts/specs.ts';

const TARGET_SECONDS = 8;
const DEFAULT_SECONDS = { 'lease-duration': 15, 'renew-deadline': 10, 'retry-period': 2 };
const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

export function checkFasterFailover(view: LabView): string | undefined {
  const nodes = controlPlane(view.scene);
  const off = nodes.find(({ isOn }) => !isOn);
  if (off) return `\`${off.name}\` is off. Power it on first.`;
  for (const node of nodes) {
    const problem = findProblem(view, node);
    if (problem !== undefined) return `The controller manager on \`${node.name}\` ${problem}`;
  }
  const slow = nodes.filter((node) => secondsOf(view, node, 'lease-duration') > TARGET_SECONDS);
  if (slow.length > 0) {
    const names = slow.map(({ name }) => `\`${name}\``).join(', ');
    return `Failover would still take too long with the leader on ${names}.`;
  }
  const overlap = nodes.map((node) => findOverlap(view, node)).find(Boolean);
  if (overlap) return overlap;
  const lease = findObject(view, '/registry/leases/kube-system/kube-controller-manager');
  const hasLeader = nodes.some(({ pods }) => pods.some(({ manager }) => manager?.isLeader));
  return hasLeader && Number(lease?.spec?.['leaseDurationSeconds']) <= TARGET_SECONDS
    ? undefined
    : 'All three are configured. Wait for one of them to acquire the Lease.';
}

function findProblem(view: LabView, node: MachineSnapshot): string | undefined {
  if (/--leader-elect=false\b/.test(commandOf(view, node))) {
    return 'has leader election turned off, so it can be active alongside another one.';
  }
  const isRunning = node.pods.some(({ manager, isFrozen }) => manager !== undefined && !isFrozen);
  const isReady = fieldOfMirror(view, node, 'status.containerStatuses.0.ready') === true;
  return isRunning && isReady ? undefined : 'isn’t ready. If that lasts, read its log.';
}

/** client-go accepts any deadline below the duration, though a retry period comes before it. */
function findOverlap(view: LabView, node: MachineSnapshot): string | undefined {
  const active = secondsOf(view, node, 'retry-period') + secondsOf(view, node, 'renew-deadline');
  // Standbys read the duration from the Lease, which holds whole seconds.
  const lease = Math.floor(secondsOf(view, node, 'lease-duration'));
  if (lease > active) return undefined;
  return (
    `Two leaders could overlap. The one on \`${node.name}\` can stay active for its retry period ` +
    `plus its renew deadline, and that must be less than the Lease’s ${lease} seconds.`
  );
}

function commandOf(view: LabView, node: MachineSnapshot): string {
  return ['command', 'args']
    .flatMap((field) => fieldOfMirror(view, node, `spec.containers.0.${field}`) ?? [])
    .join(' ');
}

function fieldOfMirror(view: LabView, { name }: MachineSnapshot, path: string): unknown {
  const pod = findObject(view, `/registry/pods/kube-system/kube-controller-manager-${name}`);
  return pod && fieldOf(pod, path);
}

/** If a flag is repeated, the last one wins. */
function secondsOf(
  view: LabView,
  node: MachineSnapshot,
  flag: keyof typeof DEFAULT_SECONDS,
): number {
  const pattern = new RegExp(`--leader-elect-${flag}[= ](\\S+)`, 'g');
  const value = [...commandOf(view, node).matchAll(pattern)].at(-1)?.[1];
  if (value === undefined) return DEFAULT_SECONDS[flag];
  const parts = [...value.matchAll(/([\d.]+)(ms|s|m|h)/g)];
  return parts.reduce((ms, [, amount, unit]) => ms + Number(amount) * UNIT_MS[unit!]!, 0) / 1000;
}
