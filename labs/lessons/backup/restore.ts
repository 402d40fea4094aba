/* Checks for stopping, restoring and starting etcd. A restored member has a new ID. */
import type { Scene } from '../../observers/scene-shape.ts';
import { controlPlane, countInRotation, podsNamed } from '../kit/checks/checks.ts';
import { matches } from '../kit/checks/programs.ts';
import type { History, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  anyOf,
  component,
  goal,
  miss,
  otherTarget,
  sent,
  statusOf,
  type Miss,
  type RunCheck,
  type StateCheck,
} from '../kit/tasks/index.ts';
import { RESTORE } from './your-turn.ts';

export const NODES = ['cp-1', 'cp-2', 'cp-3'];
export const SNAPSHOT = '/root/backup.db';
const COMPONENTS = ['etcd', 'kube-apiserver'];
/** Only `--bump-revision` gets the revision this high. Ordinary writes never do. */
const BUMPED = 100_000_000;

const list = (nodes: readonly string[]): string => `\`${nodes.join('`, `')}\``;
const hasFile = (view: LabView, host: string, path: string): boolean =>
  view.modifiedAt?.(host, path) !== undefined;

export const isBumped = (scene: Scene): boolean => revisionOf(scene) > BUMPED;
export const hasSnapshot = (view: LabView): boolean => hasFile(view, 'cp-1', SNAPSHOT);

/** The API answers as soon as two of the members are up. */
export const isApiBack = (view: LabView): boolean =>
  countRestored(view) >= 2 && countInRotation(view.scene) > 0;

/** The reader asked the API whether the object exists. An error or an empty list is an answer. */
export function lookFor(object: string): RunCheck {
  return anyOf(sent('get', object), sent('get', object, { status: 404 }));
}

export const copied: StateCheck = {
  judge(view) {
    const others = NODES.slice(1);
    if (!others.some((node) => hasFile(view, node, SNAPSHOT))) return undefined;
    const original = view.file?.('cp-1', SNAPSHOT);
    const left = others.filter((node) => view.file?.(node, SNAPSHOT) !== original);
    return left.length === 0 ? 'done' : miss(`Still without that snapshot: ${list(left)}.`);
  },
};

export const dataMoved: StateCheck = {
  judge: (view) => (hasFile(view, 'cp-1', '/var/lib/etcd/member/snap/db') ? undefined : 'done'),
};

export function stoppedOn(nodes: readonly string[]): StateCheck[] {
  return COMPONENTS.map((name) => component(name, 'stopped', nodes));
}

/** The manifests are back, although their pods may not be running yet. */
export function startedOn(nodes: readonly string[]): StateCheck {
  return goal(({ scene }) => {
    const left = controlPlane(scene)
      .filter(({ name, pods }) => nodes.includes(name) && pods.some((pod) => !pod.hasManifest))
      .map(({ name }) => name);
    if (left.length === 0) return undefined;
    return left.length === nodes.length ? '' : `Manifests are still missing on ${list(left)}.`;
  });
}

/** Each of the nodes has been restored since its member last ran. */
export function restoredOn(nodes: readonly string[], { needsBump = false } = {}): StateCheck {
  return {
    judge({ programs }) {
      const attempts = nodes.map((node) => findRestores(programs, node));
      const problems = attempts.flatMap((runs) => {
        const last = runs.findLast(({ code }) => code === 0) ?? runs.at(-1);
        return (last && explainRestore(last, needsBump)) ?? [];
      });
      const failure = problems.find(({ isOtherTarget }) => !isOtherTarget);
      const left = nodes.filter((_, at) => attempts[at]!.length === 0);
      if (left.length === nodes.length) return undefined;
      if (left.length > 0) return failure ?? miss(`Still to restore: ${list(left)}.`);
      return failure ?? problems[0] ?? 'done';
    },
  };
}

function findRestores(programs: readonly ProgramRun[], node: string): ProgramRun[] {
  const lastRan = programs.findLastIndex(({ scene }) =>
    scene.machines.some((host) => host.name === node && statusOf(host, 'etcd') === 'running'),
  );
  return programs.slice(lastRan + 1).filter((one) => one.machine === node && matches(one, RESTORE));
}

function explainRestore(program: ProgramRun, needsBump: boolean): Miss | undefined {
  const { code, command, machine } = program;
  if (code !== 0) return miss(`The restore failed on \`${machine}\`. Read its error.`);
  if (needsBump && !command.includes('--bump-revision')) {
    return miss('That restore had no `--bump-revision`. Run it again with both flags.');
  }
  const flags = command.replaceAll('=', ' ');
  const flag = ['--data-dir /var/lib/etcd', `--name ${machine}`].find(
    (one) => !flags.includes(one),
  );
  if (flag === undefined) return undefined;
  return otherTarget(`The restore on \`${machine}\` needs \`${flag}\`. Run it again with that.`);
}

/** Whether one running member has no leader while the other two have one. */
export function hasIsolatedMember(scene: Scene): boolean {
  const members = podsNamed(scene, 'etcd').map(({ etcd }) => etcd?.leaderId !== undefined);
  return members.length === 3 && members.filter((hasLeader) => hasLeader).length === 2;
}

export function isRestored(view: History): boolean {
  return countRestored(view) === 3;
}

/** Counts the restored members: those with a leader and a new ID, which a restore assigns. */
function countRestored({ scene, programs }: History): number {
  const first = programs[0] && podsNamed(programs[0].scene, 'etcd');
  const old = new Set(first?.map(({ etcd }) => etcd?.memberId));
  if (old.size === 0) return 0;
  return podsNamed(scene, 'etcd').filter(({ etcd }) => etcd?.leaderId && !old.has(etcd.memberId))
    .length;
}

/** The latest revision among members that have a leader, or 0 if there is no quorum. */
function revisionOf(scene: Scene): number {
  const led = podsNamed(scene, 'etcd').flatMap(({ etcd }) =>
    etcd?.leaderId === undefined ? [] : [etcd.revision],
  );
  return led.length >= 2 ? Math.max(...led) : 0;
}
