/* What's on each host before it first boots. Where the labs have the same file, it's theirs. */
import { balancerFiles, stockBalancerFiles } from '../../../labs/topology/kubernetes/balancer.ts';
import { pageFiles } from '../../../labs/topology/kubernetes/application.ts';
import { etcdctlWrapper } from '../../../labs/topology/kubernetes/etcdctl-wrapper.ts';
import { keepalivedFiles } from '../../../labs/topology/kubernetes/keepalived.ts';
import { etcdctlFiles, etcdMachineFiles } from '../../../labs/topology/profiles/etcd-machine.ts';
import type { MachineFiles } from '../../../labs/topology/profiles/machine-files.ts';
import { isStacked, type MachineSpec, type TopologySpec } from '../../../labs/topology/spec.ts';
import { GATEWAY } from '../hosts/host.ts';
import { realVersionOf } from '../substitutions.ts';

const WANTED = '/etc/systemd/system/multi-user.target.wants';
const CNI_FILE = '10-bridge.conflist';

/** As in the labs' `enabledUnit`, an empty file here stands for a symbolic link to the unit. */
export const isUnitLink = (path: string): boolean => path.startsWith(WANTED);
const enable = (unit: string): MachineFiles => ({ [`${WANTED}/${unit}.service`]: '' });

export const gatewayFiles = enable('nginx');

/** Otherwise the kubelet starts first, finds no runtime, and waits ten seconds to try again. */
export const kubeletOrder: MachineFiles = {
  '/etc/systemd/system/containerd.service.d/order.conf': '[Unit]\nBefore=kubelet.service\n',
};

/** Stands in for the manifest of a CNI plugin, on hosts where the reader has to install one. */
export const cniManifest = JSON.stringify({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'cni', namespace: 'kube-system' },
  spec: {
    selector: { matchLabels: { app: 'cni' } },
    template: {
      metadata: { labels: { app: 'cni' } },
      spec: {
        hostNetwork: true,
        tolerations: [{ operator: 'Exists' }],
        volumes: [{ name: 'cni', hostPath: { path: '/etc/cni' } }],
        containers: [
          {
            name: 'install',
            image: 'busybox',
            command: ['sh', '-c', `install -D /cni/${CNI_FILE} /cni/net.d/${CNI_FILE}; sleep inf`],
            volumeMounts: [{ name: 'cni', mountPath: '/cni' }],
          },
        ],
      },
    },
  },
});

/** Written again on a disk from a snapshot, which may have been taken with fewer spare hosts. */
export function namesFile({ machines, virtual }: TopologySpec): MachineFiles {
  const named = virtual ? [...machines, virtual] : machines;
  const lines = named.map(({ address, name }) => `${address}\t${name}\n`);
  return { '/etc/hosts': `127.0.0.1\tlocalhost\n${lines.join('')}` };
}

export function filesOf(machine: MachineSpec, topology: TopologySpec): MachineFiles {
  const minor = realVersionOf(topology).replace(/\.\d+$/, '');
  const repository = `deb [trusted=yes] http://${GATEWAY}/v${minor}/deb/ /\n`;
  return {
    // Nothing answers there, so a look-up of an outside name fails at once.
    '/etc/resolv.conf': `nameserver ${GATEWAY}\n`,
    '/etc/apt/sources.list.d/kubernetes.list': repository,
    ...roleFiles(machine, topology),
  };
}

function roleFiles(machine: MachineSpec, topology: TopologySpec): MachineFiles {
  if (topology.profile === 'etcd') {
    return machine.role === 'etcd' ? etcdMachineFiles(machine, topology) : etcdctlFiles(topology);
  }
  switch (machine.role) {
    case 'workstation':
      if (isStacked(topology) || topology.isEmpty) return {};
      return { ...etcdctlFiles(topology, 'https'), ...etcdctlWrapper };
    case 'balancer':
      return withDebiansUnits(loadBalancerFiles(machine, topology));
    case 'worker':
      return { ...nodeFiles(machine, topology), ...pageFiles(machine) };
    default:
      return { ...nodeFiles(machine, topology), ...etcdctlWrapper, ...topology.controlPlaneFiles };
  }
}

function loadBalancerFiles(machine: MachineSpec, topology: TopologySpec): MachineFiles {
  if (topology.isEmpty) return stockBalancerFiles(topology);
  return {
    ...balancerFiles(topology),
    ...(topology.virtual && keepalivedFiles(machine, topology)),
  };
}

function withDebiansUnits(files: MachineFiles): MachineFiles {
  const isLabUnit = (path: string): boolean => path.endsWith('.service') && !isUnitLink(path);
  return Object.fromEntries(Object.entries(files).filter(([path]) => !isLabUnit(path)));
}

/** Each node's pod subnet follows from its address, and boot.sh routes the others' to them. */
function nodeFiles({ address }: MachineSpec, { isEmpty }: TopologySpec): MachineFiles {
  const subnet = `10.244.${address.split('.').at(-1)}.0/24`;
  const ipam = { type: 'host-local', subnet, dataDir: '/run/cni-ipam' };
  const plugins = [
    { type: 'bridge', bridge: 'cni0', isDefaultGateway: true, hairpinMode: true, ipam },
    { type: 'portmap', capabilities: { portMappings: true } },
  ];
  const network = JSON.stringify({ cniVersion: '1.0.0', name: 'pods', plugins });
  return { ...enable('containerd'), [`/etc/cni/${isEmpty ? '' : 'net.d/'}${CNI_FILE}`]: network };
}
