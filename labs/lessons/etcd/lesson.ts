/**
 * The etcd lab, with a single API server. The reader finds an object, deletes its key, fills the
 * database, recovers and turns on encryption at rest. Checks read the NOSPACE alarm and stored
 * values from the members, and everything else from the command history.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { withoutConfigMap } from '../api-objects.ts';
import { findObject, hasRun, podsNamed, succeeded } from '../checks.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import { anyOrder } from '../needs.ts';
import { fileContains, keyExists, ensure, type Start } from '../starts.ts';
import { words } from './steps.ts';
import { checkYourTurn, leaked, noCopies } from './your-turn.ts';

const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const solutionOf = (step: string): readonly string[] =>
  words.steps.find(({ id }) => id === step)!.solution as string[];
const [limit = '', ...changes] = solutionOf('fill');
const CONFIG_MAPS = '/registry/configmaps/default/';
const smallQuota = fileContains('cp-1', MANIFEST, '--quota-backend-bytes=16000000', limit);

/**
 * The starting state in which a large object has filled etcd to its quota. If the reader has
 * already deleted that object, the repair frees some space and then creates it again.
 */
const full: readonly Start[] = [
  smallQuota,
  ensure(
    (view) => !isFull(view.scene) || findObject(view, `${CONFIG_MAPS}diary`) !== undefined,
    solutionOf('make-room').slice(0, -1).join('; '),
  ),
  ensure(({ scene }) => isFull(scene), changes.join('; ')),
];

const SAFE = '/registry/secrets/default/safe';
const safeExists = keyExists(SAFE, solutionOf('secret')[0]!);
const encrypt = solutionOf('encrypt').join('; ');

/**
 * Encryption at rest is on. The second entry keeps the edited manifest only if the first entry is
 * met, so a configuration that breaks the API server is undone.
 */
const encrypted: readonly Start[] = [
  ensure((view) => isEncrypted(view) && isServing(view.scene), encrypt),
  fileContains('cp-1', manifestPath('kube-apiserver'), '--encryption-provider-config', encrypt),
];

export const lesson: Lesson = {
  words,
  seed: 'etcd-1',
  topology: stackedTopology(1, 2),
  checks: {
    find: checkFind,
    secret: checkSecret,
    'delete-key': checkDeleteKey,
    fill: checkFill,
    'delete-object': checkDeleteObject,
    'make-room': checkMakeRoom,
    encrypt: checkEncrypt,
    'your-turn': checkYourTurn,
  },
  needs: anyOrder(words),
  starts: {
    'delete-key': [
      keyExists(
        '/registry/configmaps/default/shop',
        'kubectl create configmap shop --from-literal=password=hunter2',
      ),
    ],
    'delete-object': full,
    'make-room': [...full, withoutConfigMap('after')],
    encrypt: [smallQuota, safeExists],
    'your-turn': [smallQuota, safeExists, ...encrypted, noCopies, leaked],
  },
};

const GET = /kubectl\b.*\bget\b/;
const GET_ALL = /\bget\s+\S+\s*(-.*)?$/;
const CREATE = /kubectl\b.*\screate\b/;
const DELETE = /kubectl\b.*\sdelete\b/;
const GET_KEY = /etcdctl\b.*\bget\b.*\/registry\/configmaps\//;
const CREATE_SECRET = /kubectl\b.*\b(create\b.*\bsecret|apply)\b/;
const GET_SECRET = /etcdctl\b.*\bget\b.*\/registry\/secrets\b/;
const DELETE_KEY = /etcdctl\b.*\bdel\b.*\/registry\//;
const OBJECT_KEY = /\/registry\/([\w.-]+)\/(?:default\/([\w.-]+)|[\w./-]+)/;

const STILL_THERE =
  '`kubectl` still finds it. Check the key: `etcdctl del` prints 1 if it deleted one.';

/**
 * True if an `etcdctl` command named a real key. Its exit code isn't enough, because it succeeds
 * for a misspelled key too. Compaction erases a deleted key's history, so the key also counts if
 * the reader created an object with that name.
 */
function usesStoredKey(view: LabView, command: CommandRecord, verb: RegExp): boolean {
  if (!succeeded(command, verb)) return false;
  const [key = '', resource, name] = OBJECT_KEY.exec(command.line) ?? [];
  if (/--(prefix|from-key)\b|\$/.test(command.line) || view.history?.(key).length) return true;
  const isCreation = (one: CommandRecord): boolean =>
    succeeded(one, CREATE) && one.line.split(/[\s;]+/).includes(name ?? '');
  return /^(configmaps|secrets)$/.test(resource ?? '') && view.commands.some(isCreation);
}

function checkFind(view: LabView): string | undefined {
  const created = view.commands.findIndex((command) => succeeded(command, CREATE));
  if (created === -1) return 'You haven’t created an object yet.';
  if (view.commands.slice(created).some((one) => usesStoredKey(view, one, GET_KEY)))
    return undefined;
  return 'The object is stored. Now read its key with `etcdctl get` on `cp-1`.';
}

function checkSecret(view: LabView): string | undefined {
  const created = view.commands.findIndex((command) => succeeded(command, CREATE_SECRET));
  if (created === -1) return 'You haven’t created a Secret yet.';
  if (view.commands.slice(created).some((one) => usesStoredKey(view, one, GET_SECRET)))
    return undefined;
  return 'The Secret is stored. Now read its key with `etcdctl get` on `cp-1`.';
}

function checkDeleteKey(view: LabView): string | undefined {
  const { commands } = view;
  if (!hasRun(view, DELETE_KEY)) return 'You haven’t deleted a key with `etcdctl` yet.';
  const deleted = commands.findIndex((command) => usesStoredKey(view, command, DELETE_KEY));
  if (deleted === -1) return STILL_THERE;
  const asked = commands.slice(deleted).filter(({ line }) => GET.test(line));
  if (asked.length === 0) return 'Now get the object with `kubectl`.';
  // Accept a `get` that failed, or a listing of all the objects, as proof that the object is gone.
  if (asked.some(({ code, line }) => code !== 0 || GET_ALL.test(line))) return undefined;
  return STILL_THERE;
}

function checkFill({ scene, commands }: LabView): string | undefined {
  if ([scene, ...commands.map((command) => command.scene)].some(isFull)) return undefined;
  return 'The database hasn’t reached its quota yet.';
}

function checkDeleteObject({ scene, commands }: LabView): string | undefined {
  const whileFull = commands.filter((command) => isFull(command.scene));
  const deleted = whileFull.findIndex((command) => succeeded(command, DELETE));
  const isRefused = ({ code, line }: CommandRecord): boolean => code !== 0 && CREATE.test(line);
  if (deleted !== -1 && whileFull.slice(deleted).some(isRefused)) return undefined;
  if (!isFull(scene)) return 'The database is below its quota. Fill it first.';
  return deleted === -1
    ? 'You haven’t deleted anything since the database filled up.'
    : 'The object is deleted. Now try to create a small one.';
}

function checkMakeRoom({ scene, commands }: LabView): string | undefined {
  const wasFull = commands.findLastIndex((command) => isFull(command.scene));
  if (wasFull === -1) return 'You haven’t filled the database yet.';
  if (isFull(scene)) return 'The `NOSPACE` alarm is still active.';
  if (commands.slice(wasFull + 1).some((command) => succeeded(command, CREATE))) return undefined;
  return 'The alarm is cleared. Now create an object.';
}

function checkEncrypt(view: LabView): string | undefined {
  if (!isServing(view.scene)) {
    return 'The API server isn’t ready. If that lasts, read its log with `crictl logs` on `cp-1`.';
  }
  if (!view.history?.(SAFE).length) return 'Create the Secret `safe` first.';
  if (isEncrypted(view)) return undefined;
  return '`safe` is still unencrypted in etcd. Configure the API server, then rewrite it.';
}

function isEncrypted(view: LabView): boolean {
  return view.history?.(SAFE).at(-1)?.startsWith('k8s:enc:') ?? false;
}

function isServing(scene: Scene): boolean {
  return podsNamed(scene, 'kube-apiserver').some(({ apiserver }) => apiserver?.isReady === true);
}

function isFull(scene: Scene): boolean {
  return podsNamed(scene, 'etcd').some(({ etcd }) => etcd?.hasNoSpace === true);
}
