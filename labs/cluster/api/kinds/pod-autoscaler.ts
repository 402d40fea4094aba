import { invalidValue, required, type FieldError } from '../field-error.ts';
import { defineKind, statusSubresource, type Kind } from '../kind.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, autoscalerDescriptions as about, nameColumn } from './column-table.ts';

/** Scales a workload up and down with its load. */
export interface HorizontalPodAutoscaler extends KubeObject {
  spec: {
    scaleTargetRef: { apiVersion?: string; kind: string; name: string };
    minReplicas?: number;
    maxReplicas: number;
    metrics?: MetricSpec[];
  };
  status?: AutoscalerStatus;
}

export interface MetricSpec {
  type: string;
  resource?: { name: string; target: MetricTarget };
}

export interface MetricTarget {
  type: string;
  averageUtilization?: number;
  averageValue?: string;
}

export interface AutoscalerStatus {
  observedGeneration?: number;
  lastScaleTime?: string;
  currentReplicas?: number;
  desiredReplicas: number;
  currentMetrics?: null;
  conditions?: AutoscalerCondition[];
}

export interface AutoscalerCondition {
  type: string;
  status: 'True' | 'False';
  lastTransitionTime: string;
  reason: string;
  message: string;
}

/** The default target if no metrics are given. Source: autoscaling `DefaultCPUUtilization` */
const CPU_PERCENT = 80;

export const horizontalPodAutoscalerKind: Kind<HorizontalPodAutoscaler> =
  defineKind<HorizontalPodAutoscaler>({
    group: 'autoscaling',
    version: 'v2',
    kind: 'HorizontalPodAutoscaler',
    shortNames: ['hpa'],
    categories: ['all'],
    storageVersionHash: 'qwQve8ut294=',
    subresources: [statusSubresource],
    columns: [
      nameColumn,
      {
        name: 'Reference',
        description: about.reference,
        cell: ({ spec }) => `${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`,
      },
      {
        name: 'Targets',
        description: about.metrics,
        cell: ({ spec }) => formatMetrics(spec.metrics),
      },
      {
        name: 'MinPods',
        description: about.min,
        cell: ({ spec }) => String(spec.minReplicas ?? '<unset>'),
      },
      {
        name: 'MaxPods',
        type: 'integer',
        description: about.max,
        cell: ({ spec }) => spec.maxReplicas,
      },
      {
        name: 'Replicas',
        type: 'integer',
        description: about.current,
        cell: ({ status }) => status?.currentReplicas ?? 0,
      },
      ageColumn,
    ],
    checkName: isDnsSubdomain,
    setDefaults: ({ spec }) => {
      spec.minReplicas ??= 1;
      if (spec.metrics?.length) return;
      const target = { type: 'Utilization', averageUtilization: CPU_PERCENT };
      spec.metrics = [{ type: 'Resource', resource: { name: 'cpu', target } }];
    },
    validate: ({ spec }) => checkSpec(spec),
  });

/** Source: pkg/apis/autoscaling/validation `validateHorizontalPodAutoscalerSpec` */
function checkSpec(spec: HorizontalPodAutoscaler['spec']): FieldError[] {
  const { maxReplicas = 0, minReplicas = 1, scaleTargetRef } = spec;
  const errors: FieldError[] = [];
  if (minReplicas < 1) {
    const why = 'must be greater than or equal to 1';
    errors.push(invalidValue('spec.minReplicas', minReplicas, why));
  }
  if (maxReplicas < 1) {
    errors.push(invalidValue('spec.maxReplicas', maxReplicas, 'must be greater than 0'));
  }
  if (maxReplicas < minReplicas) {
    const why = 'must be greater than or equal to `minReplicas`';
    errors.push(invalidValue('spec.maxReplicas', maxReplicas, why));
  }
  if (!scaleTargetRef?.kind) errors.push(required('spec.scaleTargetRef.kind'));
  if (!scaleTargetRef?.name) errors.push(required('spec.scaleTargetRef.name'));
  return errors;
}

/**
 * Formats current and target values, such as `cpu: <unknown>/50%`. The current value is always
 * unknown because there is no metrics server.
 *
 * Source: printers/internalversion/printers.go `formatHPAMetrics`
 */
function formatMetrics(metrics: readonly MetricSpec[] = []): string {
  if (metrics.length === 0) return '<none>';
  return metrics
    .map(({ resource }) => {
      if (!resource) return '<unknown>/<unknown>';
      return `${resource.name}: <unknown>/${formatTarget(resource.target)}`;
    })
    .join(', ');
}

export function formatTarget({ averageUtilization, averageValue }: MetricTarget): string {
  if (averageValue !== undefined) return averageValue;
  return averageUtilization === undefined ? '<auto>' : `${averageUtilization}%`;
}
