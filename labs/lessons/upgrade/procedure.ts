/* The checks for the guided steps, which follow kubeadm's upgrade procedure. */
import type { Node, Pod } from '../../cluster/api/index.ts';
import { controlPlane, findObject } from '../kit/checks/checks.ts';
import { failed, findRuns, findStarts, matches, wasRun } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  anyOf,
  facts,
  look,
  miss,
  otherTarget,
  ran,
  reached,
  waiting,
  type Fact,
  type RunCheck,
  type StateCheck,
} from '../kit/tasks/index.ts';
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
const APPLY = /kubeadm .*\bupgrade apply\b/;
const UPGRADE_NODE = /kubeadm .*\bupgrade node\b/;
const READ_LOG = /(cat|tail|head|e?grep|awk|cut|sed|sort|less|more|vim?|view|nano) .*traffic\.log/;

const findUnswitched = (view: LabView): string[] =>
  NODES.filter((node) => !view.file?.(node, SOURCES)?.includes(`v${newMinor(view)}`));

export const isSwitched = (view: LabView): boolean => findUnswitched(view).length === 0;

export const isCordoned = (view: LabView, node: string): boolean =>
  Boolean(findObject(view, `/registry/minions/${node}`)?.spec?.['unschedulable']);

const isRunning = ({ running }: LabView, pattern: RegExp): boolean =>
  running?.().some((one) => matches(one, pattern)) === true;

const drainOf = (node: string): RegExp => new RegExp(`kubectl drain (?:.* )?(?:\\S+/)?${node}\\b`);

export const switchesRepository = reached((view) => {
  const left = findUnswitched(view);
  if (left.length === NODES.length) return '';
  return left[0] && `\`${left[0]}\` doesn’t use the ${newMinor(view)} repository yet.`;
});

export function installsKubeadm(node: string): StateCheck {
  return reached(
    (view, { programs }) => {
      const missing = checkPackage(view, node, 'kubeadm');
      const last = programs.findLast((one) => matches(one, INSTALL));
      return missing && (last?.machine === node && last.code === 0 ? missing : '');
    },
    ran({ by: INSTALL, on: node }),
  );
}

export const applies = reached(
  (view) => {
    const missing = checkApply(view);
    if (missing === undefined) return undefined;
    if (isRunning(view, APPLY)) return waiting();
    return findStarts(view, APPLY).some(({ machine }) => machine === 'cp-1') ? missing : '';
  },
  ran({ by: /kubeadm upgrade (apply|node)/, on: 'cp-1', about: [APPLY, 'Use `upgrade apply`.'] }),
);

/** Searching for failures rightly prints nothing, so the output can't be required. */
export const readsTrafficLog: RunCheck = {
  isReadOnly: true,
  judgeRun(program) {
    if (!matches(program, READ_LOG)) return undefined;
    if (program.output.includes('No such file')) {
      return miss('The log is `~/traffic.log`, on your workstation.');
    }
    const isWrongSearch =
      matches(program, /e?grep /) && program.code === 1 && !/FAIL|-\w*[iv]/.test(program.command);
    return isWrongSearch ? miss('That can’t match a failure, which ends in `FAILED`.') : 'done';
  },
};

export const seesKubeletVersions = look(
  'nodes',
  facts.valueOf<Node>('the versions', ({ status }) => status?.nodeInfo?.kubeletVersion),
);

const images: Fact = {
  what: 'each API server’s version',
  shows: (text, pods) =>
    (pods as unknown as Pod[]).every(({ spec }) => text.includes(spec.containers[0]?.image ?? '')),
  tip: 'It’s the tag of the pod’s image.',
};

/** The control-plane nodes whose API server version a program printed. */
function findVersionsIn({ addresses, command, machine, output, scene }: ProgramRun): string[] {
  const isImage = /kube-apiserver:v1/.test(output);
  return controlPlane(scene)
    .filter(
      ({ address, name }) =>
        (isImage && command.includes(`kube-apiserver-${name}`)) ||
        (isImage && machine === name && /^(grep|cat|crictl) /.test(command)) ||
        (/Server Version|gitVersion/.test(output) && addresses.includes(address)) ||
        new RegExp(`kube-apiserver +${name} +v1`).test(output),
    )
    .map(({ name }) => name);
}

/** The reader may also ask one node after the other. */
export const seesServerVersions = anyOf(look('kube-system:pods/kube-apiserver-*', images), {
  judgeRun(program, { programs }) {
    if (findVersionsIn(program).length === 0) return undefined;
    const since = programs.slice(programs.findLastIndex((one) => matches(one, APPLY)) + 1);
    const seen = [...since, program].flatMap(findVersionsIn);
    const left = CONTROL_PLANE.find((node) => !seen.includes(node));
    return left ? miss(`That doesn’t show the API server on \`${left}\`.`) : 'done';
  },
});

export function upgradesControlPlane(node: string): StateCheck {
  return reached(
    (view) => checkStaticPods(view, node) && (isRunning(view, UPGRADE_NODE) ? waiting() : ''),
    ran({ by: UPGRADE_NODE, on: node }),
  );
}

export const finishesControlPlane = reached(
  (view) => {
    if (checkPackage(view, 'cp-3', 'kubeadm')) return '';
    const missing = checkControlPlane(view);
    return missing && (isRunning(view, UPGRADE_NODE) ? waiting() : missing);
  },
  ran({ by: INSTALL, on: 'cp-3' }),
);

function kubectlAbout(verb: string, node: string): RunCheck {
  const about = [new RegExp(`\\b${node}\\b`), `That wasn’t \`${node}\`.`] as const;
  return ran({ by: new RegExp(`kubectl ${verb} `), about });
}

/** A drain that fails has still cordoned the node. */
export function drains(node: string): StateCheck {
  return reached(
    (view) => {
      if (!isCordoned(view, node)) return '';
      if (wasRun(view, drainOf(node))) return undefined;
      if (isRunning(view, drainOf(node))) return waiting();
      return view.programs.some((one) => failed(one, drainOf(node)))
        ? 'The drain stopped before it had evicted the pods. Its error says why.'
        : 'A cordon only keeps new pods off the node. A drain also evicts those that are on it.';
    },
    kubectlAbout('drain', node),
  );
}

export function upgradesKubelet(node: string): StateCheck {
  return reached(
    (view) => {
      if (hasNewKubelet(view, node)) return undefined;
      return checkPackage(view, node, 'kubelet') ? '' : waiting(checkKubelet(view, node));
    },
    ran({ by: INSTALL, on: node }),
  );
}

export function uncordons(node: string, check = checkKubelet): StateCheck {
  return reached(
    (view) => (isCordoned(view, node) ? '' : check(view, node)),
    kubectlAbout('uncordon', node),
  );
}

export const finishesKubelets = reached((view) => {
  const others = CONTROL_PLANE.slice(1);
  if (others.every((node) => checkPackage(view, node, 'kubelet'))) return '';
  const undrained = others.find((node) => !wasRun(view, drainOf(node)));
  return (
    checkKubelets(view) ??
    (undrained && otherTarget(`You didn’t drain \`${undrained}\`. Drain it, then uncordon it.`))
  );
});

export function configuresWorker(node: string): StateCheck {
  return reached(
    (view) => {
      const missing = checkPackage(view, node, 'kubeadm');
      if (findRuns(view, UPGRADE_NODE).some(({ machine }) => machine === node)) return missing;
      return missing ? '' : `Now run \`kubeadm upgrade node\` on \`${node}\`.`;
    },
    ran({ by: INSTALL, on: node }),
  );
}

function findOnAny(
  nodes: readonly string[],
  check: (node: string) => string | undefined,
): string | undefined {
  return nodes.map(check).find((message) => message !== undefined);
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

export function checkDrainedWorker(view: LabView, node: string): string | undefined {
  const scenes = [...view.programs.map(({ scene }) => scene), view.scene];
  return checkWorker(view, node) ?? checkDrained(scenes, node);
}
