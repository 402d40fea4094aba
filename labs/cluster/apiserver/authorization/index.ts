/**
 * Authorization: may this user do that?
 *
 * Every request is put to a row of authorizers, in the order of `--authorization-mode`. Each may
 * allow it; where none does, it is forbidden, and the answer has what they said. Nobody can say no
 * for the others. A kubeadm cluster has two: `Node` for kubelets (node-authorizer.ts), who may see
 * their own node, its pods, and what those pods use; and `RBAC` for all others (rbac.ts), which
 * reads Roles and their bindings. The group `system:masters` goes past them all.
 *
 * The authorizers read the server's own caches: no request waits for etcd to be authorized, and a
 * server without etcd still knows who may do what. policy-table.ts has the roles that a cluster is
 * born with, and default-roles.ts makes them. Who writes a role or a binding must hold all that it
 * gives (escalation.ts): without that rule, the right to write roles would be the right to
 * everything.
 *
 * What it leaves out: the modes `ABAC` and `Webhook`, conditions, the feature of constrained
 * impersonation.
 *
 * Source:  apiserver authorization/union; plugin/pkg/auth/authorizer/{node,rbac}
 */
import { forbidden } from '../../api/index.ts';
import { answerStatus, type Gate } from '../pipeline/pipeline.ts';
import type { ApiRequest } from '../pipeline/request.ts';
import { ALLOWED, attributesOf, type Attributes, type Decision } from './attributes.ts';
import { NodeAuthorizer } from './node-authorizer.ts';
import { RbacAuthorizer } from './rbac.ts';
import type { CacheOf } from './caches.ts';

export type { Attributes } from './attributes.ts';
export type { CacheOf } from './caches.ts';

const MASTERS = 'system:masters';

interface Authorizing {
  authorize(attributes: Attributes): Decision;
}

export class Authorizer implements Authorizing {
  readonly rbac: RbacAuthorizer;
  readonly #row: readonly Authorizing[];

  /** Shape: `modes` as the flag has them: `Node`, `RBAC`, `AlwaysAllow`, `AlwaysDeny` */
  constructor(modes: readonly string[], cacheOf: CacheOf) {
    this.rbac = new RbacAuthorizer(cacheOf);
    const known: Readonly<Record<string, () => Authorizing>> = {
      Node: () => new NodeAuthorizer(cacheOf),
      RBAC: () => this.rbac,
      AlwaysAllow: () => ({ authorize: () => ALLOWED }),
      AlwaysDeny: () => ({
        authorize: () => ({ isAllowed: false, reason: 'Everything is forbidden.' }),
      }),
    };
    this.#row = modes.flatMap((mode) => known[mode]?.() ?? []);
  }

  authorize(attributes: Attributes): Decision {
    if (attributes.user.groups.includes(MASTERS)) return { ...ALLOWED, allowedBy: MASTERS };
    const reasons: string[] = [];
    for (const authorizer of this.#row) {
      const decision = authorizer.authorize(attributes);
      if (decision.isAllowed) return decision;
      if (decision.reason !== '') reasons.push(decision.reason);
    }
    return { isAllowed: false, reason: reasons.join('\n') };
  }
}

/** Source: apiserver endpoints/filters/authorization.go; responsewriters/errors.go `Forbidden` */
export function authorization(authorizer: Authorizer): Gate {
  return {
    name: 'authorization',
    judge(request: ApiRequest) {
      const attributes = attributesOf(request);
      const { allowedBy, isAllowed, reason } = authorizer.authorize(attributes);
      if (!isAllowed) {
        request.stages?.note('authorization', 'refused', describeDenial(attributes));
        return answerStatus(refusal(attributes, reason));
      }
      const detail = allowedBy === undefined ? 'Allowed' : `Allowed by ${allowedBy}`;
      request.stages?.note('authorization', 'passed', detail);
      return undefined;
    },
  };
}

export function describeDenial({ path, resource, subresource, verb }: Attributes): string {
  const target = [resource, subresource].filter(Boolean).join('/') || path;
  return `No role lets you ${verb} ${target}`;
}

/** What somebody is told who may not. */
export function refusal(attributes: Attributes, reason: string) {
  const { group, isResourceRequest, name, path, resource, user, verb } = attributes;
  const why = reason === '' ? '' : `: ${reason}`;
  const who = `User "${user.name}" cannot ${verb}`;
  if (!isResourceRequest) {
    return forbidden({ group: '', resource: '' }, '', `${who} path "${path}"${why}`);
  }
  const { namespace, subresource } = attributes;
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const where = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`;
  const asked = `${who} resource "${what}" in API group "${group}" ${where}`;
  return forbidden({ group, resource }, name, asked + why);
}
