/** What the checks of several lessons ask of a cluster, and of the commands that ran in it. */
import type { SeenMachine, SeenObject, SeenPod, Scene } from '../topology/scene-shape.ts';
import type { CommandRecord, LabView } from './lesson.ts';

/** `$?` of what ^C has ended. A watch ends in no other way. */
const INTERRUPTED = 130;
const WATCH = /kubectl\b.*\s(-w|--watch)\b/;

/** True where a command line of that form succeeded, or was a watch that the reader has ended. */
export function worked({ code, line: typed }: CommandRecord, line: RegExp): boolean {
  const isDone = code === 0 || (code === INTERRUPTED && WATCH.test(typed));
  return isDone && line.test(typed);
}

/** True where a command line of that form has ever succeeded. */
export function hasRun(view: LabView, line: RegExp): boolean {
  return view.commands.some((command) => worked(command, line));
}

/**
 * True if the reader ran a command that `isLook` accepts, and the cluster reached a state then or
 * later. Use it when a step ends with a look at the cluster, which a quick reader takes a few
 * seconds early. `isLook` must only accept commands that follow the step's action.
 */
export function lookedThenReached(
  { commands, scene }: LabView,
  isLook: (command: CommandRecord, at: number) => boolean,
  isReached: (scene: Scene) => boolean,
): boolean {
  const at = commands.findIndex(isLook);
  return at !== -1 && (isReached(scene) || commands.slice(at).some((one) => isReached(one.scene)));
}

/**
 * The earliest that a silent node's pods are evicted: a 50 s grace period from a heartbeat that may
 * be 10 s old, then the 300 s toleration. Units: microseconds
 */
export const EARLIEST_EVICTION_US = 340_000_000;

/**
 * The workers whose web servers a command line asked for a page, whether one came or not: by name,
 * by address, or as `localhost` on the worker itself.
 */
export function visitedWorkers({ line, machine, scene }: CommandRecord): SeenMachine[] {
  const [, before = '', visit = ''] = /^(.*?)\bcurl\b(.*)$/s.exec(line) ?? [];
  const isLocal = /\b(localhost|127\.0\.0\.1)\b/.test(visit);
  const from = /\bssh\s+(\S+)/.exec(before)?.[1] ?? machine;
  const words = (isLocal ? from : visit).split(/[^\w.-]+/);
  return scene.machines.filter(
    ({ role, name, address }) =>
      role === 'worker' && (words.includes(name) || words.includes(address)),
  );
}

/** A worker whose web site is gone while the machine runs. Errors: undefined where there is none */
export function findLostSite({ machines }: Scene): SeenMachine | undefined {
  return machines.find(isLostSite);
}

export function isLostSite({ isOn, application }: SeenMachine): boolean {
  return isOn && application?.isAnswering === false;
}

/** What a check sees in the moment in which a command ended. */
export function viewAt(commands: readonly CommandRecord[], at: number): LabView {
  return { scene: commands[at]!.scene, commands: commands.slice(0, at) };
}

/**
 * An object of the API as it is now, by its key in etcd: `/registry/deployments/default/shop`.
 * Nodes lie in `/registry/minions/`, Services in `/registry/services/specs/`.
 *
 * Errors:  undefined where there is none
 */
export function findObject(view: LabView, key: string): SeenObject | undefined {
  return view.object?.(key);
}

/**
 * How many copies a Deployment is to have.
 *
 * Errors:  undefined where there is no such Deployment, and in a view of the past
 */
export function copiesWanted(view: LabView, deployment: string): number | undefined {
  const object = findObject(view, `/registry/deployments/default/${deployment}`);
  return object && Number(object.spec?.['replicas'] ?? 1);
}

/** Command lines that ask for the nodes, and for pods. */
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

/** Command lines after which a Deployment has other pods than before. */
export const CHANGE_COPIES = /kubectl\b.*\s(delete|restart|scale)\b/;

/** Command lines that create an object. */
export const CREATE = /kubectl\b.*\screate\b/;

/** Asks for a ConfigMap. Its name has to be new where the reader has created one too early. */
export function askForConfigMap({ commands }: LabView): string {
  return commands.some((command) => worked(command, CREATE))
    ? 'Now create another ConfigMap, with a new name.'
    : 'Now create a ConfigMap.';
}

export function controlPlane({ machines }: Scene): SeenMachine[] {
  return machines.filter(({ role }) => role === 'control-plane');
}

/** The static pods with a name that run, frozen ones too. */
export function podsNamed(scene: Scene, name: string): SeenPod[] {
  return staticPods(scene, name).filter(({ state }) => state === 'running');
}

/** The static pods with a name on the control-plane nodes that are on, running or not. */
export function staticPods(scene: Scene, name: string): SeenPod[] {
  return controlPlane(scene).flatMap(({ isOn, pods }) =>
    isOn ? pods.filter((pod) => pod.name === name) : [],
  );
}

/** How many stacked members know a leader, or API servers are ready. */
export function countServing(scene: Scene, name: 'etcd' | 'kube-apiserver'): number {
  return podsNamed(scene, name).filter(
    ({ etcd, apiserver, isFrozen }) =>
      !isFrozen && (etcd?.leaderId !== undefined || apiserver?.isReady === true),
  ).length;
}

/** How many API servers the balancer sends requests to. */
export function countInRotation({ machines }: Scene): number {
  const units = machines.flatMap((machine) => machine.units);
  return units.flatMap(({ balancer }) => balancer?.servers ?? []).filter(({ isUp }) => isUp).length;
}

/** How many control-plane machines are off. */
export function countOff(scene: Scene): number {
  return controlPlane(scene).filter(({ isOn }) => !isOn).length;
}

/** The members on machines of their own that serve nobody: off, stopped, frozen, or starting. */
export function membersDown({ machines }: Scene): SeenMachine[] {
  const members = machines.filter(({ role }) => role === 'etcd');
  return members.filter(
    ({ isOn, units }) =>
      !isOn || !units.some(({ name, etcd, isFrozen }) => name === 'etcd' && etcd && !isFrozen),
  );
}

export function countMembersDown(scene: Scene): number {
  return membersDown(scene).length;
}

/** Adds where a static pod's manifest is missing, if anywhere, since waiting won't fix that. */
export function withCause(message: string, scene: Scene, pod: string): string {
  const isMissing = ({ name, state, hasManifest }: SeenPod): boolean =>
    name === pod && state === 'absent' && !hasManifest;
  const node = controlPlane(scene).find(({ isOn, pods }) => isOn && pods.some(isMissing));
  if (node === undefined) return message;
  const cause = `\`${pod}.yaml\` is missing from \`/etc/kubernetes/manifests\``;
  return `${message} On \`${node.name}\`, ${cause}. Move it back.`;
}

/**
 * What a stacked control plane still lacks, for the reader.
 *
 * Errors:  undefined where all machines, members and API servers serve
 */
export function findLoss(scene: Scene): string | undefined {
  const all = controlPlane(scene).length;
  const dark = countOff(scene);
  if (dark === 1) return 'One control-plane node is off.';
  if (dark > 1) return `${dark} of ${all} control-plane nodes are off.`;
  const members = countServing(scene, 'etcd');
  if (members < all) return withCause(`Healthy etcd members: ${members} of ${all}.`, scene, 'etcd');
  const servers = countServing(scene, 'kube-apiserver');
  if (servers < all) {
    return withCause(`Ready API servers: ${servers} of ${all}.`, scene, 'kube-apiserver');
  }
  const taken = countInRotation(scene);
  return taken < all ? `The load balancer has ${taken} of ${all} API servers up.` : undefined;
}
