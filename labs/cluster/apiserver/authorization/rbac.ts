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
import { ALLOWED, undecided, type Attributes, type Decision } from './attributes.ts';
import type { CacheOf } from './caches.ts';
import { allows } from './rules.ts';

/** What somebody has by one binding: a role, in a namespace or everywhere (''). */
interface Grant {
  readonly namespace: string;
  readonly roleRef: RoleBinding['roleRef'];
}

/**
 * Role-based access control: what the bindings of a user and his groups give him.
 *
 * Bindings are looked up by subject. That index is made anew when a binding has changed, and not
 * for each request; the roles themselves are read where they are.
 *
 * Source: plugin/pkg/auth/authorizer/rbac/rbac.go; pkg/registry/rbac/validation/rule.go
 */
export class RbacAuthorizer {
  readonly #cacheOf: CacheOf;
  #grants = new Map<string, Grant[]>();
  /** How many changes of bindings the index has seen. */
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
    if (errors.length === 0) return undecided;
    const all = errors.length === 1 ? errors[0]! : `[${errors.join(', ')}]`;
    return { isAllowed: false, reason: `RBAC: ${all}` };
  }

  /** All that a user may do in a namespace, and besides what could not be found out. */
  rulesFor(user: User, namespace: string): { rules: PolicyRule[]; errors: string[] } {
    const found = [...this.#grantsOf(user, namespace)].map((grant) =>
      this.rulesOf(grant.roleRef, grant.namespace),
    );
    const errors = found.filter((one) => typeof one === 'string');
    return { rules: found.flatMap((one) => (typeof one === 'string' ? [] : one)), errors };
  }

  /** Errors: that there is no such role */
  rulesOf(
    { kind, name }: RoleBinding['roleRef'],
    namespace: string,
  ): readonly PolicyRule[] | string {
    const of = kind === 'Role' ? roleKind : clusterRoleKind;
    const key = storageKey(of, kind === 'Role' ? namespace : '', name);
    const role = this.#cacheOf(of as typeof roleKind).get(key)?.object as Role | undefined;
    return role ? (role.rules ?? []) : `${of.singular}.${of.group} "${name}" not found`;
  }

  /** Those for the whole cluster come first. */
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

/** A service account is a user, too. */
function subjectKey({ kind, name, namespace }: RbacSubject, home: string): string {
  if (kind !== 'ServiceAccount') return `${kind}/${name}`;
  return `User/${serviceAccountUser(namespace || home, name)}`;
}
