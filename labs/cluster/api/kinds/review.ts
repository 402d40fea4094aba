import { defineKind, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import { createdAtColumn, nameColumn } from './column-table.ts';

/** The resource request that an access review asks about. */
export interface ResourceAttributes {
  namespace?: string;
  verb?: string;
  group?: string;
  version?: string;
  resource?: string;
  subresource?: string;
  name?: string;
  fieldSelector?: { rawSelector?: string };
}

export interface UserInfo {
  username?: string;
  uid?: string;
  groups?: string[];
  extra?: Record<string, string[]>;
}

/** Asks whether a request is authorized. Without `user` and `groups`, it checks the caller. */
export interface AccessReview extends KubeObject {
  spec?: {
    resourceAttributes?: ResourceAttributes;
    nonResourceAttributes?: { path?: string; verb?: string };
    user?: string;
    groups?: string[];
  };
  status?: { allowed: boolean; reason?: string; evaluationError?: string };
}

/** Requests a token for a service account. */
export interface TokenRequest extends KubeObject {
  spec?: {
    audiences?: string[];
    expirationSeconds?: number;
    boundObjectRef?: { kind?: string; apiVersion?: string; name?: string; uid?: string };
  };
  status?: { token: string; expirationTimestamp: string };
}

/** Asks the API server to authenticate a bearer token. */
export interface TokenReview extends KubeObject {
  spec?: { token?: string; audiences?: string[] };
  status?: { authenticated?: boolean; user?: UserInfo; audiences?: string[]; error?: string };
}

/** Defines a create-only kind that the API server answers without storing it. */
function defineReview(group: string, kind: string, more: Partial<Kind> = {}): Kind {
  return defineKind({
    group,
    kind,
    isNamespaced: false,
    isStored: false,
    verbs: ['create'],
    columns: [nameColumn, createdAtColumn],
    checkName: () => [],
    ...more,
  });
}

const AUTHENTICATION = 'authentication.k8s.io';
const AUTHORIZATION = 'authorization.k8s.io';

export const reviewKinds: readonly Kind[] = [
  defineReview(AUTHENTICATION, 'SelfSubjectReview'),
  defineReview(AUTHENTICATION, 'TokenReview'),
  defineReview(AUTHORIZATION, 'LocalSubjectAccessReview', { isNamespaced: true }),
  defineReview(AUTHORIZATION, 'SelfSubjectAccessReview'),
  defineReview(AUTHORIZATION, 'SelfSubjectRulesReview'),
  defineReview(AUTHORIZATION, 'SubjectAccessReview'),
];

/** Not a top-level resource: it's posted to `serviceaccounts/NAME/token`. */
export const tokenRequestKind: Kind = defineReview(AUTHENTICATION, 'TokenRequest', {
  isNamespaced: true,
});
