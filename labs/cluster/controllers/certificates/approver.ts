// Source: pkg/controller/certificates/approver/sarapprove.go
import {
  csrKind,
  hasCsrCondition,
  KUBELET_CLIENT_SIGNER,
  type AccessReview,
  type CertificateSigningRequest,
} from '../../api/index.ts';
import { unwrap, ReconcileError, type ControllerContext } from '../../client/controller/index.ts';
import { decodeResponse, resourcePath } from '../../client/rest/resource.ts';
import { RestError, type RestClient } from '../../client/rest/rest.ts';
import { formatRfc3339, type Task } from '../../kernel/index.ts';
import { checkKubeletClient, requestOf } from './signer-rules.ts';

const REVIEWS = '/apis/authorization.k8s.io/v1/subjectaccessreviews';

/** Approves a kubelet's client CSR if RBAC allows it. A denial is retried, as RBAC may change. */
export function* approve(
  csr: CertificateSigningRequest,
  { client, process }: ControllerContext,
): Task<void> {
  const { metadata, spec = {}, status } = csr;
  if (hasCsrCondition(csr, 'Approved') || hasCsrCondition(csr, 'Denied')) return;
  const request = requestOf(csr);
  if (spec.signerName !== KUBELET_CLIENT_SIGNER || !request) return;
  if (checkKubeletClient(request, spec.usages ?? []) !== undefined) return;
  const isRenewal = spec.username === request.subject.commonName;
  for (const self of isRenewal ? ['self', ''] : ['']) {
    if (!(yield* isAllowed(client, csr, `${self}nodeclient`))) continue;
    const what = `${self} kubelet client certificate`.trim();
    const now = formatRfc3339(process.wallUs);
    const approval = {
      type: 'Approved',
      status: 'True',
      reason: 'AutoApproved',
      message: `Auto approving ${what} after SubjectAccessReview.`,
      lastUpdateTime: now,
      lastTransitionTime: now,
    };
    const body = { ...csr, status: { conditions: [...(status?.conditions ?? []), approval] } };
    yield* send(client, 'PUT', `${resourcePath(csrKind)}/${metadata.name}/approval`, body);
    return;
  }
  throw new ReconcileError('subject access review was not approved');
}

function* isAllowed(
  client: RestClient,
  { spec }: CertificateSigningRequest,
  subresource: string,
): Task<boolean> {
  const { group, plural: resource } = csrKind;
  const resourceAttributes = { group, resource, subresource, verb: 'create' };
  const body = { spec: { user: spec?.username, groups: spec?.groups, resourceAttributes } };
  const review = yield* send<AccessReview>(client, 'POST', REVIEWS, body);
  return review.status?.allowed ?? false;
}

function* send<T>(client: RestClient, method: 'POST' | 'PUT', path: string, body: object): Task<T> {
  const response = yield* client.request(method, path, { body });
  return unwrap<T>(response instanceof RestError ? response : decodeResponse<T>(response));
}
