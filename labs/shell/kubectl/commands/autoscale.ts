import {
  horizontalPodAutoscalerKind,
  parseQuantity,
  type HorizontalPodAutoscaler,
  type KubeObject,
  type MetricSpec,
} from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { printChange, readDryRun, writeQuery } from '../objects/change.ts';
import { groupVersion, resourcePath } from '../client/discovery.ts';
import { Failure } from '../cli/failure.ts';
import { dryRunFlag, fileFlags, make, managerFlag, printFlags, type Flag } from '../cli/flags.ts';
import { fetchObjects } from './get/get.ts';
import { readManifests } from '../objects/manifest.ts';
import { recordFlag, withChangeCause } from '../objects/record.ts';
import type { Session } from '../client/session.ts';
import { readTargets, type Target } from '../objects/target.ts';

export const autoscaleFlags: readonly Flag[] = [
  ...printFlags,
  ...fileFlags,
  dryRunFlag,
  managerFlag('kubectl-autoscale'),
  make.count('min', '-1'),
  make.count('max', '-1'),
  make.count('cpu-percent', '-1'),
  make.text('cpu'),
  make.text('memory'),
  make.text('name'),
  recordFlag,
];

const CPU_PERCENT =
  'Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format ' +
  "(e.g., '70%' for utilization or '500m' for milliCPU).\n";

/** Source: kubectl pkg/cmd/autoscale/autoscale.go */
export function* autoscale(session: Session): Task<number | Failure> {
  if (session.isGiven('cpu-percent')) yield* session.process.warn(CPU_PERCENT);
  if (!session.isGiven('max')) return new Failure('required flag(s) "max" not set');
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const [min, max] = [Number(session.text('min')), Number(session.text('max'))];
  const metrics = readMetrics(session, min, max);
  if (metrics instanceof Failure) return metrics;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const { args } = session;
  const targets =
    args.length > 0 ? yield* readTargets(session, args) : yield* readManifests(session, 'get');
  if (targets instanceof Failure) return targets;
  if (targets.length === 0) return new Failure('no objects passed to autoscale');
  for (const target of targets) {
    const found = yield* fetchObjects(session, client, target);
    if (found instanceof Failure) return found;
    for (const { metadata } of found) {
      const { kind } = target.resource;
      if (!scalable.has(kind)) {
        const why = 'could not find scale subresource for';
        const resource = `${groupVersion(target.resource)}, Resource=${target.resource.name}`;
        return new Failure(
          `cannot autoscale a ${kind}: ${why} ${resource} in discovery information`,
        );
      }
      const { name = '', namespace = '' } = metadata;
      const object = withChangeCause(
        session,
        makeAutoscaler(session, target, name, { min, max, metrics }),
      );
      if (dryRun === 'client') {
        yield* printChange(session, object, 'created', dryRun);
        continue;
      }
      const { group, plural, version } = horizontalPodAutoscalerKind;
      const path = resourcePath(
        { ...target.resource, group, name: plural, version, isNamespaced: true },
        namespace,
      );
      const call = { query: writeQuery(session, dryRun), body: object };
      const made = yield* client.call<KubeObject>('POST', path, call);
      if (made instanceof Failure) return made;
      yield* printChange(session, made, 'autoscaled', dryRun);
    }
  }
  return 0;
}

const scalable = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController']);

/** Validates `--min` and `--max`, and builds the metric targets from the CPU and memory flags. */
function readMetrics(session: Session, min: number, max: number): readonly MetricSpec[] | Failure {
  if (max < 1) {
    return new Failure(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  }
  if (max < min) {
    const bounds = `max: ${max}, min: ${min}`;
    return new Failure(`--max=MAXPODS must be larger or equal to --min=MINPODS, ${bounds}`);
  }
  const percent = Number(session.text('cpu-percent'));
  if (percent > 0 && session.text('cpu') !== '') {
    return new Failure('--cpu-percent and --cpu are mutually exclusive');
  }
  const metrics: MetricSpec[] = [];
  const wanted = { cpu: percent > 0 ? `${percent}%` : session.text('cpu') };
  for (const [name, text] of Object.entries({ ...wanted, memory: session.text('memory') })) {
    if (text === '') continue;
    const target = readTarget(name, text.trim());
    if (target instanceof Failure) return target;
    metrics.push({ type: 'Resource', resource: { name, target } });
  }
  return metrics;
}

type MetricTargetSpec = NonNullable<MetricSpec['resource']>['target'];

/**
 * Parses a percentage of the request (`80%`) or a quantity. A bare number means `m` for CPU and
 * `Mi` for memory.
 */
function readTarget(name: string, text: string): MetricTargetSpec | Failure {
  if (text.endsWith('%')) {
    const percent = text.slice(0, -1);
    return /^\+?\d+$/.test(percent)
      ? { type: 'Utilization', averageUtilization: Number(percent) }
      : new Failure(`invalid percentage value: ${percent}`);
  }
  const isBare = text !== '' && Number.isFinite(Number(text));
  const averageValue = isBare ? `${Number(text)}${name === 'cpu' ? 'm' : 'Mi'}` : text;
  return parseQuantity(averageValue) === undefined
    ? new Failure(`invalid resource ${name} value: ${text}`)
    : { type: 'AverageValue', averageValue };
}

interface Options {
  readonly min: number;
  readonly max: number;
  readonly metrics: readonly MetricSpec[];
}

function makeAutoscaler(
  session: Session,
  { resource }: Target,
  name: string,
  { max, metrics, min }: Options,
): HorizontalPodAutoscaler {
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: session.text('name') || name },
    spec: {
      maxReplicas: max,
      ...(metrics.length > 0 && { metrics: [...metrics] }),
      ...(min > 0 && { minReplicas: min }),
      scaleTargetRef: { apiVersion: groupVersion(resource), kind: resource.kind, name },
    },
  };
}
