import { invalid, required, type TokenReview, type UserInfo } from '../../api/index.ts';
import { isAuthenticationFailure } from '../authentication/tokens.ts';
import { formatAggregate } from '../aggregate.ts';
import type { User } from '../pipeline/request.ts';
import type { Review } from './index.ts';

/** SelfSubjectReview: returns the caller's identity, for `kubectl auth whoami`. */
export const reviewSelf: Review = function* (draft, { user }) {
  return { ...draft, status: { userInfo: infoOf(user) } };
};

/** TokenReview: authenticates a token and returns its user. */
export const reviewToken: Review = function* (draft, _request, { tokens }) {
  const { audiences, token = '' } = (draft as TokenReview).spec ?? {};
  if (token === '') {
    const kind = { group: 'authentication.k8s.io', kind: 'TokenReview' };
    return invalid(kind, '', [
      required('spec.token', 'token is required for TokenReview in authentication'),
    ]);
  }
  const wanted = audiences?.length ? audiences : tokens.audiences;
  const found = tokens.authenticate(token, wanted);
  if (isAuthenticationFailure(found))
    return { ...draft, status: { user: {}, error: formatAggregate(found.refused) } };
  const groups = [...found.groups, 'system:authenticated'];
  const user = infoOf({ ...found, groups });
  return { ...draft, status: { authenticated: true, user, audiences: wanted } };
};

function infoOf({ extra, groups, name, uid }: User): UserInfo {
  const lists = Object.entries(extra ?? {}).map(([key, values]): [string, string[]] => [
    key,
    [...values],
  ]);
  return {
    username: name,
    ...(uid && { uid }),
    groups: [...groups],
    ...(lists.length > 0 && { extra: Object.fromEntries(lists) }),
  };
}
