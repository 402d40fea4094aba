import type { Symptom } from './symptom.ts';
import { symptom as apiUnreachable } from './api-unreachable.ts';
import { symptom as controlPlaneNotReady } from './control-plane-not-ready.ts';
import { symptom as customSchedulerPending } from './custom-scheduler-pending.ts';
import { symptom as deploymentNeverStarts } from './deployment-never-starts.ts';
import { symptom as joinFails } from './join-fails.ts';
import { symptom as kubectlLockedOut } from './kubectl-locked-out.ts';
import { symptom as nodePortFails } from './node-port-fails.ts';
import { symptom as rolloutStuck } from './rollout-stuck.ts';
import { symptom as scaleUpFails } from './scale-up-fails.ts';
import { symptom as serviceUnreachable } from './service-unreachable.ts';
import { symptom as workerNotReady } from './worker-not-ready.ts';
import { symptom as writeRejected } from './write-rejected.ts';

/** In course order. */
export const symptoms: readonly Symptom[] = [
  scaleUpFails,
  nodePortFails,
  apiUnreachable,
  writeRejected,
  rolloutStuck,
  workerNotReady,
  serviceUnreachable,
  controlPlaneNotReady,
  deploymentNeverStarts,
  joinFails,
  kubectlLockedOut,
  customSchedulerPending,
];
