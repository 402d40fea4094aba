/* Reads the objects that change other workloads: autoscalers, mutating policies and the like. */
import { isFields, type Json, type JsonFields } from '../../cluster/api/index.ts';
import type { WorkloadName } from '../../designer/workloads.ts';
import { printable } from './documents.ts';

export interface Control {
  /** The object that it was read from. */
  readonly source?: WorkloadName;
  /** The workload that it changes. Absent if it may change any. */
  readonly target?: WorkloadName;
  /** The only namespace that a policy applies to. */
  readonly namespace?: string;
  readonly minReplicas?: number;
  /** What the autoscaler calls its `minReplicas`, if it has another name for it. */
  readonly setting?: string;
  /** KEDA raises `replicas: 0` to its minimum, which a HorizontalPodAutoscaler doesn't. */
  readonly scalesFromZero?: boolean;
  /** Why its targets can't be judged. */
  readonly doubt?: string;
}

const TARGET_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'];
const PLACEMENT = new RegExp(
  'affinity|nodeSelector|nodeName|tolerations|topologySpread|schedul(?:erName|ingGates)|' +
    '(?:priority|runtime|storage)ClassName|requests|limits|replicas|\\.resources',
);

/** Returns undefined if the object is of another kind, or its effect is unknown. */
export function readControl(
  group: string,
  name: WorkloadName,
  fields: JsonFields,
): Control | undefined {
  const spec = fieldsOf(fields['spec']);
  switch (`${group}/${name.kind}`) {
    case 'autoscaling.k8s.io/VerticalPodAutoscaler': {
      if (onlyRecommends(spec)) return {};
      const doubt =
        'A VerticalPodAutoscaler sets its requests. Copy the recommended requests into its ' +
        'manifest, and leave out the autoscaler.';
      return { target: targetOf(spec['targetRef'], name), doubt };
    }
    case 'keda.sh/ScaledObject':
      return { target: targetOf(spec['scaleTargetRef'], name), ...readScaledObject(fields) };
    case 'kubescheduler.config.k8s.io/KubeSchedulerConfiguration':
      return readSchedulerConfiguration(fields);
    case 'admissionregistration.k8s.io/MutatingAdmissionPolicy':
    case 'policies.kyverno.io/MutatingPolicy':
      return readMutation(name, [spec['mutations'], spec['variables']]);
    case 'kyverno.io/ClusterPolicy':
    case 'kyverno.io/Policy': {
      const control = readMutation(
        name,
        listOf(spec['rules']).map(({ mutate }) => mutate),
      );
      // Without a namespace, a Policy goes wherever the manifests are applied.
      const isLimited = name.kind === 'Policy' && name.namespace !== '';
      return control && isLimited ? { ...control, namespace: name.namespace } : control;
    }
    case 'mutations.gatekeeper.sh/Assign':
    case 'mutations.gatekeeper.sh/ModifySet':
      return readMutation(name, [spec['location'], spec['parameters']]);
    default:
      return undefined;
  }
}

function onlyRecommends({ resourcePolicy, updatePolicy }: JsonFields): boolean {
  // YAML reads an unquoted `Off` as a boolean.
  const isOff = (mode: Json | undefined): boolean => mode === 'Off' || mode === false;
  if (isOff(fieldsOf(updatePolicy)['updateMode'])) return true;
  // A container's own policy replaces the one for `*`, instead of inheriting its mode.
  const policies = listOf(fieldsOf(resourcePolicy)['containerPolicies']);
  return (
    policies.some(({ containerName }) => containerName === '*') &&
    policies.every(({ mode }) => isOff(mode))
  );
}

function readScaledObject({ metadata, spec }: JsonFields): Control {
  const { 'autoscaling.keda.sh/paused': paused, 'autoscaling.keda.sh/paused-replicas': held } =
    fieldsOf(fieldsOf(metadata)['annotations']);
  const { idleReplicaCount, minReplicaCount } = fieldsOf(spec);
  // KEDA pauses on any value that Go doesn't parse as false.
  const isPaused =
    held !== undefined || !/^"?(?:0|f|false)"?$/i.test(JSON.stringify(paused ?? false));
  const minReplicas = Number(isPaused ? held : (idleReplicaCount ?? minReplicaCount));
  const minimum = idleReplicaCount ? 'idleReplicaCount' : 'minReplicaCount';
  const setting = isPaused ? 'paused-replicas' : minimum;
  if (Number.isInteger(minReplicas) && minReplicas > 0)
    return { minReplicas, setting, scalesFromZero: true };
  const problem = isPaused
    ? `KEDA has paused it at ${minReplicas === 0 ? 'zero' : 'an unknown number of'} replicas`
    : 'KEDA can scale it to zero';
  return { doubt: `${problem}. Drill without the ScaledObject to test its \`replicas\`.` };
}

function readSchedulerConfiguration({ extenders, profiles = [{}] }: JsonFields): Control {
  const isChanged = listOf(profiles).some(
    ({ pluginConfig, plugins, schedulerName = 'default-scheduler' }) =>
      schedulerName === 'default-scheduler' && (plugins ?? pluginConfig ?? extenders),
  );
  const doubt =
    'A KubeSchedulerConfiguration changes the default scheduler. Leave it out to test with the ' +
    'default plugins.';
  return isChanged ? { doubt } : {};
}

/** Policies aren't evaluated, so this goes by the fields that their mutations mention. */
function readMutation({ kind, name }: WorkloadName, mutations: unknown): Control | undefined {
  if (!PLACEMENT.test(JSON.stringify(mutations))) return undefined;
  const doubt =
    `${kind} \`${printable(name)}\` may change its placement or size. Put the policy’s changes ` +
    'in the manifests, and leave out the policy.';
  return { doubt };
}

export function targetOf(reference: Json | undefined, { namespace }: WorkloadName): WorkloadName {
  const { kind, name } = fieldsOf(reference);
  const written = typeof kind === 'string' ? kind : 'Deployment';
  return {
    kind: TARGET_KINDS.find((one) => one.toLowerCase() === written.toLowerCase()) ?? written,
    namespace: namespace || 'default',
    name: typeof name === 'string' ? name : '',
  };
}

export function fieldsOf(value: Json | undefined): JsonFields {
  return isFields(value) ? value : {};
}

export function listOf(value: Json | undefined): JsonFields[] {
  return Array.isArray(value) ? value.map(fieldsOf) : [];
}
