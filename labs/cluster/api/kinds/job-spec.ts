import type { MetaSelector } from '../meta-selector.ts';
import type { KubeObject } from '../object.ts';
import type { PodTemplate } from './pod-template.ts';
import type { WorkloadCondition } from './replica-set.ts';

/** Runs pods until the required number of them succeed. */
export interface Job extends KubeObject {
  spec: JobSpec;
  status?: JobStatus;
}

export interface JobSpec {
  /** The maximum number of pods running at once. */
  parallelism?: number;
  /** The number of pods that must succeed. If unset, one successful pod is enough. */
  completions?: number;
  completionMode?: 'NonIndexed' | 'Indexed';
  activeDeadlineSeconds?: number;
  backoffLimit?: number;
  ttlSecondsAfterFinished?: number;
  suspend?: boolean;
  podReplacementPolicy?: 'TerminatingOrFailed' | 'Failed';
  manualSelector?: boolean;
  managedBy?: string;
  selector?: MetaSelector;
  template: PodTemplate;
}

export interface JobStatus {
  conditions?: JobCondition[];
  startTime?: string;
  completionTime?: string;
  active?: number;
  ready?: number;
  terminating?: number;
  succeeded?: number;
  failed?: number;
  /** Ranges of indexes, such as `0-2,5`. */
  completedIndexes?: string;
  /** UIDs of finished pods that aren't counted yet because their finalizers are being removed. */
  uncountedTerminatedPods?: { succeeded?: string[]; failed?: string[] };
}

export interface JobCondition extends WorkloadCondition {
  lastProbeTime?: string;
}

/** Blocks a pod's deletion until the Job controller has counted its result. */
export const JOB_TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking';
/** The annotation and label that hold a pod's index in an Indexed Job. */
export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index';

/** The label that a Job's generated selector matches. */
export const CONTROLLER_UID_LABEL = 'batch.kubernetes.io/controller-uid';

/** The labels added to a Job's pods, under both their prefixed and their legacy keys. */
export function generatedLabels(name: string, uid: string): Record<string, string> {
  return {
    [CONTROLLER_UID_LABEL]: uid,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'job-name': name,
  };
}

export function hasJobCondition({ status }: Job, type: string): boolean {
  return status?.conditions?.some((one) => one.type === type && one.status === 'True') ?? false;
}

export function isJobFinished(job: Job): boolean {
  return hasJobCondition(job, 'Complete') || hasJobCondition(job, 'Failed');
}
