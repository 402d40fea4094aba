/* The steps that lose a container's data, and keep it in a claim and in a StatefulSet's claims. */
import { parseTimestamp } from '../../cluster/api/index.ts';
import { findPod, livePods, wallSecondsOf } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, exists, holds, needsObject, run, see } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { kubectlOn, matches, ran, requested } from '../kit/checks/programs.ts';
import { countStarts } from './pod-events.ts';
import { CACHE_CLAIM, DB, isProvisionerUp } from './starts.ts';
import { findClaim, findVolumeOf } from './volumes.ts';

const STOP_SCRATCH = /kubectl (exec .*\bscratch\b.*\b(kill|shutdown)|delete .*\bscratch)\b/i;
const EVENTS = /kubectl (describe|(get )?events?)\b/;
const PROVISIONER_DOWN =
  'The provisioner isn’t running. Scale `lab-provisioner` in `kube-system` back to one replica.';

/** Matches `redis-cli` commands in a pod. An interactive session could have run any of them. */
export function redisIn(pod: string, commands: string): RegExp {
  return new RegExp(
    String.raw`kubectl exec .*\b${pod}\b.*(\b(${commands})\b|\b((ba)?sh|redis-cli)$)`,
    'i',
  );
}

const deletedPod =
  (name: string) =>
  (program: ProgramRun): boolean =>
    requested(program, new RegExp(`^DELETE .*/pods/${name}`));
const sawEvent = (reason: string) =>
  ranOnce((one) => ran(one, EVENTS) && one.output.includes(reason));

export const noVolume: Checklist = {
  tasks: [
    holds((view) => countStarts(view, 'scratch.') > 0),
    run(redisIn('scratch', 'm?set|incr')),
    { isProgram: (one) => matches(one, STOP_SCRATCH) },
    see(
      redisIn('scratch', 'get|keys'),
      ({ code, output }) => code === 0 && !output.includes('hello'),
      'It hasn’t restarted yet. Try again in a few seconds.',
    ),
  ],
};

export const pendingClaim: Checklist = {
  tasks: [
    holds((view) => !findPod(view, 'scratch')),
    ranOnce((one) => ran(one, kubectlOn('get|describe', 'sc|storageclass(es)?'))),
    exists(CACHE_CLAIM),
    ranOnce(
      (one) =>
        ran(one, EVENTS) &&
        /WaitForFirstConsumer|Bound/.test(one.output) &&
        /pvc|claim|cache-data/i.test(one.command + one.output),
    ),
  ],
};

export const claim: Checklist = {
  requires: needsObject(CACHE_CLAIM, 'the claim in `claim.yaml`'),
  tasks: [
    added(holds(hasScaledProvisioner, adviseStartOver)),
    holds((view) => livePods(view, 'cache-').length > 0),
    added(sawEvent('ExternalProvisioning')),
    { check: checkBound, isWaiting: (_, view) => isProvisionerUp(view) },
  ],
};

/** Whether the claim got no volume before the reader scaled the provisioner. */
function hasScaledProvisioner(view: LabView): boolean {
  const scaled = view.programs.find((one) => requested(one, /^(PATCH|PUT) .*\/lab-provisioner\b/));
  const provisioned = parseTimestamp(findVolumeOf(view, 'cache-data')?.metadata.creationTimestamp);
  return scaled !== undefined && (provisioned ?? Infinity) >= wallSecondsOf(scaled.scene);
}

function adviseStartOver(view: LabView): string | undefined {
  return findVolumeOf(view, 'cache-data')
    ? 'The provisioner has already done its job. To see a claim wait, start again with ' +
        '`kubectl delete -f cache.yaml -f claim.yaml; kubectl apply -f claim.yaml`.'
    : undefined;
}

function checkBound(view: LabView): string | undefined {
  const isBound = findClaim(view, 'cache-data')?.status?.phase === 'Bound';
  if (isBound && countStarts(view, 'cache-') > 0) return undefined;
  return isProvisionerUp(view) ? 'The provisioner is back. Wait for the volume and the pod.' : '';
}

export const outlive: Checklist = {
  requires: needsObject('/registry/deployments/default/cache', 'the Deployment in `cache.yaml`'),
  tasks: [
    run(redisIn('cache', 'set|incr')),
    {
      isProgram: (one) =>
        deletedPod('cache-')(one) || ran(one, /kubectl rollout restart .*\bcache\b/),
    },
    see(
      redisIn('cache', 'get|incr|keys'),
      ({ code, output }) => code === 0 && /\w/.test(output.replace('(nil)', '')),
      'That found nothing. Use the key that you set, once the new pod is running.',
    ),
    added(
      ranOnce(
        (one) =>
          ran(one, kubectlOn('describe|get', 'pv|persistentvolumes?')) &&
          one.output.includes('worker-1'),
      ),
    ),
  ],
};

export const statefulSet: Checklist = {
  tasks: [
    holds(
      (view) => countStarts(view, 'db-0.') > 0,
      (view) =>
        findObject(view, DB) && (isProvisionerUp(view) ? '`db-0` is starting.' : PROVISIONER_DOWN),
    ),
    run(redisIn('db-0', 'incr')),
    { isProgram: deletedPod('db-0') },
    run(redisIn('db-0', 'incr|get')),
  ],
};
