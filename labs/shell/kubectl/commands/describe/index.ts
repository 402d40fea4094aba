/**
 * `kubectl describe`: a human-readable summary of an object and its events.
 *
 * kubectl has a describer for each built-in kind, and a generic one that prints every field of any
 * other kind. Ours cover nodes (node.ts, node-resources.ts), pods (pod.ts, container.ts), workloads
 * (workload.ts, job.ts, template.ts), PodDisruptionBudgets and PriorityClasses (policy.ts),
 * Services (service.ts, endpoints.ts), and Secrets and RBAC (access.ts). other.ts has Namespaces,
 * ConfigMaps and the generic describer. events.ts fetches and prints events, and page.ts indents
 * and aligns the output.
 *
 * Not modelled: describers for kinds that no lab uses, and most volume types.
 *
 * Source: kubectl pkg/cmd/describe/describe.go, pkg/describe/describe.go
 */
import type {
  ConfigMap,
  CronJob,
  DaemonSet,
  Deployment,
  Endpoints,
  EndpointSlice,
  HorizontalPodAutoscaler,
  Job,
  KubeObject,
  LimitRange,
  Namespace,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodDisruptionBudget,
  PriorityClass,
  ReplicaSet,
  ResourceQuota,
  Role,
  RoleBinding,
  Secret,
  Service,
  ServiceAccount,
  StatefulSet,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure, joinFailures } from '../../cli/failure.ts';
import { fetchObjects } from '../get/get.ts';
import { readManifests } from '../../objects/manifest.ts';
import type { Session } from '../../client/session.ts';
import { readTargets, type Target } from '../../objects/target.ts';
import { describeBinding, describeRole, describeSecret, describeServiceAccount } from './access.ts';
import { describeCsr } from './csr.ts';
import { describeEndpoints, describeEndpointSlice } from './endpoints.ts';
import { describeIngress } from './ingress.ts';
import { describeCronJob, describeJob } from './job.ts';
import { describeNetworkPolicy } from './network-policy.ts';
import { describeNode } from './node.ts';
import { describeConfigMap, describeNamespace, describeOther } from './other.ts';
import { describePodAutoscaler } from './pod-autoscaler.ts';
import { describePod } from './pod.ts';
import { describeBudget, describePriorityClass } from './policy.ts';
import { describeLimitRange, describeQuota } from './quota.ts';
import { describeService } from './service.ts';
import { describeStatefulSet } from './stateful-set.ts';
import { describeClaim, describePersistentVolume, describeStorageClass } from './storage.ts';
import type { DescribeContext } from './view.ts';
import { describeDaemonSet, describeDeployment, describeReplicaSet } from './workload.ts';

const NO_TYPE =
  'You must specify the type of resource to describe. Use "kubectl api-resources" for a ' +
  'complete list ' +
  'of supported resources.\n\nerror: Required resource not specified.';

export function* describe(session: Session): Task<number | Failure> {
  const { args, process } = session;
  if (args.length === 0 && session.list('filename').length === 0) {
    return new Failure(NO_TYPE, NO_TYPE);
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const targets =
    args.length > 0 ? yield* readTargets(session, args) : yield* readManifests(session, 'get');
  if (targets instanceof Failure) return targets;
  const failures: Failure[] = [];
  const objects: KubeObject[] = [];
  for (const target of targets) {
    const found = yield* fetchObjects(session, client, target);
    if (found instanceof Failure) failures.push(found);
    else objects.push(...found);
  }
  const isLone = failures.length === 0 && objects.length <= 1;
  const hasEvents = session.isGiven('show-events') ? session.isOn('show-events') : isLone;
  const view = { client, wallUs: process.wallUs, hasEvents };
  if (failures[0]?.isNotFound && args.length === 2) {
    return yield* describeByPrefix(session, view, targets[0]!, failures[0]);
  }
  for (const [at, object] of objects.entries()) {
    const text = yield* describeOne(view, object);
    if (text instanceof Failure) failures.push(text);
    else yield* process.print(at === 0 ? text : `\n\n${text}`);
  }
  if (failures.length > 0) return joinFailures(failures)!;
  if (objects.length === 0) {
    const isInside = targets.every(({ namespace }) => namespace !== '');
    const where = isInside ? ` in ${session.namespace} namespace.` : '';
    yield* process.warn(`No resources found${where}\n`);
  }
  return 0;
}

/**
 * Describes every object whose name starts with the given name. Used when none matches exactly.
 *
 * Source: `DescribeMatchingResources`
 */
function* describeByPrefix(
  session: Session,
  view: DescribeContext,
  target: Target,
  missing: Failure,
): Task<number | Failure> {
  const all = yield* fetchObjects(session, view.client, { ...target, name: undefined });
  if (all instanceof Failure) return all;
  const alike = all.filter(({ metadata }) => metadata.name?.startsWith(target.name ?? ''));
  for (const object of alike) {
    const text = yield* describeOne(view, object);
    if (text instanceof Failure) return text;
    yield* session.process.print(`${text}\n`);
  }
  return alike.length > 0 ? 0 : missing;
}

function* describeOne(view: DescribeContext, object: KubeObject): Task<string | Failure> {
  const { wallUs } = view;
  switch (`${object.apiVersion}/${object.kind}`) {
    case 'v1/Node':
      return yield* describeNode(view, object as Node);
    case 'v1/Pod':
      return yield* describePod(view, object as Pod);
    case 'apps/v1/Deployment':
      return yield* describeDeployment(view, object as Deployment);
    case 'apps/v1/ReplicaSet':
    case 'v1/ReplicationController':
      return yield* describeReplicaSet(view, object as ReplicaSet);
    case 'apps/v1/DaemonSet':
      return yield* describeDaemonSet(view, object as DaemonSet);
    case 'apps/v1/StatefulSet':
      return yield* describeStatefulSet(view, object as StatefulSet);
    case 'batch/v1/CronJob':
      return yield* describeCronJob(view, object as CronJob);
    case 'batch/v1/Job':
      return yield* describeJob(view, object as Job);
    case 'autoscaling/v2/HorizontalPodAutoscaler':
      return yield* describePodAutoscaler(view, object as HorizontalPodAutoscaler);
    case 'v1/Service':
      return yield* describeService(view, object as Service);
    case 'v1/Endpoints':
      return yield* describeEndpoints(view, object as Endpoints);
    case 'discovery.k8s.io/v1/EndpointSlice':
      return yield* describeEndpointSlice(view, object as EndpointSlice);
    case 'policy/v1/PodDisruptionBudget':
      return yield* describeBudget(view, object as PodDisruptionBudget);
    case 'scheduling.k8s.io/v1/PriorityClass':
      return yield* describePriorityClass(view, object as PriorityClass);
    case 'certificates.k8s.io/v1/CertificateSigningRequest':
      return yield* describeCsr(view, object);
    case 'v1/PersistentVolume':
      return yield* describePersistentVolume(view, object as PersistentVolume);
    case 'v1/PersistentVolumeClaim':
      return yield* describeClaim(view, object as PersistentVolumeClaim);
    case 'storage.k8s.io/v1/StorageClass':
      return yield* describeStorageClass(view, object);
    case 'v1/Namespace':
      return yield* describeNamespace(view, object as Namespace);
    case 'v1/ResourceQuota':
      return describeQuota(object as ResourceQuota, wallUs);
    case 'v1/LimitRange':
      return describeLimitRange(object as LimitRange, wallUs);
    case 'networking.k8s.io/v1/Ingress':
      return yield* describeIngress(view, object);
    case 'networking.k8s.io/v1/NetworkPolicy':
      return describeNetworkPolicy(object, wallUs);
    case 'v1/ConfigMap':
      return yield* describeConfigMap(view, object as ConfigMap);
    case 'v1/Secret':
      return describeSecret(object as Secret, wallUs);
    case 'v1/ServiceAccount':
      return yield* describeServiceAccount(view, object as ServiceAccount);
    case 'rbac.authorization.k8s.io/v1/Role':
    case 'rbac.authorization.k8s.io/v1/ClusterRole':
      return describeRole(object as Role, wallUs);
    case 'rbac.authorization.k8s.io/v1/RoleBinding':
    case 'rbac.authorization.k8s.io/v1/ClusterRoleBinding':
      return describeBinding(object as RoleBinding, wallUs);
    default:
      return yield* describeOther(view, object);
  }
}
