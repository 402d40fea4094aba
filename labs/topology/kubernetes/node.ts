import { kubeadmConfiguration } from '../../cluster/kubelet/config/configuration.ts';
import { CONFIG_PATH, containerdConfig } from '../../cluster/kubelet/runtime/stock-config.ts';
import { containerdUnit, kubeletUnit } from '../../cluster/kubelet/units.ts';
import { DNS_PATH, dnsManifest, resolverFiles } from './coredns.ts';
import { PROXY_PATH, proxyManifest } from './kube-proxy.ts';
import { pageFiles } from './application.ts';
import { etcdClientFiles, etcdMemberFiles } from './etcd-tls.ts';
import { toFormat1Manifest } from './format-1.ts';
import {
  adminKubeconfig,
  componentKubeconfig,
  kubeletKubeconfig,
  superAdminKubeconfig,
} from './kubeconfigs.ts';
import {
  apiserverManifest,
  controllerManagerManifest,
  etcdManifest,
  schedulerManifest,
} from './manifests.ts';
import { packageFiles } from './packages.ts';
import { accountKeyFiles, authorityPair, frontProxyFiles, pairFiles, signPair } from './pki.ts';
import { isStacked, machinesOf, type MachineSpec, type TopologySpec } from '../spec.ts';
import { enabledUnit, type MachineFiles } from '../profiles/machine-files.ts';

const PKI = '/etc/kubernetes/pki';
const MANIFESTS = '/etc/kubernetes/manifests';
export const SUPER_ADMIN = '/etc/kubernetes/super-admin.conf';

/** A worker: a node, and the page that its web server shows. */
export function workerFiles(machine: MachineSpec, topology: TopologySpec): MachineFiles {
  // The kubelet package ships this file so that the directory exists.
  const keep = { [`${MANIFESTS}/.kubelet-keep`]: '' };
  return { ...nodeFiles(machine, topology), ...keep, ...pageFiles(machine) };
}

/** containerd, and a kubelet that knows whom to report to. */
function nodeFiles(machine: MachineSpec, topology: TopologySpec): MachineFiles {
  const { zone } = machine;
  return {
    ...enabledUnit('containerd.service', containerdUnit),
    '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=\n',
    [CONFIG_PATH]: containerdConfig,
    ...enabledUnit('kubelet.service', kubeletUnit),
    '/var/lib/kubelet/config.yaml': kubeadmConfiguration(machine.role === 'control-plane'),
    ...resolverFiles(topology),
    ...packageFiles(topology),
    ...(zone && { '/var/lib/kubelet/kubeadm-flags.env': kubeletFlags(zone) }),
    '/etc/kubernetes/kubelet.conf': kubeletKubeconfig(machine, topology),
    [`${PKI}/ca.crt`]: authorityPair.certificate,
  };
}

/** A control-plane machine as `kubeadm init` leaves it: a node whose kubelet starts static pods. */
export function controlPlaneFiles(
  machine: MachineSpec,
  topology: TopologySpec,
  isFormat1 = false,
): MachineFiles {
  const { name } = machine;
  const asOfRecord = (text: string): string => (isFormat1 ? toFormat1Manifest(text) : text);
  const subject = { commonName: 'kube-apiserver', organizations: [] };
  const serving = signPair(subject, apiserverNames(machine, topology, isFormat1));
  const kubeletClient = signPair({
    commonName: 'kube-apiserver-kubelet-client',
    organizations: ['kubeadm:cluster-admins'],
  });
  return {
    ...nodeFiles(machine, topology),
    ...pairFiles(`${PKI}/ca`, authorityPair),
    ...pairFiles(`${PKI}/apiserver`, serving),
    ...pairFiles(`${PKI}/apiserver-kubelet-client`, kubeletClient),
    ...frontProxyFiles(PKI),
    ...accountKeyFiles(`${PKI}/sa`),
    ...(machinesOf(topology, 'control-plane')[0]?.name === name && {
      [SUPER_ADMIN]: superAdminKubeconfig(machine),
    }),
    '/etc/kubernetes/admin.conf': adminKubeconfig(topology),
    '/root/.kube/config': adminKubeconfig(topology),
    '/etc/kubernetes/controller-manager.conf': componentKubeconfig(
      machine,
      'system:kube-controller-manager',
    ),
    '/etc/kubernetes/scheduler.conf': componentKubeconfig(machine, 'system:kube-scheduler'),
    ...etcdClientFiles(),
    ...(isStacked(topology) && {
      ...etcdMemberFiles(machine),
      [`${MANIFESTS}/etcd.yaml`]: asOfRecord(etcdManifest(machine, topology)),
    }),
    [`${MANIFESTS}/kube-apiserver.yaml`]: asOfRecord(apiserverManifest(machine, topology)),
    [`${MANIFESTS}/kube-controller-manager.yaml`]: asOfRecord(controllerManagerManifest()),
    [`${MANIFESTS}/kube-scheduler.yaml`]: asOfRecord(schedulerManifest()),
    [PROXY_PATH]: proxyManifest(topology),
    ...(topology.hasNames && { [DNS_PATH]: dnsManifest }),
  };
}

/**
 * The SANs of an API server's certificate: no `localhost`, and the control plane endpoint by name
 * only. Behind a virtual IP, `certSANs` adds each load balancer. Format 1 labs had all of these.
 *
 * Source: kubeadm util/pkiutil `GetAPIServerAltNames`
 */
function apiserverNames(
  machine: MachineSpec,
  topology: TopologySpec,
  isFormat1: boolean,
): string[] {
  const { virtual } = topology;
  const fronts = [...machinesOf(topology, 'balancer'), ...(virtual ? [virtual] : [])];
  const service = ['', '.default', '.default.svc', '.default.svc.cluster.local'];
  const names = [machine, ...fronts].map(({ name }) => name);
  return [
    ...[...names, ...service.map((suffix) => `kubernetes${suffix}`)].sort(),
    '10.96.0.1',
    machine.address,
    ...(virtual || isFormat1 ? fronts.map(({ address }) => address) : []),
    ...(isFormat1 ? ['localhost', '127.0.0.1'] : []),
  ];
}

/**
 * The kubelet labels its Node with the zone, where no cloud's controller does.
 *
 * Source: kubeadm's `nodeRegistration.kubeletExtraArgs`
 */
function kubeletFlags(zone: string): string {
  return `KUBELET_KUBEADM_ARGS="--node-labels=topology.kubernetes.io/zone=${zone}"\n`;
}
