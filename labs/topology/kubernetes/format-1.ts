import { controlPlaneEndpoint } from '../../shell/kubeadm/config/defaults.ts';
import type { NodeConfiguration } from '../../shell/kubeadm/config/types.ts';
import { subjectOf } from '../../shell/kubeadm/generate/certificates.ts';
import { kubeconfigSpec } from '../../shell/kubeadm/generate/kubeconfigs.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';
import { machinesOf, type TopologySpec } from '../spec.ts';
import { kubeconfigOf } from './kubeconfigs.ts';

/** Matches the manifest lines that didn't exist yet when labs were saved in record format 1. */
const ADDITIONS: readonly RegExp[] = [
  /^ {2}annotations:\n.*\n/m,
  /^ {4}- --(proxy-client|requestheader|cluster-signing|service-account-private).*\n/gm,
  /^ {4}ports:\n.*\n.*\n.*\n/m,
  /^ {2}priority: .*\n/m,
  /^ {2}securityContext:\n.*\n.*\n/m,
  /^status: {}\n/m,
  /^.*mountPath: \/etc\/ssl\/certs\n.*\n.*\n/m,
  /^.*\n.*\n.*\n {4}name: ca-certs\n/m,
];

/**
 * Converts static pod manifests to the ones used by labs saved in record format 1. Those records
 * contain generated names and addresses, which only match on replay if these details are unchanged:
 *
 * - The scheduler and controller manager exit until an API server answers.
 * - The mirror pods in etcd have their original size.
 * - Controllers have no rate limit.
 */
export function toFormat1Manifests(files: MachineFiles): MachineFiles {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, toFormat1(text)]));
}

function toFormat1(manifest: string): string {
  const port = /containerPort: (\d+)/.exec(manifest)![1]!;
  return ADDITIONS.reduce((text, addition) => text.replace(addition, ''), manifest)
    .replaceAll('probe-port', port)
    .replace(/^ {4}- kube-controller-manager\n/m, '$&    - --kube-api-qps=-1\n')
    .replace(/^.*--service-cluster-ip-range.*\n(?=.*--use-service-account)/m, '')
    .replace(
      /^ {4}- kube-scheduler\n/m,
      '$&    - --authentication-tolerate-lookup-failure=false\n',
    );
}

/** In format 1 labs, kube-proxy had a client certificate instead of a ServiceAccount. */
export function toFormat1Proxy(manifest: string, config: NodeConfiguration): string {
  const spec = kubeconfigSpec('', controlPlaneEndpoint(config), subjectOf('system:kube-proxy'));
  const kubeconfig = kubeconfigOf(spec)
    .replace(/^users:/m, 'preferences: {}\n$&')
    .replace(/^(?=.)/gm, '    ');
  const [configMap = '', daemonSet = ''] = manifest.split('---\n').slice(-2);
  return [
    configMap.replace(/(?<=kubeconfig\.conf: \|-\n)[^]*/, kubeconfig),
    daemonSet.replace(/^.*--hostname-override[^]*spec\.nodeName\n|^.*serviceAccountName.*\n/gm, ''),
  ].join('---\n');
}

/** In format 1 labs, API server certificates also covered localhost and the load balancer's IP. */
export function withFormat1Names(
  config: NodeConfiguration,
  topology: TopologySpec,
): NodeConfiguration {
  const { cluster } = config;
  const balancers = machinesOf(topology, 'balancer').map(({ address }) => address);
  const certSANs = [...(cluster.apiServer.certSANs ?? balancers), 'localhost', '127.0.0.1'];
  return { ...config, cluster: { ...cluster, apiServer: { certSANs } } };
}
