import {
  crdKind,
  isSame,
  kinds,
  qualifiedResourceOf,
  resourceQuotaKind,
  servedKindOf,
  type Kind,
  type KubeObject,
  type ResourceQuota,
} from '../../api/index.ts';
import {
  addAmounts,
  isInScope,
  isUsedBy,
  pickAmounts,
  usageOf,
  type Amounts,
} from '../../api/quota/index.ts';
import {
  changed,
  unwrap,
  startReconciler,
  type ControllerContext,
  type ReconcileContext,
  type ReconcileResult,
} from '../../client/controller/index.ts';
import type { EventHandler } from '../../client/informer/informer.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import { SECOND, type Task } from '../../kernel/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';

/** Source: `--resource-quota-sync-period` */
const RESYNC_US = 300 * SECOND;

/**
 * Maps a resource to the quotas that count it. Each inner entry is a quota's key and a function
 * that requeues that quota.
 */
type Counters = Map<string, Map<string, () => void>>;
type Context = ReconcileContext<Counters>;

export function start(context: ControllerContext, name: string): Task<void> {
  return startReconciler<ResourceQuota, Counters>(context, {
    name,
    for: resourceQuotaKind,
    when: changed(({ metadata, spec }) => [metadata.uid, spec]),
    workers: 5,
    createState: () => new Map(),
    reconcile,
    reconcileKey: ({ key, state }) => state.forEach((quotas) => quotas.delete(key)),
  });
}

function* reconcile(quota: ResourceQuota, context: Context): Task<ReconcileResult> {
  const { client, informers, process } = context;
  const { namespace } = quota.metadata;
  const { hard = {} } = quota.spec;
  let used: Amounts = {};
  for (const kind of [...kinds, ...(yield* customKindsFor(Object.keys(hard), context))]) {
    const names = Object.keys(hard).filter((name) => isUsedBy(kind, name));
    if (names.length === 0) continue;
    recountOnRelease(context, kind);
    const informer = informers.of(kind);
    yield* informer.synced();
    const total = informer.lister
      .list(namespace)
      .filter((object) => isInScope(quota, object))
      .map((object) => usageOf(kind, object, wallSeconds(process)))
      .reduce(addAmounts, Object.fromEntries(names.map((name) => [name, '0'])));
    used = { ...used, ...pickAmounts(total, (name) => names.includes(name)) };
  }
  const status = {
    ...(Object.keys(hard).length > 0 && { hard }),
    ...(Object.keys(used).length > 0 && { used }),
  };
  if (!isSame(status, quota.status ?? {})) {
    const quotas = new ResourceClient(client, resourceQuotaKind, namespace);
    unwrap(yield* quotas.updateStatus({ ...quota, status }));
  }
  return { requeueAfterUs: RESYNC_US };
}

/**
 * Returns the custom kinds that a quota counts. It also watches CRDs, because a quota may name a
 * custom resource that isn't defined yet.
 */
function* customKindsFor(names: readonly string[], context: Context): Task<Kind[]> {
  if (names.every((name) => kinds.some((kind) => isUsedBy(kind, name)))) return [];
  const definitions = context.informers.of(crdKind);
  follow(context, crdKind, (recount) => ({ onAdd: recount, onUpdate: recount, onDelete: recount }));
  yield* definitions.synced();
  return definitions.lister.list().flatMap((crd) => servedKindOf(crd) ?? []);
}

function recountOnRelease(context: Context, kind: Kind): void {
  follow(context, kind, (recount) => ({
    onDelete: recount,
    onUpdate: (old, object) => {
      if (!isSame(usageOf(kind, old), usageOf(kind, object))) recount(object);
    },
  }));
}

/**
 * Requeues the quota when objects of a kind change. The kinds depend on each quota's spec, so they
 * can't be declared up front in `watches`.
 */
function follow(
  { informers, key, requeueAfter, state }: Context,
  kind: Kind,
  handlerOf: (recount: (changed: KubeObject) => void) => EventHandler<KubeObject>,
): void {
  const resource = qualifiedResourceOf(kind);
  if (!state.has(resource)) {
    const quotas = new Map<string, () => void>();
    state.set(resource, quotas);
    const recount = ({ metadata: { namespace } }: KubeObject): void => {
      for (const [one, queue] of quotas) if (!namespace || one.startsWith(`${namespace}/`)) queue();
    };
    informers.of(kind).onEvent(handlerOf(recount));
  }
  state.get(resource)!.set(key, () => requeueAfter(0));
}
