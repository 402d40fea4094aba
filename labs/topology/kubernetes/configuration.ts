import {
  defaultClusterConfiguration,
  defaultNodeConfiguration,
  PKI_DIR,
} from '../../shell/kubeadm/config/defaults.ts';
import type { ClusterConfiguration, NodeConfiguration } from '../../shell/kubeadm/config/types.ts';
import { versionOf } from '../generations.ts';
import { isStacked, machinesOf, type MachineSpec, type TopologySpec } from '../spec.ts';

/** The kubeadm configuration that would have built a topology. */
export function clusterConfiguration(topology: TopologySpec): ClusterConfiguration {
  const defaults = defaultClusterConfiguration(versionOf(topology));
  const { virtual } = topology;
  const balancers = machinesOf(topology, 'balancer');
  const endpoint = virtual ?? balancers[0] ?? machinesOf(topology, 'control-plane')[0];
  const fronts = virtual ? [...balancers, virtual] : [];
  const certSANs = [...fronts.map(({ name }) => name), ...fronts.map(({ address }) => address)];
  return {
    ...defaults,
    apiServer: { ...(virtual && { certSANs }), ...topology.apiServer },
    controlPlaneEndpoint: `${endpoint?.name}:6443`,
    etcd: isStacked(topology) ? defaults.etcd : externalEtcd(topology),
    networking: { ...defaults.networking, podSubnet: '10.244.0.0/16' },
  };
}

function externalEtcd(topology: TopologySpec): ClusterConfiguration['etcd'] {
  return {
    external: {
      endpoints: machinesOf(topology, 'etcd').map(({ address }) => `https://${address}:2379`),
      caFile: `${PKI_DIR}/etcd/ca.crt`,
      certFile: `${PKI_DIR}/apiserver-etcd-client.crt`,
      keyFile: `${PKI_DIR}/apiserver-etcd-client.key`,
    },
  };
}

/** Without a cloud controller, the kubelet labels its Node with the zone. */
export function nodeConfiguration(machine: MachineSpec, topology: TopologySpec): NodeConfiguration {
  const { name, address, zone } = machine;
  const config = defaultNodeConfiguration(clusterConfiguration(topology), name, address);
  if (zone === undefined) return config;
  const kubeletExtraArgs = [{ name: 'node-labels', value: `topology.kubernetes.io/zone=${zone}` }];
  return { ...config, nodeRegistration: { ...config.nodeRegistration, kubeletExtraArgs } };
}

/**
 * A configuration with local etcd, which kubeadm's guide uses to issue etcd hosts' certificates.
 * Nothing that is made from it names a Kubernetes version.
 */
export function etcdHostConfiguration({ name, address }: MachineSpec): NodeConfiguration {
  return defaultNodeConfiguration(defaultClusterConfiguration(''), name, address);
}
