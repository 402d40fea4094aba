import {
  isSame,
  isStatus,
  type Kind,
  type KubeObject,
  type Role,
  type RoleBinding,
} from '../../api/index.ts';
import { formatRfc3339, SECOND, sleep, type Process, type Task } from '../../kernel/index.ts';
import { GeneratedMetadata } from '../registry/generated-metadata.ts';
import type { CallContext, Registry } from '../registry/registry.ts';
import { AUTO_UPDATE, readDefaults } from './default-policy.ts';
import { findMissing } from './rules.ts';

type RegistryOf = (kind: Pick<Kind, 'kind'>) => Registry;

/** Source: storage_rbac.go, `wait.Poll(1*time.Second, …)` */
const RETRY_US = SECOND;

/**
 * Runs at every startup. Creates missing default roles and bindings, and restores rules and
 * subjects that were removed, unless the `autoupdate` annotation is `false`.
 *
 * Unlike upstream, missing objects are written in two batched transactions so that labs start
 * quickly.
 *
 * Source: pkg/registry/rbac/rest/storage_rbac.go `ensureRBACPolicy`; component-helpers
 * auth/rbac/reconciliation
 */
export function* ensureDefaultRoles(
  process: Process,
  registryOf: RegistryOf,
  makeContext: () => CallContext,
): Task<void> {
  const { bindings, roles } = readDefaults();
  for (const objects of [roles, bindings]) {
    while (!(yield* ensureAll(process, registryOf, makeContext, objects))) yield* sleep(RETRY_US);
  }
}

/** Returns false if a write failed and the caller should retry. */
function* ensureAll(
  process: Process,
  registryOf: RegistryOf,
  makeContext: () => CallContext,
  objects: readonly KubeObject[],
): Task<boolean> {
  const missing = new Map<string, KubeObject>();
  for (const object of objects) {
    const registry = registryOf(object);
    const { name = '', namespace = '' } = object.metadata;
    const key = registry.key(namespace, name);
    const known = registry.cache.get(key)?.object;
    if (known === undefined) {
      const creationTimestamp = formatRfc3339(process.wallUs);
      const uid = new GeneratedMetadata(process, registry.kind, object).uid();
      const metadata = { ...object.metadata, uid, creationTimestamp };
      missing.set(key, { ...object, metadata });
    } else if (reconcileDefault(known, object) !== known) {
      const change = (current: KubeObject): KubeObject => reconcileDefault(current, object);
      const done = yield* registry.update(namespace, name, '', change, makeContext());
      if (isStatus(done)) return false;
    }
  }
  if (missing.size === 0) return true;
  const { storage } = registryOf(objects[0]!);
  return (yield* storage.createAll(missing, makeContext().deadlineUs)) === true;
}

/** Adds any missing default rules or subjects. Returns the same object if nothing changes. */
function reconcileDefault(object: KubeObject, wanted: KubeObject): KubeObject {
  if (object.metadata.annotations?.[AUTO_UPDATE] === 'false') return object;
  return 'roleRef' in wanted
    ? reconcileBinding(object as RoleBinding, wanted as RoleBinding)
    : reconcileRole(object as Role, wanted as Role);
}

function reconcileRole(role: Role, wanted: Role): Role {
  if (!wanted.rules || isSame(role.rules, wanted.rules)) return role;
  const missing = findMissing(role.rules ?? [], wanted.rules);
  return missing.length === 0 ? role : { ...role, rules: [...(role.rules ?? []), ...missing] };
}

function reconcileBinding(binding: RoleBinding, { subjects = [] }: RoleBinding): RoleBinding {
  const present = binding.subjects ?? [];
  const missing = subjects.filter((one) => !present.some((other) => isSame(one, other)));
  return missing.length === 0 ? binding : { ...binding, subjects: [...present, ...missing] };
}
