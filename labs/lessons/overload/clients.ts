/* The state of the lab's two misbehaving clients. */
import {
  parseTimestamp,
  type ConfigMap,
  type KubeObject,
  type Pod,
} from '../../cluster/api/index.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { isReady, listObjects, readObject, wallSecondsOf } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { serviceAccount } from './containment.ts';

export const DAEMON_SET = 'monitoring:daemonsets/node-agent';
export const AGENT = serviceAccount('monitoring', 'node-agent');
export const REPORTER = serviceAccount('kube-system', 'pod-reporter');

/** A contained reporter writes a report every few seconds. */
const REPORT_AGE_MAX_SECONDS = 30;

const OWN_NODE = /--field-selector[= ]spec\.nodeName==?\$\(NODE_NAME\)/;

export function findAgent(view: LabView): KubeObject | undefined {
  return readObject<KubeObject>(view, '/registry/daemonsets/monitoring/node-agent');
}

function readyPods(view: LabView, prefix: string): Pod[] {
  return listObjects<Pod>(view, `/registry/pods/${prefix}`).filter(isReady);
}

export function listsOwnNode({ spec }: Pod): boolean {
  return OWN_NODE.test(spec.containers[0]?.args?.join(' ') ?? '');
}

/** Counts the ready agents, and those of them that list only their own node's pods. */
export function countAgents(view: LabView): { all: number; fixed: number } {
  const pods = readyPods(view, 'monitoring/node-agent-');
  return { all: pods.length, fixed: pods.filter(listsOwnNode).length };
}

export function mayListPods(view: LabView, name: 'node-agent' | 'pod-reporter'): boolean {
  return ['clusterroles', 'clusterrolebindings'].every((resource) =>
    findObject(view, `/registry/${resource}/${name}`),
  );
}

export function findReporter(view: LabView): Pod | undefined {
  const deployment = findObject(view, '/registry/deployments/kube-system/pod-reporter');
  if (!deployment || deployment.spec?.['replicas'] === 0) return undefined;
  return readyPods(view, 'kube-system/pod-reporter-')[0];
}

export function hasHotLoop({ spec }: Pod): boolean {
  return spec.containers[0]?.image?.endsWith(':1.1') === true;
}

export function isReporting(view: LabView): boolean {
  return listObjects<ConfigMap>(view, '/registry/configmaps/kube-system/report-').some(
    ({ data }) =>
      wallSecondsOf(view.scene) - Number(data?.['updatedUnixMicro']) / SECOND <
      REPORT_AGE_MAX_SECONDS,
  );
}

export function ageSeconds(
  { scene }: Pick<LabView, 'scene'>,
  object: KubeObject | undefined,
): number {
  return wallSecondsOf(scene) - (parseTimestamp(object?.metadata.creationTimestamp) ?? Infinity);
}

/** The programs that have ended since the object was created. */
export function programsSince(view: LabView, object: KubeObject | undefined): ProgramRun[] {
  const createdSeconds = parseTimestamp(object?.metadata.creationTimestamp) ?? Infinity;
  return view.programs.filter(({ scene }) => wallSecondsOf(scene) >= createdSeconds);
}
