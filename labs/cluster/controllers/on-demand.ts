// Controllers that most labs never need. Their code is loaded when there is first work for them.
import {
  BOOTSTRAP_SECRET_TYPE,
  configMapKind,
  csrKind,
  persistentVolumeClaimKind,
  persistentVolumeKind,
  secretKind,
  statefulSetKind,
  type ConfigMap,
  type Kind,
  type KubeObject,
  type Secret,
} from '../api/index.ts';
import type { Controller, ControllerContext } from '../client/controller/index.ts';
import { awaitKindUsed } from '../client/on-demand-kinds/index.ts';
import { Condition, loadModule, wait, type Task } from '../kernel/index.ts';
import type * as bootstrap from './bootstrap/index.ts';
import type * as certificates from './certificates/index.ts';
import type * as volumes from './persistent-volume/index.ts';

type Trigger = readonly [Kind, (object: KubeObject) => boolean];

const anyCsr: Trigger = [csrKind, () => true];
const anyToken: Trigger = [secretKind, (secret: Secret) => secret.type === BOOTSTRAP_SECRET_TYPE];
/**
 * Also start the bootstrap signer if cluster-info has signatures. They need removing if the last
 * token was deleted while no controller manager was running.
 */
const anySignature: Trigger = [
  configMapKind,
  ({ metadata, data = {} }: ConfigMap) =>
    metadata.name === 'cluster-info' && Object.keys(data).length > 1,
];

export const onDemandControllers: readonly Controller[] = [
  {
    ...csrController('signing'),
    isOn: ({ signingFiles }) => !signingFiles.includes(''),
  },
  csrController('approving'),
  csrController('cleaner'),
  tokenController('bootstrap-signer', [anyToken, anySignature]),
  tokenController('token-cleaner', [anyToken]),
  {
    name: 'statefulset-controller',
    account: 'statefulset-controller',
    *start(context) {
      yield* awaitKindUsed(context.informers, statefulSetKind);
      const { start } = yield* loadModule('statefulset-controller');
      yield* start(context);
    },
  },
  {
    ...volumeController('persistentvolume-binder-controller', 'persistent-volume-binder'),
    eventSource: 'persistentvolume-controller',
  },
  volumeController('persistentvolumeclaim-protection-controller', 'pvc-protection-controller'),
  volumeController('persistentvolume-protection-controller', 'pv-protection-controller'),
];

function volumeController(name: string, account: keyof typeof volumes.starters): Controller {
  return {
    name,
    account,
    *start(context) {
      yield* awaitKindUsed(context.informers, persistentVolumeClaimKind, persistentVolumeKind);
      const { starters } = yield* loadModule('volume-controllers');
      yield* starters[account](context, name);
    },
  };
}

function csrController(job: keyof typeof certificates.starters): Controller {
  const name = `certificatesigningrequest-${job}-controller`;
  return {
    name,
    account: 'certificate-controller',
    *start(context) {
      yield* awaitWork(context, [anyCsr]);
      const { starters } = yield* loadModule('csr-controllers');
      yield* starters[job](context, name);
    },
  };
}

function tokenController(
  account: keyof typeof bootstrap.starters,
  triggers: readonly Trigger[],
): Controller {
  const name = `${account}-controller`;
  return {
    name,
    account,
    *start(context) {
      yield* awaitWork(context, triggers);
      const { starters } = yield* loadModule('token-controllers');
      yield* starters[account](context, name);
    },
  };
}

function* awaitWork({ informers }: ControllerContext, triggers: readonly Trigger[]): Task<void> {
  const found = new Condition();
  let hasWork = false;
  for (const [kind, matches] of triggers) {
    const check = (object: KubeObject): void => {
      if (hasWork || !matches(object)) return;
      hasWork = true;
      found.notify();
    };
    informers.of(kind).onEvent({ onAdd: check, onUpdate: (_old, object) => check(object) });
  }
  if (!hasWork) yield* wait(found.changed);
}
