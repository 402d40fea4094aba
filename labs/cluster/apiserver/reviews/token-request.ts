import {
  badRequest,
  conflict,
  forbidden,
  invalid,
  invalidValue,
  isStatus,
  notFound,
  podKind,
  secretKind,
  serviceAccountKind,
  type Kind,
  type KubeObject,
  type Pod,
  type Status,
  type TokenRequest,
} from '../../api/index.ts';
import { EPOCH_SECONDS, formatRfc3339, SECOND, type Task } from '../../kernel/index.ts';
import { nameOf, type Claims } from '../authentication/tokens.ts';
import { nodeOf } from '../authorization/node-authorizer.ts';
import type { ApiRequest } from '../pipeline/request.ts';
import type { Review, ReviewContext } from './index.ts';

/** Source: pkg/apis/authentication/validation */
const LEAST_SECONDS = 600;
const MOST_SECONDS = 2 ** 32;
const USUAL_SECONDS = 3_600;

/** The kinds that a token can be bound to. Deleting the bound object invalidates the token. */
const bindable: Readonly<Record<string, Kind>> = {
  Pod: podKind,
  Secret: secretKind,
};

/**
 * Issues a service account token, as in `kubectl create token builder`.
 *
 * Source: pkg/registry/core/serviceaccount/storage/token.go
 */
export const requestToken: Review = function* (draft, request, context) {
  const { deadlineUs, info } = request;
  const { spec = {} } = draft as TokenRequest;
  const seconds = spec.expirationSeconds ?? USUAL_SECONDS;
  const fault = checkDuration(seconds);
  if (fault) return fault;
  const { name, namespace } = info;
  const account = yield* context.find(serviceAccountKind, namespace, name, deadlineUs);
  if (isStatus(account)) return account;
  if (!account) return notFound({ group: '', resource: 'serviceaccounts' }, name);
  const bound = yield* findBound(draft as TokenRequest, request, context);
  if (isStatus(bound)) return bound;
  const audiences = spec.audiences?.length ? spec.audiences : context.tokens.audiences;
  const about = { namespace, ...bound, serviceaccount: nameOf(account) };
  const { claims, token } = context.tokens.sign(about, audiences, seconds);
  const expirationTimestamp = formatRfc3339((claims.exp - EPOCH_SECONDS) * SECOND);
  return {
    ...draft,
    spec: { ...spec, audiences, expirationSeconds: seconds },
    status: { token, expirationTimestamp },
  };
};

function checkDuration(seconds: number): Status | undefined {
  const why =
    seconds < LEAST_SECONDS
      ? 'may not specify a duration less than 10 minutes'
      : seconds > MOST_SECONDS
        ? 'may not specify a duration larger than 2^32 seconds'
        : undefined;
  if (why === undefined) return undefined;
  const kind = { group: 'authentication.k8s.io', kind: 'TokenRequest' };
  return invalid(kind, '', [invalidValue('spec.expirationSeconds', seconds, why)]);
}

type Bound = Pick<Claims['kubernetes.io'], 'pod' | 'secret'>;

function* findBound(
  { spec = {} }: TokenRequest,
  { deadlineUs, info, user }: ApiRequest,
  context: ReviewContext,
): Task<Bound | Status> {
  const { namespace } = info;
  const { kind = '', name = '', uid = '' } = spec.boundObjectRef ?? {};
  const node = nodeOf(user);
  const refuse = (why: string): Status =>
    forbidden({ group: '', resource: 'serviceaccounts' }, info.name, why);
  if (node !== undefined && (kind !== 'Pod' || name === '')) {
    return refuse('node requested token not bound to a pod');
  }
  if (!spec.boundObjectRef) return {};
  const of = bindable[kind];
  if (!of)
    return badRequest(
      `cannot bind token for serviceaccount ${info.name} to object of kind ${kind}`,
    );
  const found = yield* context.find<KubeObject>(of, namespace, name, deadlineUs);
  if (isStatus(found)) return found;
  const resource = { group: '', resource: of.plural };
  if (!found) return notFound(resource, name);
  if (uid !== '' && uid !== found.metadata.uid) {
    const why = `the UID in the bound object reference (${uid}) does not match the UID in record`;
    return conflict(
      resource,
      name,
      `${why}. The object might have been deleted and then recreated`,
    );
  }
  if (kind === 'Secret') return { secret: nameOf(found) };
  const { spec: pod } = found as Pod;
  if (node !== undefined && pod.nodeName !== node) {
    return refuse('node requested token bound to a pod scheduled on a different node');
  }
  if (pod.serviceAccountName === info.name) return { pod: nameOf(found) };
  const why = `cannot bind token for serviceaccount "${info.name}" to pod running with different`;
  return badRequest(`${why} serviceaccount name.`);
}
