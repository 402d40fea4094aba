/* Why `kubectl top` and autoscalers get no metrics. */
import type { HorizontalPodAutoscaler, KubeObject } from '../../../cluster/api/index.ts';
import { argumentsOf, blameDeletion, describeObject, keyOf } from '../blame/objects.ts';
import { quote, type Finding } from '../finding.ts';
import { capitalize } from '../statement.ts';
import type { World } from '../world.ts';
import { blameLab } from './unsimulated.ts';
import { whyApisUnavailable } from './webhooks.ts';

const API_SERVICE = 'v1beta1.metrics.k8s.io';

export function whyNoMetrics(world: World): Finding[] {
  const key = keyOf('APIService', undefined, API_SERVICE);
  if (world.object(key)) return whyApisUnavailable(world, API_SERVICE);
  const deletion = blameDeletion(world, key);
  const reason = deletion ? 'its APIService is gone' : 'metrics-server isn’t installed';
  const text = `Nothing serves the metrics API, because ${reason}.`;
  return [
    {
      text,
      mechanism: text,
      topic: 'aggregation',
      evidence: [`kubectl get apiservice ${API_SERVICE}`, 'NotFound'],
      causes: [deletion],
      isExpected: !deletion,
      otherwise: 'It’s an add-on, which kubeadm leaves for you to install.',
    },
  ];
}

export function findAutoscaler(
  world: World,
  { kind, metadata: { name, namespace } }: KubeObject,
): HorizontalPodAutoscaler | undefined {
  return world
    .objects<HorizontalPodAutoscaler>(`horizontalpodautoscalers/${namespace}/`)
    .find(({ spec: { scaleTargetRef: target } }) => target.kind === kind && target.name === name);
}

export function whyNotScaling(
  world: World,
  autoscaler: HorizontalPodAutoscaler,
): Finding | undefined {
  const title = capitalize(describeObject(autoscaler));
  const place = `HorizontalPodAutoscaler/${autoscaler.metadata.name}`;
  const describe = `kubectl describe ${argumentsOf(autoscaler)}`;
  const failed = autoscaler.status?.conditions?.filter(({ status }) => status === 'False') ?? [];
  const lost = failed.find(({ reason }) => reason === 'FailedGetScale');
  if (lost) {
    const otherwise = 'Compare its `scaleTargetRef` with the workloads in its namespace.';
    const detail = quote(lost.message ?? '');
    return { text: `${title} can’t read its target.`, detail, place, otherwise };
  }
  if (!failed.some(({ reason }) => reason === 'FailedGetResourceMetric')) return undefined;
  const because = whyNoMetrics(world);
  return {
    text: `${title} only keeps the replicas between its minimum and maximum, and doesn’t follow the load.`,
    place,
    evidence: [describe, 'FailedGetResourceMetric'],
    because,
    causes: because.length > 0 ? [] : [blameLab('autoscaling on metrics')],
  };
}
