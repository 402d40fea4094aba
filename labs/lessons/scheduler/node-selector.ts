/* Checks for the step in which a pod's node selector matches no node, until one is labeled. */
import type { Node, Pod } from '../../cluster/api/index.ts';
import { findPod, isReady, listObjects } from '../kit/checks/api-objects.ts';
import { ran } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { exists, facts, miss, waiting, type Miss, type StateCheck } from '../kit/tasks/index.ts';

/** Captures the key and the value. */
const LABEL = /kubectl label (?:no|nodes?)\b.*?\s([\w./-]+)=([\w.-]*)/;
const TAINTED = miss('`cp-1` has the label now, but its taint still keeps the pod away.');

export const created = exists<Pod>('pods/picky', ({ spec: { affinity, nodeSelector } }) => {
  if (nodeSelector?.['disk'] === 'ssd' || /"disk".*"ssd"/.test(JSON.stringify(affinity ?? {}))) {
    return undefined;
  }
  const problem = nodeSelector ? 'doesn’t select `disk: ssd`' : 'has no node selector';
  return `This \`picky\` ${problem}. Delete it, and create it again.`;
});

/** If a node already had the label, the pod was never `Pending`, and its events say that. */
export const reason = facts.event(
  'why it’s `Pending`',
  /node affinity\/selector|assigned default\/picky/,
);

/** It has no topic, so deleting the pod opens the task that created it again. */
export const scheduled: StateCheck = {
  judge(view, { programs }) {
    const pod = findPod(view, 'picky');
    if (pod?.spec.nodeName) return isReady(pod) ? 'done' : waiting();
    const nodes = listObjects<Node>(view, '/registry/minions/');
    const matching = nodes.filter(({ metadata }) => metadata.labels?.['disk'] === 'ssd');
    if (matching.some(({ metadata }) => metadata.name !== 'cp-1')) return waiting();
    const tainted = matching.length > 0 ? TAINTED : undefined;
    return programs.map((one) => explainMistake(one, tainted)).findLast(Boolean) ?? tainted;
  },
};

/** @param tainted set while `cp-1` is the only node that has the label */
function explainMistake(program: ProgramRun, tainted: Miss | undefined): Miss | undefined {
  const [label] = findLabels({ programs: [program] });
  const pair = label && `${label[1]}=${label[2]}`;
  if (pair && pair !== 'disk=ssd') {
    return miss(`A node has the label \`${pair}\`, but the pod selects a different one.`);
  }
  if (/^kubectl (label|patch|edit) .*picky/.test(program.command)) {
    return miss('Changing the pod won’t help. No worker has the label that it selects.');
  }
  return /^kubectl (label|patch|edit) .*cp-1/.test(program.command) ? tainted : undefined;
}

/** For each program, the node label that it set. */
function findLabels({ programs }: Pick<LabView, 'programs'>): (RegExpExecArray | undefined)[] {
  return programs.map((one) => (ran(one, LABEL) ? LABEL.exec(one.command)! : undefined));
}
