/*
 * Stands in for `lab jump-calendar`. The hosts share the machine's clock, so instead of moving that
 * forward, this signs kubeadm's certificates again with earlier dates. It leaves the CAs alone, and
 * the kubelets' certificates, which they would have rotated.
 */
import { X509Certificate } from 'node:crypto';
import { PKI_DIR } from '../../../labs/shell/kubeadm/config/defaults.ts';
import type { RealCluster } from './real-cluster.ts';

const DAY_MS = 86_400_000;
const CA_FILES: Readonly<Record<string, string>> = {
  'CN=kubernetes': 'ca',
  'CN=etcd-ca': 'etcd/ca',
  'CN=front-proxy-ca': 'front-proxy-ca',
};
const FILES = `${PKI_DIR}/{,etcd/}*.crt /etc/kubernetes/*.conf .kube/config`;

export async function backdateCertificates(cluster: RealCluster, days: number): Promise<void> {
  for (const host of cluster.hosts.values()) {
    const paths = await host.run(`for file in ${FILES}; do [ ! -f $file ] || echo $file; done`);
    for (const path of paths.split('\n').filter(Boolean)) {
      const text = await host.run(`cat ${path}`);
      const embedded = /(?<=client-certificate-data: )\S+/.exec(text)?.[0];
      if (embedded !== undefined) {
        await host.write(
          path,
          text.replace(embedded, btoa(await sign(cluster, atob(embedded), days))),
        );
      } else if (path.endsWith('.crt') && !new X509Certificate(text).ca) {
        await host.write(path, await sign(cluster, text, days));
      }
    }
  }
}

function sign(cluster: RealCluster, input: string, days: number): Promise<string> {
  const { issuer, validFrom, validTo } = new X509Certificate(input);
  const ca = `${PKI_DIR}/${CA_FILES[issuer]}`;
  const earlier = (date: string): string =>
    new Date(Date.parse(date) - days * DAY_MS).toISOString().replaceAll(/[-:T]|\.\d+/g, '');
  const [etcd] = cluster.hostsOf('etcd');
  const signer = (issuer === 'CN=etcd-ca' && etcd) || cluster.hostsOf('control-plane')[0]!;
  const dates = `-not_before ${earlier(validFrom)} -not_after ${earlier(validTo)}`;
  return signer.run(`openssl x509 -CA ${ca}.crt -CAkey ${ca}.key ${dates} 2> /dev/null`, { input });
}
