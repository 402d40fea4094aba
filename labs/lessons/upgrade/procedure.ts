/* The guided steps, which follow kubeadm's upgrade procedure. */
import { ranOnce, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  failed,
  findRuns,
  findStarts,
  GET_NODES,
  matches,
  ran,
  wasRun,
} from '../kit/checks/programs.ts';
import {
  checkDrained,
  checkKubelet,
  checkPackage,
  checkStaticPods,
  checkWorker,
  hasNewKubelet,
  hasNewVersion,
  newMinor,
} from './nodes.ts';

const CONTROL_PLANE = ['cp-1', 'cp-2', 'cp-3'];
const NODES = [...CONTROL_PLANE, 'worker-1', 'worker-2'];
const SOURCES = '/etc/apt/sources.list.d/kubernetes.list';

const INSTALL = /apt(-get)? .*\b(install|upgrade)\b/;
const PLAN = /kubeadm .*\bupgrade plan\b/;
const APPLY = /kubeadm .*\bupgrade apply\b/;

export const isSwitched = (view: LabView): boolean =>
  NODES.every((node) => view.file?.(node, SOURCES)?.includes(`v${newMinor(view)}`));

const installKubeadm = (node: string): Task =>
  holds((view) => !checkPackage(view, node, 'kubeadm'));

export const plan: Checklist = {
  tasks: [
    optional(holds(isSwitched)),
    installKubeadm('cp-1'),
    holds((view) => hasRunAfter(view, INSTALL, PLAN)),
  ],
};

export const apply: Checklist = {
  tasks: [
    optional(ranOnce((one) => ran(one, /kubeadm .*\bupgrade diff\b/))),
    {
      check: (view) =>
        checkApply(view) && findStarts(view, APPLY).length === 0 ? '' : checkApply(view),
      isWaiting: (_, { running }) => running?.().some((one) => matches(one, APPLY)) === true,
    },
    added(afterApply(({ command }) => command.includes('traffic.log'))),
  ],
};

export const skew: Checklist = {
  requires: (view) => checkApply(view) && 'Upgrade `cp-1` first.',
  tasks: [
    afterApply((one) => ran(one, GET_NODES)),
    added(
      afterApply((one) => matches(one, /kubectl |grep /) && /kube-apiserver:v1/.test(one.output)),
    ),
  ],
};

export const otherNodes: Checklist = {
  tasks: [
    installKubeadm('cp-2'),
    holds((view) => !checkStaticPods(view, 'cp-2')),
    { check: (view) => (checkPackage(view, 'cp-3', 'kubeadm') ? '' : checkControlPlane(view)) },
  ],
};

export const kubelets: Checklist = {
  tasks: [
    drain('cp-1'),
    upgradeKubelet('cp-1'),
    holds((view) => !checkKubelet(view, 'cp-1')),
    {
      check: (view) =>
        CONTROL_PLANE.slice(1).every((node) => checkPackage(view, node, 'kubelet'))
          ? ''
          : checkKubelets(view),
    },
  ],
};

export const worker: Checklist = {
  tasks: [
    holds(
      (view) =>
        !checkPackage(view, 'worker-1', 'kubeadm') &&
        findRuns(view, /kubeadm .*\bupgrade node\b/).some(({ machine }) => machine === 'worker-1'),
    ),
    drain('worker-1'),
    upgradeKubelet('worker-1'),
    { check: checkFirstWorker },
  ],
};

/** A drain that fails has still cordoned the node. */
function drain(node: string): Task {
  const pattern = new RegExp(`kubectl drain (?:.* )?(?:\\S+/)?${node}\\b`);
  const isCordoned = (view: LabView): boolean =>
    Boolean(findObject(view, `/registry/minions/${node}`)?.spec?.['unschedulable']);
  return optional(
    holds(
      (view) => isCordoned(view) && wasRun(view, pattern),
      (view) =>
        isCordoned(view) && view.programs.some((one) => failed(one, pattern))
          ? 'The drain stopped before it had evicted the pods. Its error says why.'
          : '',
    ),
  );
}

function upgradeKubelet(node: string): Task {
  const isInstalled = (view: LabView): boolean => !checkPackage(view, node, 'kubelet');
  return {
    ...holds(
      (view) => hasNewKubelet(view, node),
      (view) => (isInstalled(view) ? checkKubelet(view, node) : ''),
    ),
    isWaiting: (_, view) => isInstalled(view),
  };
}

function afterApply(isMatch: (program: ProgramRun) => boolean): Task {
  return holds(({ programs }) => {
    const at = programs.findIndex((one) => ran(one, APPLY));
    return at !== -1 && programs.slice(at + 1).some(isMatch);
  });
}

function findOnAny(
  nodes: readonly string[],
  check: (node: string) => string | undefined,
): string | undefined {
  return nodes.map(check).find((message) => message !== undefined);
}

/** True if `first` and then `later` match successful programs. */
function hasRunAfter({ programs }: LabView, first: RegExp, later: RegExp): boolean {
  const at = programs.findIndex((program) => ran(program, first));
  return at !== -1 && programs.slice(at).some((program) => ran(program, later));
}

export function checkApply(view: LabView): string | undefined {
  const isStored = hasNewVersion(view, 'configmaps/kubeadm-config', 'data.ClusterConfiguration');
  const unfinished =
    '`kubeadm upgrade apply` hasn’t finished. If it was interrupted, run it again.';
  return checkStaticPods(view, 'cp-1') ?? (isStored ? undefined : unfinished);
}

export function checkControlPlane(view: LabView): string | undefined {
  const image = 'spec.template.spec.containers.0.image';
  const addons = hasNewVersion(view, 'daemonsets/kube-proxy', image)
    ? undefined
    : 'kube-proxy isn’t upgraded yet. If `kubeadm upgrade node` was interrupted, run it again.';
  return findOnAny(CONTROL_PLANE, (node) => checkStaticPods(view, node)) ?? addons;
}

export function checkKubelets(view: LabView): string | undefined {
  return findOnAny(CONTROL_PLANE, (node) => checkKubelet(view, node));
}

function checkFirstWorker(view: LabView): string | undefined {
  const scenes = [...view.programs.map(({ scene }) => scene), view.scene];
  return checkWorker(view, 'worker-1') ?? checkDrained(scenes, 'worker-1');
}
