import {
  csrKind,
  decodeBase64,
  decodeCertificateRequest,
  formatCsrStatus,
  humanDuration,
  type CertificateSigningRequest,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import type { DescribeContext } from './view.ts';

/** Source: kubectl pkg/describe/describe.go `describeCertificateSigningRequest` */
export function* describeCsr(view: DescribeContext, csr: CertificateSigningRequest): Task<string> {
  const { metadata, spec = {} } = csr;
  const { name = '', uid = '' } = metadata;
  const events = yield* fetchEvents(view, { kind: csrKind.kind, name, namespace: '', uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Labels:', formatPairs(metadata.labels));
  page.line(0, 'Annotations:', formatPairs(metadata.annotations));
  page.line(0, 'CreationTimestamp:', page.time(metadata.creationTimestamp));
  page.line(0, 'Requesting User:', spec.username);
  page.line(0, 'Signer:', spec.signerName);
  if (spec.expirationSeconds) {
    page.line(0, 'Requested Duration:', humanDuration(spec.expirationSeconds));
  }
  page.line(0, 'Status:', formatCsrStatus(csr));
  const { subject, sans = [] } =
    decodeCertificateRequest(decodeBase64(spec.request ?? '') ?? '') ?? {};
  const list = (title: string, values: readonly string[] = []): void => {
    for (const [at, value] of values.entries()) page.line(0, '', at === 0 ? title : '', value);
  };
  page.line(0, 'Subject:');
  page.line(0, '', 'Common Name:', subject?.commonName);
  page.line(0, '', 'Serial Number:', '');
  list('Organization:', subject?.organizations);
  if (sans.length > 0) page.line(0, 'Subject Alternative Names:');
  const addresses = sans.filter((san) => /^[\d.]+$|:/.test(san));
  list(
    'DNS Names:',
    sans.filter((san) => !addresses.includes(san)),
  );
  list('IP Addresses:', addresses);
  describeEvents(page, events);
  return page.finish();
}

function formatPairs(pairs: Readonly<Record<string, string>> = {}): string {
  const texts = Object.entries(pairs).map(([key, value]) => `${key}=${value}`);
  return texts.sort().join(',') || '<none>';
}
