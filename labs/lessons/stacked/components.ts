/* Checks for the steps that stop one component at a time: an etcd member, then an API server. */
import type { Scene } from '../../observers/scene-shape.ts';
import { staticPods } from '../kit/checks/checks.ts';
import { isNodeReady } from '../kit/checks/node-status.ts';
import {
  anyOf,
  explainFailure,
  facts,
  look,
  once,
  output,
  type RunCheck,
} from '../kit/tasks/index.ts';
import type { Fact } from '../kit/tasks/index.ts';

export const controlPlanePods: RunCheck = look('kube-system:pods', {
  what: 'the control plane’s pods',
  shows: /(etcd|kube-apiserver)-cp-\d/,
});

/** A look that may fail once, if the load balancer picks an API server that has just gone. */
function lookDuringFailover(object: string, fact?: Fact): RunCheck {
  return anyOf(look(object, fact), { judgeRun: explainFailure });
}

export const etcdHealth: RunCheck = output({
  by: /etcdctl (endpoint (health|status)|member list)/,
  about: [/ endpoint /, 'The member list doesn’t say who’s healthy. Use `endpoint health`.'],
  what: 'that all three members are healthy',
  shows: (text) =>
    new Set(text.match(/(cp-|10\.0\.0\.2)\d:2379/g)).size >= 3 && !/unhealthy|Error:/.test(text),
  tip: 'Ask all three, with `--cluster`.',
});

/** Counts a static pod's instances that the reader has stopped, even if still shutting down. */
export function countStopped(scene: Scene, name: string): number {
  return staticPods(scene, name).filter((pod) => !pod.hasManifest || pod.isFrozen).length;
}

export const listedNotReady = once(
  (view) => !isNodeReady(view, 'cp-2'),
  'That was too soon. Give it a minute, then list them again.',
  lookDuringFailover('nodes/cp-2', facts.nodeStatus),
);

export const listedReady = once(
  (view) => isNodeReady(view, 'cp-2'),
  'That was too soon. List them again once all three API servers are back.',
  look('nodes'),
);
