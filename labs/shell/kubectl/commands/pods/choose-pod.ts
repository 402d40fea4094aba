import {
  formatSelector,
  parseTimestamp,
  type KubeList,
  type KubeObject,
  type MetaSelector,
  type Pod,
} from '../../../../cluster/api/index.ts';
import { SECOND, sleep, type Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { parseDuration } from '../../cli/flags.ts';
import { fetchObjects } from '../get/get.ts';
import type { Session } from '../../client/session.ts';
import { readTargets } from '../../objects/target.ts';

/** Fetches the object named by a `POD` or `TYPE/NAME` argument. */
export function* fetchNamed(
  session: Session,
  client: Client,
  word: string,
): Task<KubeObject | Failure> {
  const words = word.includes('/') ? [word] : ['pods', word];
  const targets = yield* readTargets(session, words);
  if (targets instanceof Failure) return targets;
  const found = yield* fetchObjects(session, client, targets[0]!);
  return found instanceof Failure ? found : found[0]!;
}

/** An object that selects pods, such as a Deployment or a Service. */
interface Owner extends KubeObject {
  readonly spec?: { readonly selector?: MetaSelector | Record<string, string> };
}

const owners = ['DaemonSet', 'Deployment', 'Job', 'ReplicaSet', 'StatefulSet'];

/**
 * The object's pod selector as a query string. Fails if it doesn't select pods.
 *
 * Source: kubectl pkg/polymorphichelpers/helpers.go `SelectorsForObject`
 *
 * @param what - the action to name in the error message, such as `attach to`
 */
function selectorOf(object: KubeObject, what: string): string | Failure {
  const { apiVersion, kind, metadata } = object;
  const { selector } = (object as Owner).spec ?? {};
  if (owners.includes(kind)) return formatSelector((selector ?? {}) as MetaSelector);
  const type = `*${apiVersion.split('/').at(-1)}.${kind}`;
  if (kind !== 'Service' && kind !== 'ReplicationController') {
    return new Failure(`cannot ${what} ${type}: selector for ${type} not implemented`);
  }
  if (selector && Object.keys(selector).length > 0) {
    return formatSelector({ matchLabels: selector as Record<string, string> });
  }
  const why = `invalid service '${metadata.name}': Service is defined without a selector`;
  return new Failure(`cannot ${what} ${type}: ${why}`);
}

/** How long to wait for a matching pod to exist. */
function podTimeoutUs(session: Session): number {
  return parseDuration(session.text('pod-running-timeout')) ?? 0;
}

/**
 * The pods that an object selects, best candidate first. Fails if none appears within
 * `--pod-running-timeout`. Polls once a second, whereas real kubectl watches.
 *
 * Source: kubectl pkg/polymorphichelpers/helpers.go `GetFirstPod`; podutils `ByLogging`,
 * `ActivePods`
 *
 * @param prefersFewerRestarts - prefer pods with fewer restarts rather than more
 */
export function* findSelectedPods(
  session: Session,
  client: Client,
  object: KubeObject,
  what: string,
  prefersFewerRestarts = false,
): Task<readonly Pod[] | Failure> {
  const labelSelector = selectorOf(object, what);
  if (labelSelector instanceof Failure) return labelSelector;
  const path = `/api/v1/namespaces/${object.metadata.namespace}/pods`;
  const endUs = session.process.nowUs + podTimeoutUs(session);
  for (;;) {
    const list = yield* client.get<KubeList<Pod>>(path, { labelSelector });
    if (list instanceof Failure) return list;
    if (list.items.length > 0)
      return list.items.toSorted((a, b) => compare(a, b, prefersFewerRestarts));
    if (session.process.nowUs >= endUs) return new Failure('timed out waiting for the condition');
    yield* sleep(SECOND);
  }
}

const phases = ['Running', 'Unknown', 'Pending'];

function compare(a: Pod, b: Pod, prefersFewerRestarts: boolean): number {
  const rank = ({ metadata, spec, status }: Pod): number[] => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    const isReady = ready?.status === 'True';
    const restarts = Math.max(0, ...(status?.containerStatuses ?? []).map((c) => c.restartCount));
    return [
      spec.nodeName ? 0 : 1,
      Math.max(0, phases.indexOf(status?.phase ?? '')),
      isReady ? 0 : 1,
      isReady ? (parseTimestamp(ready.lastTransitionTime ?? undefined) ?? Infinity) : 0,
      prefersFewerRestarts ? restarts : -restarts,
      parseTimestamp(metadata.creationTimestamp) ?? Infinity,
    ];
  };
  const [left, right] = [rank(a), rank(b)];
  const at = left.findIndex((value, index) => value !== right[index]);
  return at < 0 ? 0 : left[at]! - right[at]!;
}

/** All of a pod's container names, for use in messages. Source: `podcmd.AllContainerNames` */
function listContainers({ spec }: Pod): string {
  const own = spec.containers.map(({ name }) => name);
  const added = (spec.ephemeralContainers ?? []).map(({ name }) => `${name} (ephem)`);
  const first = (spec.initContainers ?? []).map(({ name }) => `${name} (init)`);
  return [...own, ...added, ...first].join(', ');
}

/**
 * Returns the named container, or else the pod's default. Prints a notice if it falls back to the
 * first of several, and fails if the name doesn't exist.
 *
 * Source: kubectl pkg/cmd/util/podcmd/podcmd.go `FindOrDefaultContainerByName`
 */
export function* chooseContainer(
  session: Session,
  pod: Pod,
  wanted: string,
): Task<string | Failure> {
  const { metadata, spec } = pod;
  const others = [...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
  const all = [...spec.containers, ...others].map(({ name }) => name);
  if (wanted !== '') {
    if (all.includes(wanted)) return wanted;
    const where = `pod ${metadata.name} out of: ${listContainers(pod)}`;
    return new Failure(`container ${wanted} is not valid for ${where}`);
  }
  const marked = metadata.annotations?.['kubectl.kubernetes.io/default-container'];
  if (marked && all.includes(marked)) return marked;
  if (marked) {
    const text = `Default container name "${marked}" not found in pod ${metadata.name}\n`;
    yield* session.process.warn(text);
  }
  const [first] = all;
  if (all.length > 1) {
    const text = `Defaulted container "${first}" out of: ${listContainers(pod)}\n`;
    yield* session.process.warn(text);
  }
  return first!;
}
