/* The task: get each of a Deployment's three replicas stuck at a different stage of starting. */
import type { Pod } from '../../cluster/api/index.ts';
import { isOwned, isReady, livePods } from '../kit/checks/api-objects.ts';
import { desiredReplicas, podsNamed } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export function checkYourTurn(view: LabView): string | undefined {
  const wanted = desiredReplicas(view, 'news');
  if (wanted === undefined) return 'There is no Deployment `news` yet.';
  const named = livePods(view, 'news-');
  const pods = named.filter(isOwned);
  const running = pods.filter(isReady).length;
  const unscheduled = pods.filter(({ spec }) => !spec.nodeName);
  if (wanted !== 3 || pods.length !== 2 || running !== 1 || unscheduled.length !== 1) {
    const missing = Math.max(0, wanted - pods.length);
    const counts = `${running} running, ${unscheduled.length} without a node`;
    const note = named.length > pods.length ? ' A pod created by hand isn’t a replica.' : '';
    return `\`news\` is scaled to ${wanted}: ${counts}, ${missing} not created.${note}`;
  }
  // The pods must be stuck, because a normal scale-up has the same counts for a few milliseconds.
  const isUp = (name: string): boolean =>
    podsNamed(view.scene, name).some(({ isFrozen }) => !isFrozen);
  const isHeld =
    !isUp('kube-controller-manager') &&
    (!isUp('kube-scheduler') || unscheduled.every(isUnschedulable));
  return isHeld ? undefined : 'The counts are right, but a running component will change them.';
}

function isUnschedulable({ status }: Pod): boolean {
  return (status?.conditions ?? []).some(({ reason }) => reason === 'Unschedulable');
}
