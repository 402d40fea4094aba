import {
  clusterRoleBindingKind,
  clusterRoleKind,
  roleBindingKind,
  roleKind,
  serviceAccountUser,
  type PolicyRule,
  type RbacSubject,
  type Role,
  type RoleBinding,
} from '../../api/index.ts';
import type { User } from '../pipeline/request.ts';
import { storageKey } from '../storage/storage.ts';
import { ALLOWED, noOpinion, type Attributes, type Decision } from './attributes.ts';
import type { CacheOf } from './caches.ts';
import { allows } from './rules.ts';

/** A role granted by one binding. `namespace` is '' for a ClusterRoleBinding. */
interface Grant {
  readonly namespace: string;
  readonly roleRef: RoleBinding['roleRef'];
}

/**
 * Role-based access control: evaluates the roles bound to a user and the user's groups.
 *
 * Bindings are indexed by subject, and the index is rebuilt only when a binding changes. Roles are
 * read directly from the watch cache.
 *
 * Source: plugin/pkg/auth/authorizer/rbac/rbac.go; pkg/registry/rbac/validation/rule.go
 */
export class RbacAuthorizer {
  readonly #cacheOf: CacheOf;
  #grants = new Map<string, Grant[]>();
  /** The binding caches' change count when the index was last built. */
  #changes = -1;

  constructor(cacheOf: CacheOf) {
    this.#cacheOf = cacheOf;
  }

  authorize(attributes: Attributes): Decision {
    const errors: string[] = [];
    for (const grant of this.#grantsOf(attributes.user, attributes.namespace)) {
      const rules = this.rulesOf(grant.roleRef, grant.namespace);
      if (typeof rules === 'string') errors.push(rules);
      else if (rules.some((rule) => allows(rule, attributes)))
        return { ...ALLOWED, allowedBy: `role ${grant.roleRef.name}` };
    }
    if (errors.length === 0) return noOpinion;
    const all = errors.length === 1 ? errors[0]! : `[${errors.join(', ')}]`;
    return { isAllowed: false, reason: `RBAC: ${all}` };
  }

  /** Returns all of a user's rules in a namespace, plus an error for each missing role. */
  rulesFor(user: User, namespace: string): { rules: PolicyRule[]; errors: string[] } {
    const found = [...this.#grantsOf(user, namespace)].map((grant) =>
      this.rulesOf(grant.roleRef, grant.namespace),
    );
    const errors = found.filter((one) => typeof one === 'string');
    return { rules: found.flatMap((one) => (typeof one === 'string' ? [] : one)), errors };
  }

  /** Returns an error message if the role doesn't exist. */
  rulesOf(
    { kind, name }: RoleBinding['roleRef'],
    namespace: string,
  ): readonly PolicyRule[] | string {
    const of = kind === 'Role' ? roleKind : clusterRoleKind;
    const key = storageKey(of, kind === 'Role' ? namespace : '', name);
    const role = this.#cacheOf(of as typeof roleKind).get(key)?.object as Role | undefined;
    return role ? (role.rules ?? []) : `${of.singular}.${of.group} "${name}" not found`;
  }

  /** Yields cluster-wide grants first. */
  *#grantsOf({ groups, name }: User, namespace: string): Generator<Grant> {
    this.#refresh();
    const lists = [this.#grants.get(`User/${name}`)];
    for (const group of groups) lists.push(this.#grants.get(`Group/${group}`));
    for (const where of namespace === '' ? [''] : ['', namespace]) {
      for (const grants of lists) {
        for (const grant of grants ?? []) if (grant.namespace === where) yield grant;
      }
    }
  }

  #refresh(): void {
    const caches = [this.#cacheOf(clusterRoleBindingKind), this.#cacheOf(roleBindingKind)];
    const changes = caches.reduce((sum, cache) => sum + cache.changes, 0);
    if (changes === this.#changes) return;
    this.#changes = changes;
    this.#grants = new Map();
    for (const { object } of caches.flatMap((cache) => cache.list(''))) {
      const { metadata, roleRef, subjects = [] } = object as RoleBinding;
      const { namespace = '' } = metadata;
      for (const key of new Set(subjects.map((subject) => subjectKey(subject, namespace)))) {
        const known = this.#grants.get(key);
        if (known) known.push({ namespace, roleRef });
        else this.#grants.set(key, [{ namespace, roleRef }]);
      }
    }
  }
}

/** Service accounts are indexed under their username, `system:serviceaccount:NAMESPACE:NAME`. */
function subjectKey({ kind, name, namespace }: RbacSubject, home: string): string {
  if (kind !== 'ServiceAccount') return `${kind}/${name}`;
  return `User/${serviceAccountUser(namespace || home, name)}`;
}
