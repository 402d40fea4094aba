/**
 * The kube-apiserver lab: authentication, RBAC, validation, watches and an outage. The requests
 * are the point here, so most checks read command lines; the last ones also inspect the cluster as
 * it was when each command exited.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import {
  countServing,
  findLostSite,
  hasRun,
  inspectedThenReached,
  podsNamed,
  visitedWorkers,
  succeeded,
} from '../checks.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import { anyOrder } from '../needs.ts';
import { asSpecified } from '../specs.ts';
import { answering, keyExists, ensure, manifestMoved } from '../starts.ts';
import { words } from './steps.ts';
import { checkYourTurn, yourTurnStarts } from './your-turn.ts';

const hours = keyExists(
  '/registry/configmaps/default/opening-hours',
  'kubectl create configmap opening-hours --from-literal=monday=9-17',
);

/** Deletes the `menu` ConfigMap if the reader has made one, so that the solution can create it. */
const noMenu = ensure(({ commands }) => {
  const last = commands.findLast((command) => succeeded(command, /\b(create|delete)\b.*\bmenu\b/));
  return last === undefined || !CREATE.test(last.line);
}, 'kubectl delete configmap menu');

const role = asSpecified({
  key: '/registry/clusterroles/node-reader',
  target: 'clusterrole node-reader',
  fields: { 'rules.0.resources': ['nodes'], 'rules.0.verbs': ['get', 'list'] },
});
const binding = asSpecified({
  key: '/registry/clusterrolebindings/alice-reads-nodes',
  target: 'clusterrolebinding alice-reads-nodes',
  fields: { 'roleRef.name': 'node-reader', 'subjects.0.kind': 'User', 'subjects.0.name': 'alice' },
});

export const lesson: Lesson = {
  words,
  seed: 'apiserver-1',
  topology: stackedTopology(1, 2),
  checks: {
    stranger: checkStranger,
    'wrong-proof': (view) =>
      hasRun(view, WITH_TOKEN) ? undefined : 'You haven’t sent a bearer token yet.',
    right: checkRight,
    checked: checkChecked,
    watch: checkWatch,
    shut: checkShut,
    open: checkOpen,
    'your-turn': checkYourTurn,
  },
  needs: anyOrder(words),
  starts: {
    right: [role, binding],
    watch: [hours, noMenu],
    shut: [hours, answering],
    open: [hours, manifestMoved('cp-1', 'kube-apiserver')],
    'your-turn': yourTurnStarts,
  },
};

/** curl's exit code when it can't verify the server's certificate. */
const BAD_CERTIFICATE = 60;
const ASK = /curl\b.*:6443/;
const WITH_TOKEN = /curl\b.*Authorization: *Bearer.*:6443|curl\b.*:6443.*Authorization: *Bearer/;
const CREATE = /kubectl\b.*\screate\b.*\b(cm|configmap)\b/;
/**
 * Matches the creation of a ConfigMap with an invalid name. The exit code alone isn't enough,
 * because a create also fails on a duplicate name, or in authorization or admission.
 */
const CREATE_INVALID = /\screate\b.*\s(cm|configmap)\s(.*\s)?(?!-)\S*[A-Z_]/;
const BIND = /kubectl\b.*\b(create\b.*rolebinding|apply)\b/;
const AS_OTHER = /kubectl\b(?=.*\bget\b).*--as\b/;
const STOP_CONTAINER = /crictl\b.*\b(stop|stopp|rm|rmp)\b/;

function checkStranger(view: LabView): string | undefined {
  const asked = view.commands.some(
    (command) => succeeded(command, ASK) && !WITH_TOKEN.test(command.line),
  );
  if (asked) return undefined;
  const last = view.commands.findLast(({ line }) => ASK.test(line));
  return last?.code === BAD_CERTIFICATE
    ? '`curl` can’t verify the API server’s certificate. Add `-k`.'
    : 'You haven’t sent the API server a request with `curl` yet.';
}

function checkRight({ commands }: LabView): string | undefined {
  const bound = commands.findIndex((command) => succeeded(command, BIND));
  if (bound === -1) return 'You haven’t created a role binding yet.';
  if (commands.slice(bound).some((command) => succeeded(command, AS_OTHER))) return undefined;
  return 'The binding exists. Now list the nodes as its user, with `--as`.';
}

function checkChecked(view: LabView): string | undefined {
  const refused = view.commands.some(({ code, line }) => code !== 0 && CREATE_INVALID.test(line));
  if (!refused) return 'No ConfigMap has failed validation yet. Try an uppercase name.';
  const created = view.commands.findIndex((command) => succeeded(command, CREATE));
  if (created === -1) return 'That was rejected. Now create one with a valid name.';
  if (view.commands.slice(created).some((one) => succeeded(one, /etcdctl\b.*\bget\b/)))
    return undefined;
  return 'Run `etcdctl get` on `cp-1` to see which one was stored.';
}

/**
 * The reader must create a ConfigMap while running a watch. Their watch is detected by the API
 * server having more open watches than the lowest number seen so far.
 */
function checkWatch({ scene, commands }: LabView): string | undefined {
  const whole = commands.filter((command) => countServing(command.scene, 'kube-apiserver') > 0);
  const needed = Math.min(...whole.map((command) => countWatches(command.scene)));
  const isWatched = (at: Scene): boolean => countWatches(at) > needed;
  if (commands.some((command) => succeeded(command, CREATE) && isWatched(command.scene))) {
    return undefined;
  }
  return isWatched(scene)
    ? 'The watch is running. Now create a ConfigMap.'
    : 'You aren’t watching ConfigMaps. Start a watch in the background.';
}

function countWatches(scene: Scene): number {
  const servers = podsNamed(scene, 'kube-apiserver');
  return servers.reduce((sum, { apiserver }) => sum + (apiserver?.watches ?? 0), 0);
}

function checkShut(view: LabView): string | undefined {
  const isShut = ({ scene }: CommandRecord): boolean =>
    podsNamed(scene, 'kube-apiserver').length === 0;
  const without = view.commands.filter(isShut);
  const stopped = without.findIndex(hasStoppedSite);
  const answered = without.findLastIndex(
    (command) => command.code === 0 && visitedWorkers(command).length > 0,
  );
  if (stopped !== -1 && answered >= stopped) return undefined;
  if (podsNamed(view.scene, 'kube-apiserver').length > 0) {
    return 'The API server is still running. Move its manifest on `cp-1`.';
  }
  if (stopped === -1) return 'The API server is down. Now stop nginx on `worker-1`.';
  return 'You stopped nginx. Wait a few seconds, then run `curl http://worker-1/`.';
}

/**
 * True if the command stopped the nginx container. The exit code isn't enough: a line that ends
 * with `curl` can fail if nginx is in a long restart back-off, so a site that is down counts too.
 */
function hasStoppedSite(command: CommandRecord): boolean {
  if (succeeded(command, STOP_CONTAINER)) return true;
  return STOP_CONTAINER.test(command.line) && findLostSite(command.scene) !== undefined;
}

function checkOpen(view: LabView): string | undefined {
  const shut = view.commands.findIndex(
    ({ scene }) => podsNamed(scene, 'kube-apiserver').length === 0,
  );
  if (shut === -1) return 'You haven’t stopped the API server yet.';
  const isReady = (scene: Scene): boolean => countServing(scene, 'kube-apiserver') > 0;
  const isLook = (command: CommandRecord, at: number): boolean =>
    at >= shut && succeeded(command, /kubectl\b.*\bget\b/);
  if (inspectedThenReached(view, isLook, isReady)) return undefined;
  return isReady(view.scene)
    ? 'The API server is back. List the ConfigMaps.'
    : 'The API server isn’t ready yet.';
}
