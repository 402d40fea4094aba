/** The faster failover task. Each controller manager's flags are read from its mirror pod. */
import type { MachineSnapshot } from '../../observers/scene-shape.ts';
import { controlPlane, findObject } from '../checks.ts';
import type { LabView } from '../lesson.ts';
import { fieldOf } from '../specs.ts';

const TARGET_SECONDS = 8;
const DEFAULT_SECONDS = 15;
const LEASE_DURATION = /--leader-elect-lease-duration[= ]([\d.]+)(ms|s)\b/g;

export function checkFasterFailover(view: LabView): string | undefined {
  const nodes = controlPlane(view.scene);
  const off = nodes.find(({ isOn }) => !isOn);
  if (off) return `\`${off.name}\` is off. Power it on first.`;
  for (const node of nodes) {
    const problem = findProblem(view, node);
    if (problem !== undefined) return `The controller manager on \`${node.name}\` ${problem}`;
  }
  const slow = nodes.filter((node) => leaseSeconds(commandOf(view, node)) > TARGET_SECONDS);
  if (slow.length > 0) {
    const names = slow.map(({ name }) => `\`${name}\``).join(', ');
    return `Failover would still take too long with the leader on ${names}.`;
  }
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
function leaseSeconds(command: string): number {
  const [, amount, unit] = [...command.matchAll(LEASE_DURATION)].at(-1) ?? [];
  return amount === undefined ? DEFAULT_SECONDS : Number(amount) / (unit === 'ms' ? 1000 : 1);
}
