import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';

type FocusName = Exclude<NonNullable<StepText['focus']>[number], `${string}/${string}`>;

/** A page may not load the lessons' kit. The type keeps this table complete. */
const IS_ON_WORKERS: Readonly<Record<FocusName, boolean>> = {
  etcd: false,
  'kube-apiserver': false,
  'kube-scheduler': false,
  'kube-controller-manager': false,
  haproxy: false,
  kubelet: true,
  containerd: true,
  'kube-proxy': true,
  tunnel: true,
  pods: true,
};

export const FOCUS_NAMES = Object.keys(IS_ON_WORKERS) as FocusName[];

export function showsWorkers(focus: readonly string[]): boolean {
  return FOCUS_NAMES.some((name) => IS_ON_WORKERS[name] && focus.includes(name));
}
