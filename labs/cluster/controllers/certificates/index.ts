/*
 * The controllers for CertificateSigningRequests.
 *
 * The approver (approver.ts) approves a kubelet's request for a client certificate if RBAC allows
 * the requester to have one. Every other request waits for `kubectl certificate approve`. The
 * signer (signer.ts) issues a certificate for each approved request to a built-in signer, and the
 * cleaner deletes old requests.
 *
 * Not simulated: a separate CA for each signer. Our cleaner deletes a request as soon as it
 * expires, whereas the real one polls once an hour.
 *
 * Source: pkg/controller/certificates/{approver,signer,cleaner}
 */
import {
  csrKind,
  hasCsrCondition,
  parseTimestamp,
  type CertificateSigningRequest,
} from '../../api/index.ts';
import { deleteWhenExpired } from '../../client/controller/expiry.ts';
import { startReconciler, type ControllerContext } from '../../client/controller/index.ts';
import type { Task } from '../../kernel/index.ts';
import { approve } from './approver.ts';
import { sign } from './signer.ts';

const HOUR_SECONDS = 3_600;
/** Source: certificate_controller.go */
const retry = { minUs: 200_000 };

export const starters = {
  approving: (context: ControllerContext, name: string): Task<void> =>
    // Log nothing, because the real approver logs failures only at higher verbosity.
    startReconciler(context, { name, for: csrKind, retry, reconcile: approve, logError() {} }),
  signing: (context: ControllerContext, name: string): Task<void> =>
    startReconciler(context, { name, for: csrKind, retry, reconcile: sign }),
  cleaner: (context: ControllerContext): Task<void> =>
    deleteWhenExpired(context, csrKind, expiresAt),
};

/** A finished request is kept for an hour, and any other for a day. */
function expiresAt(csr: CertificateSigningRequest): number {
  const { metadata, status } = csr;
  const isFinished =
    status?.certificate || hasCsrCondition(csr, 'Denied') || hasCsrCondition(csr, 'Failed');
  const since = status?.conditions?.at(-1)?.lastUpdateTime ?? metadata.creationTimestamp;
  return (parseTimestamp(since) ?? Infinity) + (isFinished ? 1 : 24) * HOUR_SECONDS;
}
