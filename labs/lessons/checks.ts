/** Queries on the cluster and the command history, shared by the lessons' checks. */
import type {
  MachineSnapshot,
  ObjectSnapshot,
  StaticPodSnapshot,
  Scene,
} from '../observers/scene-shape.ts';
import type { CommandRecord, LabView } from './lesson.ts';

/** The exit code after Ctrl-C, which is the normal way to end a watch. */
const INTERRUPTED = 130;
const WATCH = /kubectl\b.*\s(-w|--watch)\b/;

/** Whether a command matches `line` and either succeeded or was a watch stopped with Ctrl-C. */
export function succeeded({ code, line: typed }: CommandRecord, line: RegExp): boolean {
  const isDone = code === 0 || (code === INTERRUPTED && WATCH.test(typed));
  return isDone && line.test(typed);
}

/** Whether any command that matches `line` has succeeded. */
export function hasRun(view: LabView, line: RegExp): boolean {
  return view.commands.some((command) => succeeded(command, line));
}

/**
 * True if the reader ran a command that `isInspection` accepts, and `isReached` was true when that
 * command ended or at any later point.
 *
 * Use it for a step that ends with a look at the cluster, so that a reader who looks a few seconds
 * too early still passes. `isInspection` must accept only commands that follow the step's action.
 */
export function inspectedThenReached(
  { commands, scene }: LabView,
  isInspection: (command: CommandRecord, at: number) => boolean,
  isReached: (scene: Scene) => boolean,
): boolean {
  const at = commands.findIndex(isInspection);
  return at !== -1 && (isReached(scene) || commands.slice(at).some((one) => isReached(one.scene)));
}

/**
 * The shortest time until an unreachable node's pods are evicted. It's the 50 s grace period plus
 * the 300 s toleration, minus 10 s because the last heartbeat may already have been that old.
 */
export const EARLIEST_EVICTION_US = 340_000_000;

/**
 * The workers that a `curl` command targeted, whether or not it succeeded. A worker can be named by
 * hostname, by IP address, or as `localhost` on the worker itself.
 */
export function visitedWorkers({ line, machine, scene }: CommandRecord): MachineSnapshot[] {
  const [, before = '', visit = ''] = /^(.*?)\bcurl\b(.*)$/s.exec(line) ?? [];
  const isLocal = /\b(localhost|127\.0\.0\.1)\b/.test(visit);
  const from = /\bssh\s+(\S+)/.exec(before)?.[1] ?? machine;
  const words = (isLocal ? from : visit).split(/[^\w.-]+/);
  return scene.machines.filter(
    ({ role, name, address }) =>
      role === 'worker' && (words.includes(name) || words.includes(address)),
  );
}

/** Finds a worker that is powered on but whose website is down. */
export function findLostSite({ machines }: Scene): MachineSnapshot | undefined {
  return machines.find(isLostSite);
}

export function isLostSite({ isOn, application }: MachineSnapshot): boolean {
  return isOn && application?.isAnswering === false;
}

/** The view as it was when the command at index `at` ended. */
export function viewAt(commands: readonly CommandRecord[], at: number): LabView {
  return { scene: commands[at]!.scene, commands: commands.slice(0, at) };
}

/**
 * Looks up a current API object by its etcd key, such as `/registry/deployments/default/shop`.
 * Nodes are under `/registry/minions/`, and Services under `/registry/services/specs/`.
 */
export function findObject(view: LabView, key: string): ObjectSnapshot | undefined {
  return view.object?.(key);
}

/** A Deployment's desired replicas. Undefined if it doesn't exist, or in a view from `viewAt`. */
export function desiredReplicas(view: LabView, deployment: string): number | undefined {
  const object = findObject(view, `/registry/deployments/default/${deployment}`);
  return object && Number(object.spec?.['replicas'] ?? 1);
}

export const GET_NODES = /kubectl\b.*\bget\b.*\b(no|nodes?)\b/;
export const GET_PODS = /kubectl\b.*\bget\b.*\b(po|pods?|all(?!-))\b/;
export const IN_KUBE_SYSTEM = /\bkube-system\b|\s(-A|--all-namespaces)\b/;

/*
 * Command lines that create a Deployment, delete one, or delete only pods. The verb must follow a
 * space, or `kubectl wait --for=delete` would count as a deletion.
 */
export const CREATE_DEPLOYMENT = /kubectl\b.*\b(apply\b|create\s+(deploy|-f|--filename))/;
export const DELETE_DEPLOYMENT = /kubectl\b[^;&|]*\sdelete\b[^;&|]*\s(deploy(ments?)?|all)\b/;
export const DELETE_PODS =
  /kubectl\b[^;&|]*\sdelete\b(?![^;&|]*\s(deploy(ments?)?|rs|replicasets?|all)\b)/;

/** Commands that change a Deployment's set of pods. */
export const CHANGE_REPLICAS = /kubectl\b.*\s(delete|restart|scale)\b/;

export const CREATE = /kubectl\b.*\screate\b/;

/** Prompts the reader to create a ConfigMap, with a new name if they created one too early. */
export function askForConfigMap({ commands }: LabView): string {
  return commands.some((command) => succeeded(command, CREATE))
    ? 'Now create another ConfigMap, with a new name.'
    : 'Now create a ConfigMap.';
}

export function controlPlane({ machines }: Scene): MachineSnapshot[] {
  return machines.filter(({ role }) => role === 'control-plane');
}

/** The running static pods with this name, including frozen ones. */
export function podsNamed(scene: Scene, name: string): StaticPodSnapshot[] {
  return staticPods(scene, name).filter(({ state }) => state === 'running');
}

/** The static pods with this name, running or not, on control-plane nodes that are powered on. */
export function staticPods(scene: Scene, name: string): StaticPodSnapshot[] {
  return controlPlane(scene).flatMap(({ isOn, pods }) =>
    isOn ? pods.filter((pod) => pod.name === name) : [],
  );
}

/** Counts the stacked etcd members that have a leader, or the API servers that are ready. */
export function countServing(scene: Scene, name: 'etcd' | 'kube-apiserver'): number {
  return podsNamed(scene, name).filter(
    ({ etcd, apiserver, isFrozen }) =>
      !isFrozen && (etcd?.leaderId !== undefined || apiserver?.isReady === true),
  ).length;
}

/** Counts the API servers that the load balancer considers healthy. */
export function countInRotation({ machines }: Scene): number {
  const units = machines.flatMap((machine) => machine.units);
  return units.flatMap(({ balancer }) => balancer?.servers ?? []).filter(({ isUp }) => isUp).length;
}

/** Counts the control-plane nodes that are powered off. */
export function countPoweredOff(scene: Scene): number {
  return controlPlane(scene).filter(({ isOn }) => !isOn).length;
}

/** The dedicated etcd hosts whose member isn't serving: off, stopped, frozen or still starting. */
export function membersDown({ machines }: Scene): MachineSnapshot[] {
  const members = machines.filter(({ role }) => role === 'etcd');
  return members.filter(
    ({ isOn, units }) =>
      !isOn || !units.some(({ name, etcd, isFrozen }) => name === 'etcd' && etcd && !isFrozen),
  );
}

export function countMembersDown(scene: Scene): number {
  return membersDown(scene).length;
}

/** Extends `message` if a node lacks the static pod's manifest, since waiting won't fix that. */
export function withManifestHint(message: string, scene: Scene, pod: string): string {
  const isMissing = ({ name, state, hasManifest }: StaticPodSnapshot): boolean =>
    name === pod && state === 'absent' && !hasManifest;
  const node = controlPlane(scene).find(({ isOn, pods }) => isOn && pods.some(isMissing));
  if (node === undefined) return message;
  const cause = `\`${pod}.yaml\` is missing from \`/etc/kubernetes/manifests\``;
  return `${message} On \`${node.name}\`, ${cause}. Move it back.`;
}

/**
 * Describes what is still unhealthy in a stacked control plane, or returns undefined if nothing is.
 */
export function findLoss(scene: Scene): string | undefined {
  const all = controlPlane(scene).length;
  const dark = countPoweredOff(scene);
  if (dark === 1) return 'One control-plane node is off.';
  if (dark > 1) return `${dark} of ${all} control-plane nodes are off.`;
  const members = countServing(scene, 'etcd');
  if (members < all)
    return withManifestHint(`Healthy etcd members: ${members} of ${all}.`, scene, 'etcd');
  const servers = countServing(scene, 'kube-apiserver');
  if (servers < all) {
    return withManifestHint(`Ready API servers: ${servers} of ${all}.`, scene, 'kube-apiserver');
  }
  const taken = countInRotation(scene);
  return taken < all ? `The load balancer has ${taken} of ${all} API servers up.` : undefined;
}
