/* Checks of pod placement that all the steps share. */
import type { Node, Pod } from '../../cluster/api/index.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export const SCHEDULER = 'my-scheduler';

/** A wrong placement of `pods`. */
export interface Finding {
  readonly pods: readonly Pod[];
  readonly problem: string;
  /** What to change in the code. */
  readonly advice?: string;
  /**
   * Set if the verdict also depends on other pods. It matches the commands that affect only `pods`,
   * so that any other change to pods can be detected.
   */
  readonly ownCommands?: RegExp;
}

export function listNodes(view: LabView): readonly Node[] {
  return listObjects<Node>(view, '/registry/minions/');
}

/** A reason such as `is cordoned`, or undefined if the node can take a pod without tolerations. */
export function whyUnfit(node: Node | undefined): string | undefined {
  if (node === undefined) return 'doesn’t exist';
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status !== 'True') return 'is `NotReady`';
  if (node.spec?.unschedulable) return 'is cordoned';
  const taint = node.spec?.taints?.find(({ effect }) => effect !== 'PreferNoSchedule');
  return taint && `has the taint \`${taint.key}\``;
}

export function findMisplaced(view: LabView, pods: readonly Pod[]): Finding | undefined {
  const nodes = listNodes(view);
  for (const pod of pods.filter(({ spec }) => spec.nodeName)) {
    const { metadata, spec } = pod;
    const why = whyUnfit(nodes.find((node) => node.metadata.name === spec.nodeName));
    if (why === undefined) continue;
    return {
      pods: [pod],
      problem: `\`${metadata.name}\` is on \`${spec.nodeName}\`, which ${why}.`,
    };
  }
  return undefined;
}

/** Returns a message if a pod has no node yet, or if it bypasses `my-scheduler`. */
export function findUnscheduled(view: LabView, pods: readonly Pod[]): string | undefined {
  if (pods.some((pod) => pod.spec.schedulerName !== SCHEDULER || isPinned(view, pod))) {
    return `The pods must ask for \`${SCHEDULER}\` and set no \`nodeName\`. Restore the manifest.`;
  }
  const waiting = pods.find(({ spec }) => !spec.nodeName);
  return (
    waiting &&
    `\`${waiting.metadata.name}\` has no node. Does your code bind it? Look for an error in ` +
      'the terminal. If `pgrep node` finds nothing, run `node --watch scheduler.ts &`.'
  );
}

function isPinned(view: LabView, { metadata }: Pod): boolean {
  const { kind = '', name = '' } = metadata.ownerReferences?.[0] ?? {};
  const owner = findObject(view, `/registry/${kind.toLowerCase()}s/default/${name}`);
  return Boolean((owner?.spec?.['template'] as Pod | undefined)?.spec.nodeName);
}
