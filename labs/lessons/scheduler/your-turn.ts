/*
 * Checks the final task. The reader must create a Deployment whose pods the scheduler can place on
 * the tainted control-plane node and on no other node.
 */
import {
  matchesRequiredNodeAffinity,
  type Deployment,
  type Node,
} from '../../cluster/api/index.ts';
import {
  isReady,
  listObjects,
  livePods,
  readObject,
  withoutDeployment,
} from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';

const AUDIT = '/registry/deployments/default/audit';
const NODES = '/registry/minions/';
const TAINT = 'node-role.kubernetes.io/control-plane';

export const yourTurnStarts: readonly Start[] = [
  withoutDeployment('audit'),
  ensure(isTainted, `kubectl taint node cp-1 ${TAINT}:NoSchedule`),
  ensure((view) => !findControlPlane(view)?.spec?.unschedulable, 'kubectl uncordon cp-1'),
];

export function checkManifest(view: LabView): string | undefined {
  const text = view.file?.('workstation', '/root/audit.yaml');
  if (readObject(view, AUDIT) || /name"?: "?audit\b/.test(text ?? '')) return undefined;
  return text === undefined
    ? ''
    : '`audit.yaml` doesn’t hold a manifest for `audit`. Check the command.';
}

export function checkPlacement(view: LabView): string | undefined {
  if (!isTainted(view)) {
    return `Without its taint, \`cp-1\` is open to every pod. Restore \`${TAINT}:NoSchedule\`.`;
  }
  const audit = readObject<Deployment>(view, AUDIT);
  if (audit === undefined) return '';
  if (audit.spec.template.spec.nodeName) {
    return '`nodeName` bypasses the scheduler. Let the scheduler choose the node.';
  }
  const pods = livePods(view, 'audit-');
  if (pods.length === 0) return '`audit` has no pods.';
  if (pods.some(({ spec }) => !spec.nodeName)) {
    return 'An `audit` pod has no node. Its events say why each node was ruled out.';
  }
  const stray = pods.find(({ spec }) => spec.nodeName !== 'cp-1');
  if (stray !== undefined)
    return `An \`audit\` pod is on \`${stray.spec.nodeName}\`, not \`cp-1\`.`;
  const workers = listObjects<Node>(view, `${NODES}worker-`);
  const canStray = workers.some(({ metadata: { name = '', labels = {} } }) =>
    pods.some((pod) => matchesRequiredNodeAffinity(pod, { name, labels })),
  );
  if (canStray) return 'It’s on `cp-1` for now, but nothing keeps its next pod off the workers.';
  return pods.every(isReady) ? undefined : 'The pod is on `cp-1`, but it isn’t running yet.';
}

function findControlPlane(view: LabView): Node | undefined {
  return readObject<Node>(view, `${NODES}cp-1`);
}

function isTainted(view: LabView): boolean {
  const taints = findControlPlane(view)?.spec?.taints ?? [];
  return taints.some(({ key, effect }) => key === TAINT && effect === 'NoSchedule');
}
