// Admission for CertificateSigningRequests. Source: plugin/pkg/admission/certificates
import {
  CLIENT_SIGNER,
  csrKind,
  decodeBase64,
  decodeCertificateRequest,
  isSame,
  type CertificateSigningRequest,
  type Status,
} from '../../api/index.ts';
import { makeAttributes } from '../authorization/attributes.ts';
import { deny, type Admission, type Plugin } from './plugin.ts';

const kinds = [csrKind.kind];

/** Overwrites a new CSR's requester fields with the authenticated user, as approvers trust them. */
export const csrRequester: Plugin = {
  name: 'CSR requester',
  kinds,
  *admit({ object, operation, user }) {
    if (operation !== 'create') return undefined;
    const csr: CertificateSigningRequest = object;
    const { uid: _uid, extra: _extra, ...spec } = csr.spec ?? {};
    const { name: username, groups, uid, extra } = user;
    csr.spec = { ...spec, username, groups, ...(uid && { uid }), ...(extra && { extra }) };
    return undefined;
  },
};

export const certificateApproval: Plugin = {
  name: 'CertificateApproval',
  kinds,
  *admit(admission) {
    return admission.subresource === 'approval' ? checkSigner(admission, 'approve') : undefined;
  },
};

export const certificateSigning: Plugin = {
  name: 'CertificateSigning',
  kinds,
  *admit(admission) {
    const { subresource, object, old } = admission;
    if (subresource !== 'status' || isSame(object.status, old?.status)) return undefined;
    return checkSigner(admission, 'sign');
  },
};

export const certificateSubjectRestriction: Plugin = {
  name: 'CertificateSubjectRestriction',
  kinds,
  *admit(admission) {
    const { spec }: CertificateSigningRequest = admission.object;
    if (admission.operation !== 'create' || spec?.signerName !== CLIENT_SIGNER) return undefined;
    const request = decodeCertificateRequest(decodeBase64(spec.request ?? '') ?? '');
    if (!request?.subject.organizations.includes('system:masters')) return undefined;
    const why = `use of ${CLIENT_SIGNER} signer with system:masters group is not allowed`;
    return deny(admission, why);
  },
};

/** Requires the `approve` or `sign` permission on the CSR's signer, or on `DOMAIN/*`. */
function checkSigner(admission: Admission, verb: 'approve' | 'sign'): Status | undefined {
  const { object, admissionContext, user } = admission;
  const signer = (object as CertificateSigningRequest).spec?.signerName ?? '';
  const isAllowed = [signer, `${signer.split('/')[0]}/*`].some((name) => {
    const asked = makeAttributes(user, { verb, group: csrKind.group, resource: 'signers', name });
    return admissionContext.authorizer.authorize(asked).isAllowed;
  });
  const why = `user not permitted to ${verb} requests with signerName "${signer}"`;
  return isAllowed ? undefined : deny(admission, why);
}
