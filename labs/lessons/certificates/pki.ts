/* Reads the certificates on the control-plane nodes, for this lesson's checks. */
import { decodeBase64, decodeCertificates, type Certificate } from '../../cluster/api/index.ts';
import { DAY, EPOCH_SECONDS, SECOND } from '../../cluster/kernel/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { controlPlane } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export const PKI = '/etc/kubernetes/pki';
export const MANIFESTS = '/etc/kubernetes/manifests';
export const YEAR_DAYS = 366;

const RENEWABLE = [
  ...['apiserver', 'apiserver-etcd-client', 'apiserver-kubelet-client', 'front-proxy-client'],
  ...['etcd/server', 'etcd/peer', 'etcd/healthcheck-client'],
]
  .map((name) => `${PKI}/${name}.crt`)
  .concat(
    ['admin', 'controller-manager', 'scheduler'].map((name) => `/etc/kubernetes/${name}.conf`),
  );

/** The certificates in a PEM file, or the first client certificate in a kubeconfig. */
export function readCertificates(view: LabView, host: string, path: string): Certificate[] {
  const text = view.file?.(host, path) ?? '';
  const embedded = /client-certificate-data: (\S+)/.exec(text)?.[1];
  return decodeCertificates(embedded === undefined ? text : (decodeBase64(embedded) ?? ''));
}

/** Names the first expired or missing certificate on a control-plane node. */
export function findExpired(view: LabView): string | undefined {
  const { atUs, skippedUs = 0 } = view.scene;
  const nowSeconds = EPOCH_SECONDS + (atUs + skippedUs) / SECOND;
  for (const { name } of controlPlane(view.scene)) {
    for (const path of RENEWABLE) {
      const [certificate] = readCertificates(view, name, path);
      if (certificate === undefined) return `\`${path}\` on \`${name}\` is missing.`;
      if (certificate.notAfter < nowSeconds) {
        return `\`${path}\` on \`${name}\` has expired. Run \`kubeadm certs renew all\` there.`;
      }
    }
  }
  return undefined;
}

export const isRenewed = (view: LabView): boolean => findExpired(view) === undefined;

export function isNextYear({ skippedUs = 0 }: Scene): boolean {
  return skippedUs >= (YEAR_DAYS - 1) * DAY;
}
