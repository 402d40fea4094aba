// Source: pkg/controller/certificates/signer/signer.go, authority/policies.go
import {
  csrKind,
  encodeBase64,
  encodeCertificate,
  hasCsrCondition,
  type Certificate,
  type CertificateRequest,
  type CertificateSigningRequest,
} from '../../api/index.ts';
import { unwrap, ReconcileError, type ControllerContext } from '../../client/controller/index.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import { formatRfc3339, SECOND, type Task } from '../../kernel/index.ts';
import { fileReaderOf } from '../../machine/index.ts';
import { readCredentials } from '../../net/tls/files.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import { requestOf, signerRules } from './signer-rules.ts';

/** A certificate's `notBefore` is backdated by this much, to allow for clock skew. */
const BACKDATE_SECONDS = 300;
/**
 * A certificate with a shorter lifetime than this counts it from now, not from the backdated start.
 */
const SHORT_SECONDS = 8 * 3_600;

export function* sign(csr: CertificateSigningRequest, context: ControllerContext): Task<void> {
  const { spec = {}, status = {} } = csr;
  const rule = signerRules.get(spec.signerName ?? '');
  const request = requestOf(csr);
  const isOpen = hasCsrCondition(csr, 'Approved') && !hasCsrCondition(csr, 'Failed');
  if (!rule || !request || !isOpen || status.certificate) return;
  const requests = new ResourceClient(context.client, csrKind);
  const message = rule(request, spec.usages ?? []);
  if (message === undefined) {
    const certificate = encodeBase64(encodeCertificate(issue(csr, request, context)));
    unwrap(yield* requests.updateStatus({ ...csr, status: { ...status, certificate } }));
    return;
  }
  const now = formatRfc3339(context.process.wallUs);
  const failed = { type: 'Failed', status: 'True', reason: 'SignerValidationFailure', message };
  const times = { lastUpdateTime: now, lastTransitionTime: now };
  const conditions = [...(status.conditions ?? []), { ...failed, ...times }];
  unwrap(yield* requests.updateStatus({ ...csr, status: { conditions } }));
}

/** The CA is read each time, because the real signer reloads its files. */
function issue(
  { metadata, spec }: CertificateSigningRequest,
  { subject, sans, keyId }: CertificateRequest,
  { process, settings }: ControllerContext,
): Certificate {
  const [certFile, keyFile] = settings.signingFiles;
  const { files } = fileReaderOf(process);
  const pair = readCredentials((path) => files.read(path), { certFile, keyFile, caFile: '' });
  if (typeof pair === 'string') throw new ReconcileError(`error auto signing csr: ${pair}`);
  const ca = pair.certificate!;
  const now = wallSeconds(process);
  if (now >= ca.notAfter)
    throw new ReconcileError('error auto signing csr: the signer has expired');
  const seconds = Math.min(spec?.expirationSeconds ?? Infinity, settings.signingUs / SECOND);
  const notBefore = now - BACKDATE_SECONDS;
  return {
    // Go encodes the subject again, in its own order.
    subject: { commonName: subject.commonName, organizations: subject.organizations },
    sans,
    issuer: ca.subject,
    serial: process.kernel.keyed.of(`serial/${metadata.uid}`, process.random).hex(32),
    notBefore,
    notAfter: Math.min((seconds < SHORT_SECONDS ? now : notBefore) + seconds, ca.notAfter),
    isAuthority: false,
    usages: (['client auth', 'server auth'] as const).filter((one) => spec?.usages?.includes(one)),
    keyId,
    authorityKeyId: ca.keyId,
  };
}
