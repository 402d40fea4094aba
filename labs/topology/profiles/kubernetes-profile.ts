import { apiserverImages } from '../../cluster/apiserver/apiserver.ts';
import { haproxyPrograms } from '../../cluster/balancer/index.ts';
import { etcdReleaseOf } from '../../cluster/client/etcd/index.ts';
import { controllerManagerImages } from '../../cluster/controllers/index.ts';
import { corednsImages } from '../../cluster/dns/index.ts';
import { etcdPrograms } from '../../cluster/etcd/index.ts';
import { preloadedImagesOf, registry, sandboxImages } from '../../cluster/images/index.ts';
import { installedVersion, type Machine } from '../../cluster/machine/index.ts';
import { proxyImages } from '../../cluster/proxy/index.ts';
import { schedulerImages } from '../../cluster/scheduler/index.ts';
import {
  kubelet,
  makeContainerd,
  type ImageContent,
  type ImageTable,
} from '../../cluster/kubelet/index.ts';
import { loadModule, SECOND, type Program } from '../../cluster/kernel/index.ts';
import { PKI_DIR } from '../../shell/kubeadm/config/defaults.ts';
import { etcdTlsFlags } from '../../shell/kubeadm/generate/etcd.ts';
import { etcdImage } from '../../shell/kubeadm/generate/images.ts';
import {
  APPLICATION_PATH,
  applicationManifest,
  addUpstreamDns,
  balancerFiles,
  controlPlaneFiles,
  DNS_PATH,
  emptyHostFiles,
  etcdctlCredentialFiles,
  etcdMemberFiles,
  KUBEADM_PATH,
  modeOf,
  namedKubeconfig,
  nodeConfiguration,
  PROXY_PATH,
  SUPER_ADMIN,
  workerFiles,
} from '../kubernetes/index.ts';
import { hasCoreDns } from '../generations.ts';
import { hasKubeadmObjects } from '../kubernetes/addons.ts';
import { binariesOf } from '../kubernetes/packages.ts';
import { isStacked, machinesOf, type MachineSpec, type TopologySpec } from '../spec.ts';
import { etcdctlFiles, etcdMachineFiles } from './etcd-machine.ts';
import { probeImages } from '../kubernetes/probe-images.ts';
import type { MachineFiles } from './machine-files.ts';
import type { InstallCommand, Profile } from './profiles.ts';

const componentImages = new Map([
  ...apiserverImages,
  ...controllerManagerImages,
  ...schedulerImages,
  ...proxyImages,
]);

/** A node has the images of its own Kubernetes version preloaded, and must pull any others. */
function imagesOf(machine: Machine): ImageTable {
  const tag = `:${installedVersion(machine, 'kubelet')}`;
  return new Map<string, ImageContent>([
    ...[...componentImages].filter(([name]) => name.endsWith(tag)),
    ...preloadedImagesOf(machine.kernel.settings),
    ...(machine.kernel.settings.hasDebugTools ? sandboxImages : []),
    ...corednsImages,
    [etcdImage(etcdReleaseOf(machine)), etcdPrograms.get('/usr/bin/etcd')!],
  ]);
}

/** A later generation's releases don't exist for a saved lab. */
function registryOf({ kernel }: Machine) {
  const isOffered = (name: string): boolean =>
    kernel.settings.kubernetes.includes(name.split(':')[1]!);
  const offered = new Map<string, ImageContent>([
    ...[...componentImages].filter(([name]) => isOffered(name)),
    ...(kernel.settings.hasFullProbes ? probeImages(etcdPrograms.get('/usr/bin/etcd')!) : []),
  ]);
  return {
    ...registry,
    names: [...registry.names, ...offered.keys()],
    find: (name: string) => offered.get(name) ?? registry.find(name, kernel.settings),
  };
}

const nodePrograms = new Map<string, Program>([
  ['/usr/bin/containerd', makeContainerd(imagesOf, registryOf)],
  ['/usr/bin/kubelet', kubelet],
]);

/** On an empty host, pods have no network until the reader installs a CNI plugin. */
const emptyHostPrograms = new Map<string, Program>([
  ...nodePrograms,
  ['/usr/bin/containerd', makeContainerd(imagesOf, registryOf, { hasCniTemplate: false })],
]);

/**
 * kubeadm's static pods aren't ready until their startup probe passes. The probe has an initial
 * delay and a period of ten seconds each.
 *
 * @see cmd/kubeadm/app/util/staticpod/utils.go `StartupProbe`
 */
const SETTLE_US = 20 * SECOND;

/** The environment that hosts the simulation supplies `node`, using its own JavaScript engine. */
const node: Program = function* (...args) {
  return yield* (yield* loadModule('node'))(...args);
};

export const profile: Profile = {
  daemons: {
    'control-plane': nodePrograms,
    worker: nodePrograms,
    balancer: haproxyPrograms,
    etcd: etcdPrograms,
    workstation: new Map([['/usr/bin/node', node]]),
  },
  emptyHostDaemons: {
    'control-plane': emptyHostPrograms,
    worker: emptyHostPrograms,
    etcd: emptyHostPrograms,
  },
  filesOf,
  modeOf,
  binariesOf,
  lastLines: (topology) => [
    ...bindAdministrators(topology),
    ...markControlPlane(topology),
    ...addProxy(topology),
    ...addCoreDns(topology),
    ...startApplication(topology),
    ...uploadConfiguration(topology),
  ],
  settleUs: SETTLE_US,
  surround: addUpstreamDns,
};

/** Mirrors `EnsureAdminClusterRoleBinding` in kubeadm's `kubeconfig` phase. */
function bindAdministrators(topology: TopologySpec): InstallCommand[] {
  const group = 'kubeadm:cluster-admins';
  const what = `clusterrolebinding ${group} --clusterrole=cluster-admin --group=${group}`;
  return machinesOf(topology, 'control-plane')
    .slice(0, 1)
    .map(({ name, address }) => ({
      machine: name,
      line: `kubectl --kubeconfig ${SUPER_ADMIN} -s https://${address}:6443 create ${what}`,
    }));
}

/** Mirrors kubeadm's `mark-control-plane` phase. A kubelet can't set the role label itself. */
function markControlPlane(topology: TopologySpec): InstallCommand[] {
  const labels =
    'node-role.kubernetes.io/control-plane= ' +
    'node.kubernetes.io/exclude-from-external-load-balancers=';
  return machinesOf(topology, 'control-plane').map(({ name }) => ({
    machine: name,
    line: `kubectl label node ${name} ${labels} --overwrite`,
  }));
}

/** Mirrors kubeadm's `addon/kube-proxy` phase. */
function addProxy(topology: TopologySpec): InstallCommand[] {
  const [first] = machinesOf(topology, 'control-plane');
  return first ? [{ machine: first.name, line: `kubectl apply -f ${PROXY_PATH}` }] : [];
}

/** Mirrors kubeadm's `addon/coredns` phase. */
function addCoreDns(topology: TopologySpec): InstallCommand[] {
  const [first] = machinesOf(topology, 'control-plane');
  if (!first || !hasCoreDns(topology)) return [];
  return [{ machine: first.name, line: `kubectl apply -f ${DNS_PATH}` }];
}

/** Mirrors kubeadm's `upload-config` and `bootstrap-token` phases, but creates no token. */
function uploadConfiguration(topology: TopologySpec): InstallCommand[] {
  const [first] = machinesOf(topology, 'control-plane');
  if (!first || !hasKubeadmObjects(topology)) return [];
  return [{ machine: first.name, line: `kubectl apply -f ${KUBEADM_PATH}` }];
}

/** Deploys the sample application: one web server per worker. */
function startApplication(topology: TopologySpec): InstallCommand[] {
  if (topology.isForManifests || machinesOf(topology, 'worker').length === 0) return [];
  return [{ machine: 'workstation', line: `kubectl apply -f ${APPLICATION_PATH}` }];
}

function filesOf(machine: MachineSpec, topology: TopologySpec, isFormat1 = false): MachineFiles {
  if (topology.isEmpty || machine.isSpare) return emptyHostFiles(machine, topology);
  switch (machine.role) {
    case 'control-plane':
      return controlPlaneFiles(machine, topology, isFormat1);
    case 'worker':
      return workerFiles(machine, topology);
    case 'balancer':
      return balancerFiles(topology);
    case 'workstation':
      return {
        '/root/.kube/config': namedKubeconfig(nodeConfiguration(machine, topology), 'admin.conf'),
        ...(!topology.isForManifests && { [APPLICATION_PATH]: applicationManifest(topology) }),
        ...(!isStacked(topology) && {
          ...etcdctlFiles(topology, 'https'),
          ...etcdctlCredentialFiles(machine),
        }),
      };
    case 'etcd':
      return {
        ...etcdMachineFiles(machine, topology, etcdTlsFlags(PKI_DIR)),
        ...etcdMemberFiles(machine),
      };
  }
}
