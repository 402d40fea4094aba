import { parseFieldSelector, type FieldSelector } from '../../api/index.ts';
import type { ApiRequest, RequestInfo, User } from '../pipeline/request.ts';

/**
 * What an authorizer is asked about: who wants to do what, to which resource or path.
 *
 * Source: apiserver authorization/authorizer/interfaces.go `Attributes`
 */
export interface Attributes extends Pick<
  RequestInfo,
  | 'isResourceRequest'
  | 'path'
  | 'verb'
  | 'group'
  | 'resource'
  | 'subresource'
  | 'namespace'
  | 'name'
> {
  readonly user: User;
  /** Which of the objects: only lists and watches have it. */
  readonly fields: FieldSelector;
}

export interface Decision {
  readonly isAllowed: boolean;
  /** What the authorizer says of it; '' for nothing. */
  readonly reason: string;
  /** What allowed the request: `role cluster-admin`. */
  readonly allowedBy?: string;
}

export const ALLOWED: Decision = { isAllowed: true, reason: '' };
export const undecided: Decision = { isAllowed: false, reason: '' };

/** Makes attributes of what matters; the rest is empty. */
export function makeAttributes(
  user: User,
  asked: Partial<Omit<Attributes, 'user'>> & Pick<Attributes, 'verb'>,
): Attributes {
  const none = { group: '', resource: '', subresource: '', namespace: '', name: '', path: '' };
  return { ...none, isResourceRequest: true, fields: [], ...asked, user };
}

const verbsWithSelector = new Set(['list', 'watch', 'deletecollection']);

/**
 * Reads them off a request. A list of the one object that has a name counts as a look at it.
 *
 * Source: apiserver endpoints/filters/authorization.go `GetAuthorizerAttributes`;
 *         endpoints/request/requestinfo.go
 */
export function attributesOf({ info, query, user }: ApiRequest): Attributes {
  const text = verbsWithSelector.has(info.verb) ? query.get('fieldSelector') : undefined;
  const parsed = text === undefined ? [] : parseFieldSelector(text);
  const fields = typeof parsed === 'string' ? [] : parsed;
  const name = info.name || (valueOf(fields, 'metadata.name') ?? '');
  return { ...info, name, fields, user };
}

/** The value that a field must have. Shape: undefined where it may have several */
export function valueOf(fields: FieldSelector, wanted: string): string | undefined {
  return fields.find(({ isEqual, path }) => isEqual && path === wanted)?.value;
}
