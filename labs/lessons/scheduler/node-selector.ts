/* The step in which a pod's node selector matches no node, until the reader labels one. */
import type { Node } from '../../cluster/api/index.ts';
import { findPod, listObjects } from '../kit/checks/api-objects.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { podsNamed, staticPods } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { GET_PODS, ran } from '../kit/checks/programs.ts';
import { isGone } from './no-scheduler.ts';
import { CREATE, DESCRIBE, findWritten } from './programs.ts';

const SELECTOR = /nodeSelector|affinity/i;
/** Captures the key and the value. */
const LABEL = /kubectl label (?:no|nodes?)\b.*?\s([\w./-]+)=([\w.-]*)/;

const hasManifest = ({ scene }: Pick<LabView, 'scene'>): boolean =>
  staticPods(scene, 'kube-scheduler').some((pod) => pod.hasManifest);

export const picky: Checklist = {
  breaks: /kube-scheduler/,
  tasks: [
    { check: checkStarted, isWaiting: (scene) => hasManifest({ scene }) },
    setUp(checkCreated),
    {
      ...ranOnce((one) => ran(one, DESCRIBE) && one.output.includes('node affinity/selector')),
      isSetup: true,
    },
    { check: checkScheduled },
  ],
  formerGoal: wasLabeledAndListed,
};

function checkStarted(view: LabView): string | undefined {
  if (!hasManifest(view)) return '';
  const isLeading = podsNamed(view.scene, 'kube-scheduler').some((pod) => pod.scheduler?.isLeader);
  return isLeading ? undefined : 'It’s starting, which can take up to half a minute.';
}

function checkCreated(view: LabView): string | undefined {
  const spec = findPod(view, 'picky')?.spec;
  if (spec === undefined) return '';
  return (spec.nodeSelector ?? spec.affinity)
    ? undefined
    : 'This `picky` has no node selector. Delete it, and create it again.';
}

function checkScheduled(view: LabView): string | undefined {
  if (checkCreated(view) !== undefined) return '';
  if (findPod(view, 'picky')!.spec.nodeName) return undefined;
  const nodes = listObjects<Node>(view, '/registry/minions/');
  const matching = nodes.filter(({ metadata }) => metadata.labels?.['disk'] === 'ssd');
  if (matching.length === 1 && matching[0]!.metadata.name === 'cp-1') {
    return '`cp-1` has the label now, but its taint still keeps the pod away.';
  }
  const label = matching.length === 0 ? findLabels(view).findLast(Boolean) : undefined;
  return label
    ? `A node has the label \`${label[1]}=${label[2]}\`, but the pod selects a different one.`
    : '';
}

/** For each program, the node label that it set. */
function findLabels({ programs }: LabView): (RegExpExecArray | undefined)[] {
  return programs.map((one) => (ran(one, LABEL) ? LABEL.exec(one.command)! : undefined));
}

function wasLabeledAndListed(view: LabView): boolean {
  const { programs, scene } = view;
  const selectors = programs.map((one) => (ran(one, CREATE) && findWritten(one, SELECTOR)) || '');
  const labeled = findLabels(view).findIndex((label) =>
    selectors.some((one) => label && one.includes(label[1]!) && one.includes(label[2]!)),
  );
  const since = programs.slice(Math.max(selectors.findIndex(Boolean), labeled));
  return !isGone(scene) && labeled !== -1 && since.some((one) => ran(one, GET_PODS));
}
