// Source: client-go util/certificate/csr/csr.go
import {
  csrKind,
  decodeBase64,
  encodeBase64,
  encodeCertificateRequest,
  encodeKey,
  groupVersionOf,
  KUBELET_CLIENT_SIGNER,
  type CertificateSigningRequest,
} from '../../api/index.ts';
import { Informer } from '../../client/informer/informer.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import { RestClient, RestError, type RestConfig } from '../../client/rest/rest.ts';
import { after, Condition, MINUTE, select, type Task } from '../../kernel/index.ts';
import { machineOf } from '../../machine/index.ts';
import type { CredentialContext } from '../api-access.ts';
import { storeCert } from './store.ts';

const WAIT_US = 15 * MINUTE;

export interface RequestFailure {
  readonly message: string;
  /** Whether the API server answered, even if it refused. */
  readonly isServerResponsive: boolean;
}

/** Requests a certificate for a new key, waits until it is issued, and stores both. */
export function* requestCertificate(
  context: CredentialContext,
  config: RestConfig,
): Task<RequestFailure | undefined> {
  const { process, settings } = context;
  const key = { keyId: process.random.hex(16) };
  const subject = {
    commonName: `system:node:${settings.nodeName}`,
    organizations: ['system:nodes'],
  };
  const client = new RestClient(process, config);
  const created = yield* new ResourceClient(client, csrKind).create({
    apiVersion: groupVersionOf(csrKind),
    kind: csrKind.kind,
    metadata: { generateName: 'csr-' },
    spec: {
      request: encodeBase64(encodeCertificateRequest({ subject, sans: [], ...key })),
      signerName: KUBELET_CLIENT_SIGNER,
      usages: ['digital signature', 'client auth'],
    },
  });
  const outcome = isFailure(created) ? undefined : yield* awaitOutcome(context, client, created);
  client.close();
  if (isFailure(created)) {
    const what = 'Failed while requesting a signed certificate from the control plane';
    return {
      message: `${what}: cannot create certificate signing request: ${failureText(created)}`,
      isServerResponsive: !(created instanceof RestError),
    };
  }
  const pem = decodeBase64(outcome?.status?.certificate ?? '');
  const { files } = machineOf(process);
  const error =
    pem && (yield* storeCert(files, settings.certDir, pem + encodeKey(key), process.wallUs));
  if (pem && !error) return undefined;
  const message = pem
    ? `Unable to store the new cert/key pair: ${error}`
    : `certificate request was not signed: ${describeRefusal(outcome)}`;
  return { message, isServerResponsive: true };
}

/** Returns the request once it is issued, denied or failed, or undefined after a timeout. */
function* awaitOutcome(
  { log, process }: CredentialContext,
  client: RestClient,
  { metadata }: CertificateSigningRequest,
): Task<CertificateSigningRequest | undefined> {
  const fieldSelector = `metadata.name=${metadata.name}`;
  const informer = new Informer(process, client, csrKind, { fieldSelector, log });
  const finished = new Condition();
  let outcome: CertificateSigningRequest | undefined;
  const finish = (csr: CertificateSigningRequest): void => {
    outcome = csr;
    finished.notify();
  };
  const check = (csr: CertificateSigningRequest): void => {
    if (csr.status?.certificate || findRefusal(csr)) finish(csr);
  };
  informer.onEvent({ onAdd: check, onUpdate: (_old, csr) => check(csr), onDelete: finish });
  yield* select({ finished: finished.changed, timeout: after(WAIT_US) });
  informer.stop();
  return outcome;
}

function findRefusal({ status }: CertificateSigningRequest): string | undefined {
  const found = status?.conditions?.find(({ type }) => type === 'Denied' || type === 'Failed');
  if (!found) return undefined;
  const what = found.type === 'Denied' ? 'is denied' : 'failed';
  return `certificate signing request ${what}, reason: ${found.reason}, message: ${found.message}`;
}

function describeRefusal(csr: CertificateSigningRequest | undefined): string {
  if (!csr) return 'timed out waiting for the condition';
  return findRefusal(csr) ?? `csr "${csr.metadata.name}" was deleted`;
}
