import {
  crdKind,
  isStatus,
  kinds,
  podKind,
  qualifiedResourceOf,
  servedKindOf,
  usageMarkerKind,
  type Kind,
  type KubeObject,
  type Pod,
} from '../../api/index.ts';
import { isTerminal } from '../../client/pod-control/index.ts';
import {
  decodeResponse,
  failureText,
  isFailure,
  ResourceClient,
} from '../../client/rest/resource.ts';
import { RestError, type RestClient } from '../../client/rest/rest.ts';
import type { Task } from '../../kernel/index.ts';

/** What remains in a namespace after a deletion pass. */
export interface LeftoverContent {
  /** The estimated time until everything is gone, or 0 if nothing remains. */
  seconds: number;
  /** Object counts by resource, with keys such as `pods.` and `leases.coordination.k8s.io`. */
  readonly objects: Map<string, number>;
  /** How many objects wait for each finalizer. */
  readonly finalizers: Map<string, number>;
  readonly errors: string[];
}

/** The estimated time for finalizers to finish. Source: `finalizerEstimateSeconds` */
const FINALIZER_SECONDS = 15;

/**
 * Deletes everything in a namespace: pods first, and the rest once they're gone.
 *
 * Source: deletion/namespaced_resources_deleter.go `deleteAllContent`
 *
 * @param age how long the namespace has been terminating, in seconds
 */
export function* deleteContent(
  client: RestClient,
  namespace: string,
  age: number,
): Task<LeftoverContent> {
  const content: LeftoverContent = {
    seconds: 0,
    objects: new Map(),
    finalizers: new Map(),
    errors: [],
  };
  yield* deleteAll(client, podKind, namespace, age, content);
  if (content.objects.size > 0 || content.errors.length > 0) return content;
  const marks = yield* new ResourceClient(client, usageMarkerKind).list();
  if (isFailure(marks)) return { ...content, errors: [failureText(marks)] };
  const used = new Set(marks.items.map(({ metadata }) => metadata.name));
  const custom: Kind[] = [];
  if (used.has(qualifiedResourceOf(crdKind))) {
    const definitions = yield* new ResourceClient(client, crdKind).list();
    if (isFailure(definitions)) return { ...content, errors: [failureText(definitions)] };
    custom.push(...definitions.items.flatMap((crd) => servedKindOf(crd) ?? []));
  }
  for (const kind of [...kinds, ...custom]) {
    if (kind.module !== undefined && !used.has(qualifiedResourceOf(kind))) continue;
    if (!kind.isNamespaced || kind === podKind || !kind.verbs.includes('deletecollection'))
      continue;
    yield* deleteAll(client, kind, namespace, age, content);
  }
  return content;
}

/** Deletes every object of one kind, and records what remains in `content`. */
function* deleteAll(
  client: RestClient,
  kind: Kind,
  namespace: string,
  age: number,
  content: LeftoverContent,
): Task<void> {
  const objects = new ResourceClient(client, kind, namespace);
  const before = yield* objects.list();
  if (isFailure(before)) content.errors.push(failureText(before));
  if (isFailure(before) || isStatus(before) || before.items.length === 0) return;
  const response = yield* client.request('DELETE', objects.path);
  const answer = response instanceof RestError ? response : decodeResponse<KubeObject>(response);
  if (isFailure(answer)) {
    content.errors.push(failureText(answer));
    return;
  }
  const after = yield* objects.list();
  if (isFailure(after)) content.errors.push(failureText(after));
  if (isFailure(after) || isStatus(after) || after.items.length === 0) return;
  const { group, plural, version } = kind;
  content.objects.set(`${plural}.${group}`, after.items.length);
  const held = after.items.flatMap(({ metadata }) => metadata.finalizers ?? []);
  for (const name of held) content.finalizers.set(name, (content.finalizers.get(name) ?? 0) + 1);
  const graceful = kind.kind === 'Pod' ? longestGrace(before.items as Pod[]) - age : 0;
  if (graceful > 0 || held.length > 0) {
    content.seconds = Math.max(content.seconds, graceful, held.length > 0 ? FINALIZER_SECONDS : 0);
    return;
  }
  const gvr = `${group}/${version}, Resource=${plural}`;
  content.errors.push(`unexpected items still remain in namespace: ${namespace} for gvr: ${gvr}`);
}

function longestGrace(pods: readonly Pod[]): number {
  const live = pods.filter((pod) => !isTerminal(pod));
  return Math.max(0, ...live.map(({ spec }) => spec.terminationGracePeriodSeconds ?? 0));
}
