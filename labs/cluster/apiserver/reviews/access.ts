import {
  badRequest,
  invalid,
  invalidValue,
  parseFieldSelector,
  type AccessReview,
  type FieldError,
  type KubeObject,
  type PolicyRule,
  type Status,
} from '../../api/index.ts';
import { makeAttributes, type Attributes } from '../authorization/attributes.ts';
import { nodeOf } from '../authorization/node-authorizer.ts';
import type { User } from '../pipeline/request.ts';
import type { Review, ReviewContext } from './index.ts';

/** SelfSubjectAccessReview: checks the caller's own access, as `kubectl auth can-i` does. */
export const reviewOwnAccess: Review = function* (draft, { user }, context) {
  const review = draft as AccessReview;
  return answer(review, checkAttributes(review), user, context);
};

/** SubjectAccessReview: checks the access of a given user or group. */
export const reviewAccess: Review = function* (draft, _request, context) {
  const review = draft as AccessReview;
  return reviewOther(review, context);
};

/**
 * LocalSubjectAccessReview: limited to one namespace, so namespace admins can be allowed to use it.
 */
export const reviewLocalAccess: Review = function* (draft, { info }, context) {
  const review = draft as AccessReview;
  const namespace = review.spec?.resourceAttributes?.namespace ?? '';
  if (namespace === info.namespace) return reviewOther(review, context);
  return badRequest(`spec.resourceAttributes.namespace must match namespace: ${info.namespace}`);
};

function reviewOther(review: AccessReview, context: ReviewContext): KubeObject | Status {
  const { user: name = '', groups = [] } = review.spec ?? {};
  const errors = checkAttributes(review);
  if (name === '' && groups.length === 0) {
    const why = 'at least one of user or group must be specified';
    errors.push(invalidValue('spec.user', name, why));
  }
  return answer(review, errors, { name, groups }, context);
}

/** Source: pkg/apis/authorization/validation */
function checkAttributes({ spec = {} }: AccessReview): FieldError[] {
  const { nonResourceAttributes: path, resourceAttributes: resource } = spec;
  if (path && resource) {
    const why = 'cannot be specified in combination with resourceAttributes';
    return [invalidValue('spec.nonResourceAttributes', path, why)];
  }
  if (path || resource) return [];
  const why = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
  return [invalidValue('spec.resourceAttributes', null, why)];
}

function answer(
  review: AccessReview,
  errors: readonly FieldError[],
  user: User,
  { authorizer }: ReviewContext,
): KubeObject | Status {
  if (errors.length > 0) return invalid({ group: groupOf(review), kind: review.kind }, '', errors);
  const { isAllowed, reason } = authorizer.authorize(readAttributes(review, user));
  const status = { allowed: isAllowed, ...(reason !== '' && { reason }) };
  return { ...review, status };
}

function groupOf({ apiVersion }: KubeObject): string {
  return apiVersion.split('/')[0]!;
}

function readAttributes({ spec = {} }: AccessReview, user: User): Attributes {
  const { nonResourceAttributes: path, resourceAttributes: resource } = spec;
  if (path) {
    const { path: where = '', verb = '' } = path;
    return makeAttributes(user, { isResourceRequest: false, path: where, verb });
  }
  const { fieldSelector, verb = '', version: _version, ...asked } = resource ?? {};
  const fields = parseFieldSelector(fieldSelector?.rawSelector ?? '');
  const selected = typeof fields === 'string' ? [] : fields;
  return makeAttributes(user, { ...asked, verb, fields: selected });
}

/** SelfSubjectRulesReview: lists the caller's permissions in a namespace. */
export const reviewRules: Review = function* (draft, { user }, { authorizer }) {
  const { namespace = '' } = (draft.spec ?? {}) as { namespace?: string };
  if (namespace === '') return badRequest('no namespace on request');
  const { errors, rules } = authorizer.rbac.rulesFor(user, namespace);
  // A node's permissions depend on its pods, so they can't be listed as rules.
  const isNode = nodeOf(user) !== undefined;
  if (isNode) errors.unshift('node authorizer does not support user rule resolution');
  const isOfPaths = (rule: PolicyRule): boolean => (rule.nonResourceURLs ?? []).length > 0;
  const status = {
    resourceRules: rules.filter((rule) => !isOfPaths(rule)),
    nonResourceRules: rules.filter(isOfPaths),
    incomplete: errors.length > 0,
    ...(errors.length > 0 && { evaluationError: errors.join(', ') }),
  };
  return { ...draft, status };
};
