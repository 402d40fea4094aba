import {
  KUBERNETES_PACKAGES,
  minorOf,
  packagedBinary,
  type Binaries,
} from '../../cluster/machine/index.ts';
import { versionOf } from '../generations.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';
import type { MachineSpec, TopologySpec } from '../spec.ts';

const APT_KEYRING = '/etc/apt/keyrings/kubernetes-apt-keyring.gpg';

/** The kubeadm, kubelet and kubectl binaries. An empty host lacks them until apt installs them. */
export function binariesOf({ isSpare, role }: MachineSpec, topology: TopologySpec): Binaries {
  const isNode = role === 'control-plane' || role === 'worker';
  if (topology.isEmpty ? role === 'workstation' : !isNode) return {};
  const isEmpty = topology.isEmpty || isSpare;
  const text = isEmpty ? undefined : packagedBinary(versionOf(topology));
  return Object.fromEntries(KUBERNETES_PACKAGES.map((name) => [`/usr/bin/${name}`, text]));
}

/** The package repository of the cluster's minor version, as the installation guide sets it up. */
export function repositoryFiles(topology: TopologySpec): MachineFiles {
  const url = `https://pkgs.k8s.io/core:/stable:/v1.${minorOf(versionOf(topology))}/deb/`;
  return {
    [APT_KEYRING]: 'isv:kubernetes OBS Project\n',
    '/etc/apt/sources.list.d/kubernetes.list': `deb [signed-by=${APT_KEYRING}] ${url} /\n`,
  };
}

/** The files that apt writes when kubeadm, kubelet and kubectl are installed and put on hold. */
export function packageFiles(topology: TopologySpec): MachineFiles {
  const version = versionOf(topology);
  const stanzas = (status: string): string =>
    KUBERNETES_PACKAGES.map(
      (name) => `Package: ${name}\n${status}Version: ${version.slice(1)}-1.1\n\n`,
    ).join('');
  const index = `pkgs.k8s.io_core:_stable:_v1.${minorOf(version)}_deb_Packages`;
  return {
    ...repositoryFiles(topology),
    [`/var/lib/apt/lists/${index}`]: stanzas(''),
    '/var/lib/dpkg/status': stanzas('Status: hold ok installed\n'),
  };
}
