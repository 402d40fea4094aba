/* Source: cmd/kubeadm/app/cmd/certs.go `newCmdCertsExpiration`, `certTextPrinter` */
import { EPOCH_SECONDS, formatRfc3339, SECOND } from '../../../cluster/kernel/index.ts';
import { alignTabs } from '../../tab-writer.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import type { ClusterConfiguration } from '../config/types.ts';
import type { AuthorityName } from '../generate/certificates.ts';
import { isExternallyManaged } from './external-ca.ts';
import { managedCertificates, certPathOf, readCertificate } from './managed.ts';

/** One row of `kubeadm certs check-expiration`. The field names match its `-o json` output. */
interface Expiration {
  readonly name: string;
  readonly expirationDate: string | null;
  /** Seconds until the certificate expires. */
  readonly residualTime: number;
  readonly externallyManaged: boolean;
  readonly caName?: string;
  readonly missing: boolean;
}

export interface ExpirationInfo {
  readonly kind: string;
  readonly apiVersion: string;
  readonly certificates: readonly Expiration[];
  readonly certificateAuthorities: readonly Expiration[];
}

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

export function readExpirations(
  context: Context,
  cluster: ClusterConfiguration,
): ExpirationInfo | KubeadmError {
  const managed = managedCertificates(cluster);
  const names = [...new Set(managed.map(({ authority }) => authority))].sort();
  const rows: Expiration[] = [];
  for (const { name, authority } of [
    ...managed,
    ...names.map((ca) => ({ name: ca, authority: ca })),
  ]) {
    const row = readExpiration(context, cluster, name, authority);
    if (row instanceof KubeadmError) return row;
    rows.push(row);
  }
  return {
    kind: 'CertificateExpirationInfo',
    apiVersion: 'output.kubeadm.k8s.io/v1alpha3',
    certificates: rows.slice(0, managed.length),
    certificateAuthorities: rows.slice(managed.length),
  };
}

function readExpiration(
  context: Context,
  cluster: ClusterConfiguration,
  name: string,
  authority: AuthorityName,
): Expiration | KubeadmError {
  if (!context.machine.files.isFile(certPathOf(cluster, name))) {
    return { name, expirationDate: null, residualTime: 0, externallyManaged: false, missing: true };
  }
  const externallyManaged = isExternallyManaged(context, cluster, authority);
  if (externallyManaged instanceof KubeadmError) return externallyManaged;
  const certificate = readCertificate(context, cluster, name);
  if (certificate instanceof KubeadmError) return certificate;
  const expiresUs = (certificate.notAfter - EPOCH_SECONDS) * SECOND;
  return {
    name,
    expirationDate: formatRfc3339(expiresUs),
    residualTime: Math.trunc((expiresUs - context.process.wallUs) / SECOND),
    externallyManaged,
    ...(name !== authority && { caName: authority }),
    missing: false,
  };
}

export function formatExpirations(info: ExpirationInfo): string {
  const text =
    'CERTIFICATE\tEXPIRES\tRESIDUAL TIME\tCERTIFICATE AUTHORITY\tEXTERNALLY MANAGED\n' +
    info.certificates.map((row) => formatRow(row, [row.caName ?? ''])).join('') +
    '\nCERTIFICATE AUTHORITY\tEXPIRES\tRESIDUAL TIME\tEXTERNALLY MANAGED\n' +
    info.certificateAuthorities.map((row) => formatRow(row, [])).join('');
  return alignTabs(text, { minWidth: 10, padding: 3 });
}

function formatRow(row: Expiration, extra: readonly string[]): string {
  const { name, expirationDate, residualTime, externallyManaged } = row;
  if (expirationDate === null) return `${[`!MISSING! ${name}`, '', '', ...extra, ''].join('\t')}\n`;
  const [year, month, day, hour, minute] = expirationDate.split(/\D/);
  const date = `${MONTHS[Number(month) - 1]} ${day}, ${year} ${hour}:${minute} UTC`;
  const managed = (externallyManaged ? 'yes' : 'no').padEnd(8);
  return `${[name, date, formatResidual(residualTime), ...extra, managed].join('\t')}\n`;
}

/** Source: apimachinery util/duration `ShortHumanDuration` */
function formatResidual(seconds: number): string {
  if (seconds < -1) return '<invalid>';
  const units = [
    [365 * 86_400, 'y'],
    [86_400, 'd'],
    [3_600, 'h'],
    [60, 'm'],
  ] as const;
  const [size, unit] = units.find(([least]) => seconds >= least) ?? [1, 's'];
  return `${Math.max(0, Math.floor(seconds / size))}${unit}`;
}
