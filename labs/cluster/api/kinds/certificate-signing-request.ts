// Source: pkg/apis/certificates/validation, pkg/registry/certificates/certificates/strategy.go
import { decodeBase64 } from '../base64.ts';
import { decodeCertificateRequest, decodeCertificates } from '../certificate.ts';
import {
  duplicate,
  forbiddenField,
  invalidValue,
  required,
  unsupported,
  type FieldError,
} from '../field-error.ts';
import { copyField, defineKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import { humanDuration } from '../timestamp.ts';
import { ageColumn, nameColumn } from './column-table.ts';

export interface CsrCondition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastUpdateTime?: string | null;
  lastTransitionTime?: string | null;
}

export interface CertificateSigningRequest extends KubeObject {
  spec?: {
    /** A PEM certificate request, in base64. */
    request?: string;
    signerName?: string;
    expirationSeconds?: number;
    usages?: string[];
    /** The API server fills `username`, `uid`, `groups` and `extra` from the creator's identity. */
    username?: string;
    uid?: string;
    groups?: readonly string[];
    extra?: Readonly<Record<string, readonly string[]>>;
  };
  /** `certificate` is PEM, in base64. */
  status?: { conditions?: CsrCondition[]; certificate?: string };
}

type Csr = CertificateSigningRequest;

export const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client';
export const KUBELET_CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client-kubelet';
export const KUBELET_SERVING_SIGNER = 'kubernetes.io/kubelet-serving';

const DECISIONS = ['Approved', 'Denied'];
const FINAL_CONDITIONS = [...DECISIONS, 'Failed'];
const EXPIRATION_MIN_SECONDS = 600;
const USAGES = (
  'any,cert sign,client auth,code signing,content commitment,crl sign,decipher only,' +
  'digital signature,email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,' +
  'key agreement,key encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,' +
  'signing,timestamping'
).split(',');

export const csrKind: Kind<Csr> = defineKind<Csr>({
  group: 'certificates.k8s.io',
  kind: 'CertificateSigningRequest',
  shortNames: ['csr'],
  isNamespaced: false,
  isCachedOnDemand: true,
  storageVersionHash: '95fRKMXA+00=',
  selectableFields: ['spec.signerName'],
  subresources: [
    { ...statusSubresource, name: 'approval', rule: { prepare: prepareForApproval, validate } },
    statusSubresource,
  ],
  columns: [
    nameColumn,
    ageColumn,
    {
      name: 'SignerName',
      description: 'The requested signer.',
      cell: ({ spec }) => spec?.signerName || '<none>',
    },
    {
      name: 'Requestor',
      description: 'The user that created the request.',
      cell: ({ spec }) => spec?.username ?? '',
    },
    {
      name: 'RequestedDuration',
      description: 'How long the certificate should be valid.',
      cell: ({ spec }) =>
        spec?.expirationSeconds ? humanDuration(spec.expirationSeconds) : '<none>',
    },
    { name: 'Condition', description: 'The state of the request.', cell: formatCsrStatus },
  ],
  checkName: () => [],
  prepareForCreate: (draft) => {
    draft.status = {};
  },
  prepareForUpdate: (draft, old) => {
    copyField(old, draft, 'spec');
    copyField(old, draft, 'status');
  },
  prepareForStatus,
  validate,
});

export function hasCsrCondition({ status }: Csr, type: 'Approved' | 'Denied' | 'Failed'): boolean {
  return status?.conditions?.some((condition) => condition.type === type) ?? false;
}

/** For example `Pending` or `Approved,Issued`. */
export function formatCsrStatus(csr: Csr): string {
  const decision = (['Denied', 'Approved'] as const).find((type) => hasCsrCondition(csr, type));
  const failed = hasCsrCondition(csr, 'Failed') ? ',Failed' : '';
  return `${decision ?? 'Pending'}${failed}${csr.status?.certificate ? ',Issued' : ''}`;
}

/** An approver may change only the conditions. */
function prepareForApproval(draft: Csr, old: Csr): void {
  copyField(old, draft, 'spec');
  draft.status = { ...old.status, conditions: draft.status?.conditions ?? [] };
}

/** Keeps the stored approval conditions, so that a signer can't approve or deny via `/status`. */
function prepareForStatus(draft: Csr, old: Csr): void {
  copyField(old, draft, 'spec');
  const conditions = [
    ...(old.status?.conditions ?? []).filter(({ type }) => DECISIONS.includes(type)),
    ...(draft.status?.conditions ?? []).filter(({ type }) => !DECISIONS.includes(type)),
  ];
  draft.status = { ...draft.status, conditions };
}

function validate(csr: Csr, old?: Csr): FieldError[] {
  return old ? checkStatus(csr, old) : checkSpec(csr);
}

function checkSpec({ spec = {} }: Csr): FieldError[] {
  const { request = '', usages = [], signerName = '', expirationSeconds } = spec;
  const errors: FieldError[] = [];
  if (!decodeCertificateRequest(decodeBase64(request) ?? '')) {
    errors.push(
      invalidValue('spec.request', request, 'PEM block type must be CERTIFICATE REQUEST'),
    );
  }
  if (usages.length === 0) errors.push(required('spec.usages'));
  for (const [at, usage] of usages.entries()) {
    if (!USAGES.includes(usage)) errors.push(unsupported(`spec.usages[${at}]`, usage, USAGES));
    if (usages.indexOf(usage) < at) errors.push(duplicate(`spec.usages[${at}]`, usage));
  }
  if (signerName === '') errors.push(required('spec.signerName'));
  else if (signerName === 'kubernetes.io/legacy-unknown') {
    const why = 'the legacy signerName is not allowed via this API version';
    errors.push(invalidValue('spec.signerName', signerName, why));
  } else if (signerName.split('/').length !== 2) {
    const why = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
    errors.push(invalidValue('spec.signerName', signerName, why));
  }
  if (expirationSeconds !== undefined && expirationSeconds < EXPIRATION_MIN_SECONDS) {
    const why = 'may not specify a duration less than 600 seconds (10 minutes)';
    errors.push(invalidValue('spec.expirationSeconds', expirationSeconds, why));
  }
  return errors;
}

function checkStatus({ status = {} }: Csr, { status: old = {} }: Csr): FieldError[] {
  const { conditions = [], certificate = '' } = status;
  const types = conditions.map(({ type }) => type);
  const errors: FieldError[] = [];
  for (const [at, { type, status: value }] of conditions.entries()) {
    const path = `status.conditions[${at}]`;
    if (!type) errors.push(required(`${path}.type`));
    if (!value) errors.push(required(`${path}.status`));
    else if (FINAL_CONDITIONS.includes(type) && value !== 'True') {
      errors.push(unsupported(`${path}.status`, value, ['True']));
    }
    const earlier = types.slice(0, at);
    if (earlier.includes(type)) errors.push(duplicate(`${path}.type`, type));
    else if (DECISIONS.includes(type) && DECISIONS.some((one) => earlier.includes(one))) {
      const why = 'Approved and Denied conditions are mutually exclusive';
      errors.push(invalidValue(`${path}.type`, type, why));
    }
  }
  for (const { type } of old.conditions ?? []) {
    if (!FINAL_CONDITIONS.includes(type) || types.includes(type)) continue;
    const why = `updates may not remove a condition of type "${type}"`;
    errors.push(forbiddenField('status.conditions', why));
  }
  if (old.certificate && old.certificate !== certificate) {
    const why = 'updates may not modify existing certificate content';
    errors.push(forbiddenField('status.certificate', why));
  } else if (certificate && decodeCertificates(decodeBase64(certificate) ?? '').length === 0) {
    const why = 'must contain at least one CERTIFICATE PEM block';
    errors.push(invalidValue('status.certificate', '<certificate data>', why));
  }
  return errors;
}
