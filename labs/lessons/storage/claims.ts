/* The checks for claims, and for the volumes that the provisioner creates for them. */
import { isReady, livePods } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  briefly,
  condition,
  exists,
  facts,
  goal,
  miss,
  replicas,
  waiting,
  type Fact,
  type StateCheck,
} from '../kit/tasks/index.ts';
import { countStarts } from './pod-events.ts';
import { findClaim, findVolumeOf } from './volumes.ts';

export const CACHE_DATA = 'persistentvolumeclaims/cache-data';

export const defaultClass: Fact = {
  what: 'which one is the default',
  shows: /\(default\)|IsDefaultClass: +Yes|is-default-class/,
  field: /annotations/,
};

/** A reader who comes back to this step finds the claim bound, and its events may have expired. */
export const waitsForPod = facts.event(
  'why it has no volume',
  /WaitForFirstConsumer|waiting for first consumer|^Status: +Bound/m,
);

export const waitsForProvisioner = facts.event(
  'what it’s waiting for now',
  /ExternalProvisioning|external provisioner/,
);

export const location: Fact = {
  what: 'where the data is',
  shows: /\bworker-\d|\/var\/lib\/lab-storage/,
  tip: '`kubectl describe` has `Node Affinity` and `Path`.',
};

const isProvisionerWanted = (view: LabView): boolean =>
  Boolean(
    findObject(view, '/registry/deployments/kube-system/lab-provisioner')?.spec?.['replicas'],
  );

const scaledToZero = replicas('kube-system:deployments/lab-provisioner', 0);
const TOO_LATE = miss(
  'The provisioner has already done its job. To see a claim wait, start again with ' +
    '`kubectl delete -f cache.yaml -f claim.yaml; kubectl apply -f claim.yaml`.',
);

export const provisionerStopped: StateCheck = {
  ...scaledToZero,
  what: '`lab-provisioner` scaled to zero',
  judge: (view, since) =>
    findVolumeOf(view, 'cache-data') ? TOO_LATE : scaledToZero.judge(view, since),
};

export const cacheStarted = goal((view, { programs }) => {
  const isBound = findClaim(view, 'cache-data')?.status?.phase === 'Bound';
  if (isBound && countStarts(view, 'cache-') > 0) return undefined;
  if (isProvisionerWanted(view)) {
    return waiting('The provisioner is back. Wait for the volume and the pod.');
  }
  const hasTried = programs.some(({ requests }) => requests.some(({ method }) => method !== 'GET'));
  return hasTried ? 'The pod needs its volume, and nothing is there to create one.' : '';
});

export const cacheRunning = briefly(
  condition('the `cache` pod running', (view) => livePods(view, 'cache-').some(isReady)),
);

export const dbStarted = exists('statefulsets/db', (_, view) => {
  if (countStarts(view, 'db-0.') > 0) return undefined;
  return isProvisionerWanted(view)
    ? waiting('`db-0` is starting.')
    : 'The provisioner isn’t running. Scale `lab-provisioner` in `kube-system` to one replica.';
});
