// Drills that boot one cluster and explore its placements, without timing each failure.
import { runPreloaded } from '../../../labs/cluster/kernel/index.ts';
import { DEFAULT_DESIGN, resize, spread, type Design } from '../../../labs/designer/design.ts';
import type { Drill } from '../../../labs/designer/results.ts';
import { DrillCluster } from '../../../labs/drill/drill-cluster.ts';
import { readManifests } from '../../../labs/drill/manifests/index.ts';
import { explorePlacements, readModel } from '../../../labs/drill/placement/index.ts';
import { WorkloadWatch } from '../../../labs/drill/workload-watch.ts';
import { profile } from '../../../labs/topology/profiles/kubernetes-profile.ts';
import { makeDrill } from '../../designer/fake-drill.ts';

export const HOST = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

export function designWith(workers: number, zones: number, workerCpus = 2): Design {
  const sizes = { controlPlanes: 1, workers, workerCpus, workerMemory: 2 * workerCpus };
  return spread(resize(DEFAULT_DESIGN, sizes), zones);
}

export function explore(design: Design, manifests: string | readonly object[]): Drill {
  const text =
    typeof manifests === 'string'
      ? manifests
      : manifests.map((one) => JSON.stringify(one)).join('\n---\n');
  const bytes = new TextEncoder().encode(text);
  const reply = readManifests({ files: [{ name: 'app.yaml', bytes }] });
  if ('error' in reply) throw new Error(reply.error);
  const { workloads } = reply;
  const lab = runPreloaded(DrillCluster.start(design, workloads, profile));
  const { baseline } = runPreloaded(WorkloadWatch.start(lab, workloads));
  const exploration = explorePlacements(readModel(lab, workloads, baseline), workloads);
  const { results } = makeDrill(design, workloads);
  return { design, workloads, results: results.map((one) => ({ ...one, baseline, exploration })) };
}

export function containersWith(cpu: string, rest: object = {}): { containers: object[] } {
  return { containers: [{ name: 'app', image: 'app', resources: { requests: { cpu } }, ...rest }] };
}

export function object(apiVersion: string, kind: string, name: string, rest: object): object {
  return { apiVersion, kind, metadata: { name }, ...rest };
}

export function workload(kind: string, name: string, spec: object, pod: object): object {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { ...containersWith('10m'), ...pod } };
  const selector = { matchLabels: labels };
  return object('apps/v1', kind, name, { spec: { selector, template, ...spec } });
}

export function deployment(name: string, replicas: number, pod: object = {}): object {
  return workload('Deployment', name, { replicas }, pod);
}

export function statefulSet(name: string, replicas: number, pod: object, claim = {}): object {
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: claim }];
  const spec = { replicas, podManagementPolicy: 'Parallel', volumeClaimTemplates };
  return workload('StatefulSet', name, spec, pod);
}

export function budget(app: string, spec: object, name = app): object {
  const selector = { matchLabels: { app } };
  return object('policy/v1', 'PodDisruptionBudget', name, { spec: { selector, ...spec } });
}

/** @param rules each is a key for a `ScheduleAnyway` constraint, or the fields to set on one */
export function spreading(app: string, ...rules: (string | object)[]): object {
  const topologySpreadConstraints = rules.map((rule) => ({
    maxSkew: 1,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels: { app } },
    ...(typeof rule === 'string' ? { topologyKey: rule } : rule),
  }));
  return { topologySpreadConstraints };
}

export function required(topologyKey: string, rest: object = {}): object {
  return { topologyKey, whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy: 'Honor', ...rest };
}

export function apart(app: string, topologyKey: string): object {
  const terms = [{ topologyKey, labelSelector: { matchLabels: { app } } }];
  return {
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } },
  };
}
