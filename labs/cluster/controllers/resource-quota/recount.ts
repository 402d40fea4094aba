import {
  isSame,
  kinds,
  resourceQuotaKind,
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
  demand,
  startReconciler,
  type ControllerContext,
  type ReconcileContext,
  type ReconcileResult,
} from '../../client/controller/index.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import { SECOND, type Task } from '../../kernel/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';

/** Source: `--resource-quota-sync-period` */
const RESYNC_US = 300 * SECOND;

/** For each kind that some quota counts, how to queue those quotas, by their key. */
type Counters = Map<Kind, Map<string, () => void>>;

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

function* reconcile(
  quota: ResourceQuota,
  context: ReconcileContext<Counters>,
): Task<ReconcileResult> {
  const { client, informers, process } = context;
  const { namespace } = quota.metadata;
  const { hard = {} } = quota.spec;
  let used: Amounts = {};
  for (const kind of kinds) {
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
    demand(yield* quotas.updateStatus({ ...quota, status }));
  }
  return { requeueAfterUs: RESYNC_US };
}

/** The kinds to watch depend on the quotas, so they can't be declared as `watches`. */
function recountOnRelease(
  { informers, key, requeueAfter, state }: ReconcileContext<Counters>,
  kind: Kind,
): void {
  if (!state.has(kind)) {
    const quotas = new Map<string, () => void>();
    state.set(kind, quotas);
    const onDelete = ({ metadata }: KubeObject): void => {
      for (const [one, queue] of quotas) if (one.startsWith(`${metadata.namespace}/`)) queue();
    };
    const onUpdate = (old: KubeObject, object: KubeObject): void => {
      if (!isSame(usageOf(kind, old), usageOf(kind, object))) onDelete(object);
    };
    informers.of(kind).onEvent({ onDelete, onUpdate });
  }
  state.get(kind)!.set(key, () => requeueAfter(0));
}
