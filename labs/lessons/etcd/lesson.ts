/**
 * The etcd lab, with a single API server. The reader finds an object, deletes its key, fills the
 * database, recovers and turns on encryption at rest. Checks read the NOSPACE alarm and stored
 * values from the members, and everything else from the programs that ran.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { withoutConfigMap } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import { countServing, findObject } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { fileContains, keyExists, ensure, type Start } from '../kit/starts/starts.ts';
import {
  CONFIG,
  encrypt,
  encryptionKey,
  hasKey,
  isEncrypted,
  PROVIDER_FLAG,
} from './encryption.ts';
import { deleteKey, find, SAFE, secret, SHOP } from './keys.ts';
import { deleteObject, DIARY, fill, isFull, makeRoom, QUOTA_FLAG } from './quota.ts';
import { words } from './steps.ts';
import { leaked, noCopies, yourTurn } from './your-turn.ts';

const solutionOf = (step: string): readonly string[] =>
  words.steps.find(({ id }) => id === step)!.solution as string[];
const [limit = '', restart = '', ...changes] = solutionOf('fill');

/** The edited manifest is kept only if etcd runs with it, since it may have other mistakes. */
const smallQuota: readonly Start[] = [
  ensure(
    ({ scene }) => scene.machines.some(({ pods }) => pods.some(({ etcd }) => etcd)),
    'sleep 10',
  ),
  fileContains('cp-1', manifestPath('etcd'), QUOTA_FLAG, `${limit}; ${restart}`),
];

/**
 * The starting state in which a large object has filled etcd to its quota. If the reader has
 * already deleted that object, the repair frees some space and then creates it again.
 */
const full: readonly Start[] = [
  ...smallQuota,
  ensure(
    (view) => !isFull(view.scene) || findObject(view, DIARY) !== undefined,
    [...solutionOf('make-room').slice(0, 2), 'ssh cp-1 etcdctl alarm disarm'].join('; '),
  ),
  ensure(({ scene }) => isFull(scene), changes.join('; ')),
];

const safeExists = keyExists(SAFE, solutionOf('secret')[0]!);
const keyInstalled = ensure(
  (view) => hasKey(view.file?.('cp-1', CONFIG)),
  solutionOf('encryption-key').join('; '),
);
const turnOn = solutionOf('encrypt').join('; ');

/**
 * Encryption at rest is on. The last entry keeps the edited manifest only if the one before it is
 * met, so a configuration that breaks the API server is undone.
 */
const encrypted: readonly Start[] = [
  keyInstalled,
  ensure((view) => isEncrypted(view) && countServing(view.scene, 'kube-apiserver') > 0, turnOn),
  fileContains('cp-1', manifestPath('kube-apiserver'), PROVIDER_FLAG, turnOn),
];

export const lesson: Lesson = {
  words,
  seed: 'etcd-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    find,
    secret,
    'delete-key': deleteKey,
    fill,
    'delete-object': deleteObject,
    'make-room': makeRoom,
    'encryption-key': encryptionKey,
    encrypt,
    'your-turn': yourTurn,
  }),
  starts: {
    'delete-key': [keyExists(SHOP, solutionOf('find')[0]!)],
    'delete-object': full,
    'make-room': [...full, withoutConfigMap('after')],
    'encryption-key': smallQuota,
    encrypt: [...smallQuota, safeExists, keyInstalled],
    'your-turn': [...smallQuota, safeExists, ...encrypted, noCopies, leaked],
  },
};
