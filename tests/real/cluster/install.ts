/* Builds a topology's cluster with kubeadm, with the same settings as the labs' clusters. */
import { PKI_DIR } from '../../../labs/shell/kubeadm/config/defaults.ts';
import { etcdTlsFlags } from '../../../labs/shell/kubeadm/generate/etcd.ts';
import { clusterConfiguration } from '../../../labs/topology/kubernetes/configuration.ts';
import { etcdMachineFiles } from '../../../labs/topology/profiles/etcd-machine.ts';
import { isStacked, machinesOf, type TopologySpec } from '../../../labs/topology/spec.ts';
import type { Host } from '../hosts/host.ts';
import { realVersionOf } from '../substitutions.ts';
import type { RealCluster } from './real-cluster.ts';

const API = 'kubeadm.k8s.io/v1beta4';
const COPY_ADMIN = 'mkdir -p .kube; scp cp-1:/etc/kubernetes/admin.conf .kube/config';

export async function installPackages(host: Host, ...names: string[]): Promise<void> {
  const list = names.join(' ');
  await host.run(
    `apt-get update; apt-get install -y ${list}; apt-mark hold ${list}; apt-get clean`,
  );
}

export async function installCluster(cluster: RealCluster): Promise<void> {
  const { topology, workstation } = cluster;
  const [first, ...others] = cluster.hostsOf('control-plane') as [Host, ...Host[]];
  const workers = cluster.hostsOf('worker');
  await Promise.all([
    installPackages(workstation, 'kubectl'),
    ...[first, ...others, ...workers].map((host) =>
      installPackages(host, 'kubeadm', 'kubelet', 'kubectl'),
    ),
  ]);
  if (!isStacked(topology)) await installEtcd(cluster, first);

  await first.write('/tmp/kubeadm.yaml', configurationOf(topology));
  const log = await first.run('kubeadm init --config /tmp/kubeadm.yaml --upload-certs');
  const key = /--certificate-key \w+/.exec(log)![0];
  const join = (await first.run('kubeadm token create --print-join-command')).trim();
  const joinControlPlane = async (): Promise<void> => {
    for (const host of others) await host.run(`${join} --control-plane ${key}`);
  };
  await Promise.all([joinControlPlane(), ...workers.map((host) => host.run(join))]);
  await Promise.all([workstation, first, ...others].map((host) => host.run(COPY_ADMIN)));
  await first.run(`rm /tmp/kubeadm.yaml
    kubeadm token delete $(kubeadm token list | tail -n +2 | cut -d. -f1)
    kubectl wait --for=condition=Ready nodes --all --timeout=5m
    kubectl -n kube-system rollout restart deployment/coredns
    kubectl -n kube-system rollout status deployment/coredns --timeout=5m
    kubectl -n kube-system wait --for=condition=Ready pods -l k8s-app=kube-proxy --timeout=5m`);
}

function configurationOf(topology: TopologySpec): string {
  const { apiServer, controlPlaneEndpoint, etcd, networking } = clusterConfiguration(topology);
  const settings = { apiServer, controlPlaneEndpoint, networking };
  return JSON.stringify({
    apiVersion: API,
    kind: 'ClusterConfiguration',
    kubernetesVersion: `v${realVersionOf(topology)}`,
    ...settings,
    ...(!isStacked(topology) && { etcd }),
  });
}

/** Issues the certificates on the first node, and runs each member under systemd. */
async function installEtcd({ topology, hosts }: RealCluster, issuer: Host): Promise<void> {
  const pki = '/tmp/issued/pki';
  for (const member of machinesOf(topology, 'etcd')) {
    const { address, name } = member;
    const node = { nodeRegistration: { name }, localAPIEndpoint: { advertiseAddress: address } };
    const version = `v${realVersionOf(topology)}`;
    const documents = [
      { apiVersion: API, kind: 'InitConfiguration', ...node },
      { apiVersion: API, kind: 'ClusterConfiguration', kubernetesVersion: version },
    ].map((one, at) => JSON.stringify(at === 0 ? one : { ...one, certificatesDir: pki }));
    await issuer.write('/tmp/issued/config.yaml', documents.join('\n---\n'));
    await issuer.run(`rm -f ${pki}/etcd/{server,peer}.*
      for name in etcd-{ca,server,peer,healthcheck-client} apiserver-etcd-client; do
        kubeadm init phase certs $name --config /tmp/issued/config.yaml
      done
      ssh ${name} mkdir -p ${PKI_DIR}; scp -rp ${pki}/etcd ${name}:${PKI_DIR}`);
    const unit = '/etc/systemd/system/etcd.service';
    const host = hosts.get(name)!;
    await host.write(unit, etcdMachineFiles(member, topology, etcdTlsFlags(PKI_DIR))[unit]!);
    await host.run('systemctl daemon-reload; systemctl enable --now --no-block etcd');
  }
  await issuer.run(`cd ${pki}; mkdir -p ${PKI_DIR}/etcd
    cp -p etcd/ca.crt ${PKI_DIR}/etcd; cp -p apiserver-etcd-client.* ${PKI_DIR}
    ssh workstation mkdir -p ${PKI_DIR}/etcd
    scp -p etcd/{ca.crt,healthcheck-client.*} workstation:${PKI_DIR}/etcd; rm -r /tmp/issued`);
}
