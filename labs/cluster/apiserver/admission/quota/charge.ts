import {
  forbidden,
  isStatus,
  resourceQuotaKind,
  type Pod,
  type ResourceQuota,
  type Status,
} from '../../../api/index.ts';
import {
  addAmounts,
  canonicalAmount,
  computeUsage,
  isInScope,
  isUsedBy,
  pickAmounts,
  subtractAmounts,
  usageOf,
  valueOf,
  type Amounts,
} from '../../../api/quota/index.ts';
import { Condition, wait, type Task } from '../../../kernel/index.ts';
import type { Admission, AdmissionContext } from '../plugin.ts';

/** For each API server, the namespaces in which a quota update is in progress. */
const busyNamespaces = new WeakMap<AdmissionContext, Map<string, Condition>>();

/**
 * Adds a request's usage to its namespace's quotas. Requests in one namespace take turns, because
 * their quota updates would otherwise keep conflicting.
 */
export function* chargeQuotas(admission: Admission): Task<Status | undefined> {
  const { namespace, admissionContext } = admission;
  const busy = busyNamespaces.get(admissionContext) ?? new Map<string, Condition>();
  busyNamespaces.set(admissionContext, busy);
  while (busy.has(namespace)) yield* wait(busy.get(namespace)!.changed);
  const done = new Condition();
  busy.set(namespace, done);
  try {
    return yield* chargeAll(admission);
  } finally {
    busy.delete(namespace);
    done.notify();
  }
}

/** Retries after a conflict with another API server or the controller, until the deadline. */
function* chargeAll(admission: Admission): Task<Status | undefined> {
  const { deadlineUs, isDryRun, kind, name, namespace, admissionContext } = admission;
  const charged = new Set<string | undefined>();
  for (;;) {
    const quotas = yield* admissionContext.listUsed(resourceQuotaKind, namespace, deadlineUs);
    if (isStatus(quotas)) return quotas;
    const next = withUsage(
      admission,
      quotas.filter(({ metadata }) => !charged.has(metadata.uid)),
    );
    if (typeof next === 'string')
      return forbidden({ group: kind.group, resource: kind.plural }, name, next);
    if (isDryRun) return undefined;
    for (const quota of next) {
      const written = yield* admissionContext.writeStatus(resourceQuotaKind, quota, deadlineUs);
      if (isStatus(written)) return written;
      if (written) charged.add(quota.metadata.uid);
    }
    if (next.every(({ metadata }) => charged.has(metadata.uid))) return undefined;
  }
}

/**
 * Returns the affected quotas with the request's usage added, or the reason to reject the request.
 *
 * Source: `CheckRequest`
 */
function withUsage(
  { kind, object, old }: Admission,
  quotas: readonly ResourceQuota[],
): ResourceQuota[] | string {
  const relevant = quotas.filter((quota) => isInScope(quota, object));
  for (const { metadata, status: { hard = {}, used = {} } = {} } of relevant) {
    const names = Object.keys(hard)
      .filter((name) => isUsedBy(kind, name))
      .sort();
    const missing = kind.kind === 'Pod' ? findMissing(object as Pod, names) : '';
    if (missing !== '') return `failed quota: ${metadata.name}: must specify ${missing}`;
    if (names.some((name) => used[name] === undefined)) {
      return `status unknown for quota: ${metadata.name}, resources: ${names.join(',')}`;
    }
  }
  const growth = subtractAmounts(usageOf(kind, object), old ? usageOf(kind, old) : {});
  const changed: ResourceQuota[] = [];
  for (const quota of relevant) {
    const { hard = {}, used = {} } = quota.status ?? {};
    const requested = pickAmounts(growth, (name) => name in hard && valueOf(growth[name]) > 0n);
    const total = addAmounts(used, requested);
    const names = Object.keys(requested).sort();
    const exceeded = names.filter((name) => valueOf(total[name]) > valueOf(hard[name]));
    if (exceeded.length > 0) {
      const show = (amounts: Amounts): string =>
        exceeded.map((name) => `${name}=${canonicalAmount(amounts[name]!)}`).join(',');
      const figures = `requested: ${show(requested)}, used: ${show(used)}, limited: ${show(hard)}`;
      return `exceeded quota: ${quota.metadata.name}, ${figures}`;
    }
    if (names.length > 0) changed.push({ ...quota, status: { hard, used: total } });
  }
  return changed;
}

/** A quota on CPU or memory requires every container to specify that resource. */
function findMissing({ spec }: Pod, names: readonly string[]): string {
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  return names
    .filter((name) => /^(requests\.|limits\.)?(cpu|memory)$/.test(name))
    .flatMap((name) => {
      const lacking = containers
        .filter(({ resources }) => !(name in computeUsage(resources?.requests, resources?.limits)))
        .map((container) => container.name);
      return lacking.length > 0 ? [`${name} for: ${lacking.sort().join(',')}`] : [];
    })
    .join('; ');
}
