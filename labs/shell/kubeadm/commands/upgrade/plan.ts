/* Source: cmd/kubeadm/app/cmd/upgrade/plan.go, app/phases/upgrade/compute.go */
import { etcdReleaseOf } from '../../../../cluster/client/etcd/index.ts';
import { deploymentKind } from '../../../../cluster/api/index.ts';
import { isFailure } from '../../../../cluster/client/rest/resource.ts';
import type { RestClient } from '../../../../cluster/client/rest/rest.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { formatKlogLine } from '../../../../cluster/logging/klog.ts';
import { installedVersion, latestVersion, minorOf } from '../../../../cluster/machine/packages.ts';
import { KubeadmError, type Command, type Context } from '../../cli/command.ts';
import { isFlagSet } from '../../cli/flags.ts';
import { resource } from '../../cluster/client.ts';
import { controlPlaneComponents } from '../../generate/control-plane.ts';
import { imageOf } from '../../generate/images.ts';
import { upgradeFlags } from './flag-table.ts';
import { checkClusterHealth } from './health.ts';
import { connect, openUpgrade, versionArgument, type Upgrade } from './open.ts';
import { formatPlan, type Inventory } from './plan-text.ts';
import {
  fetchComponentVersions,
  fetchKubeletVersions,
  imageTagOf,
  isOlder,
  type NodeVersion,
} from './versions.ts';

const SHORT =
  'Check which versions are available to upgrade to and validate whether your current cluster ' +
  'is upgradeable.';

export const planCommand: Command = {
  name: 'plan',
  short: SHORT,
  long:
    `${SHORT} This command can only run on the control plane nodes where the kubeconfig file ` +
    '"admin.conf" exists. To skip the internet check, pass in the optional [version] parameter.',
  usage: 'plan [version]',
  flags: upgradeFlags(
    ...['allow-experimental-upgrades', 'allow-release-candidate-upgrades', 'config'],
    ...['etcd-upgrade', 'ignore-preflight-errors', 'kubeconfig', 'output', 'print-config'],
  ),
  takesArguments: true,
  *run(context) {
    const version = versionArgument(context);
    if (version instanceof KubeadmError) return version;
    const client = connect(context);
    if (client instanceof KubeadmError) return client;
    yield* context.process.print('[preflight] Running pre-flight checks.\n');
    const upgrade = yield* openUpgrade(context, client, 'upgrade/config');
    if (upgrade instanceof KubeadmError) return upgrade.wrap('[upgrade/init config] FATAL');
    const unhealthy = yield* checkClusterHealth(context, client, upgrade.config.cluster);
    if (unhealthy) return unhealthy.wrap('[upgrade/health] FATAL');
    return (yield* printPlan(upgrade, version))?.wrap('[upgrade/versions] FATAL');
  },
};

function* printPlan(
  { context, client, config: { cluster } }: Upgrade,
  chosen: string | undefined,
): Task<KubeadmError | undefined> {
  const { process } = context;
  const report = (text: string): Task<void> => process.print(`[upgrade/versions] ${text}\n`);
  yield* process.print('[upgrade] Fetching available versions to upgrade to\n');
  const inventory = yield* takeInventory(client);
  if (inventory instanceof KubeadmError) return inventory;
  yield* warnOfMixedVersions(context, inventory.get('kube-apiserver')!);
  const current = newestOf(inventory.get('kube-apiserver')!);
  const own = installedVersion(context.machine, 'kubeadm');
  yield* report(`Cluster version: ${current.slice(1)}`);
  yield* report(`kubeadm version: ${own}`);
  const latest = latestVersion(process);
  if (chosen === undefined && minorOf(own) < minorOf(latest)) {
    const fallback = `stable-1.${minorOf(own)}`;
    const text = `remote version is much newer: ${latest}; falling back to: ${fallback}`;
    yield* process.warn(formatKlogLine(process, 'I', 'version.go:260', text));
  }
  const stable = chosen ?? latestPatchOf(own, context);
  yield* report(`Target version: ${stable}`);
  const series = `version in the v1.${minorOf(current)} series`;
  const patch = chosen ?? latestPatchOf(current, context);
  if (!isOlder(stable, current)) yield* report(`Latest ${series}: ${patch}`);
  const offers = [
    ...(isOlder(current, patch) ? [{ description: series, version: patch }] : []),
    ...(isOlder(patch, stable) ? [{ description: 'stable version', version: stable }] : []),
  ];
  const dnsTag = imageOf('coredns/coredns', cluster).split(':').at(-1)!;
  const fixed = { CoreDNS: dnsTag, etcd: etcdReleaseOf(process).imageTag };
  const upgrades = offers.map((offer) => ({
    ...offer,
    fixed,
    needsNewKubeadm: isOlder(own, offer.version),
  }));
  const shown = new Map(inventory);
  if (!isFlagSet(context, 'etcd-upgrade')) shown.delete('etcd');
  yield* process.print(`\n${formatPlan(shown, upgrades)}`);
  return undefined;
}

function* takeInventory(client: RestClient): Task<Inventory | KubeadmError> {
  const inventory = new Map<string, readonly NodeVersion[]>();
  for (const name of ['kubelet', ...controlPlaneComponents]) {
    const versions = yield* name === 'kubelet'
      ? fetchKubeletVersions(client)
      : fetchComponentVersions(client, name);
    if (versions instanceof KubeadmError) return versions;
    inventory.set(name, versions);
  }
  // Real kubeadm doesn't look up kube-proxy's version. It assumes the newest API server's.
  const proxy = newestOf(inventory.get('kube-apiserver')!).slice(1);
  inventory.set('kube-proxy', [{ node: '', version: proxy }]);
  const dns = yield* resource(client, deploymentKind, 'kube-system').get('coredns');
  const dnsVersion = isFailure(dns) ? '' : imageTagOf(dns.spec.template.spec);
  inventory.set('CoreDNS', [{ node: '', version: dnsVersion }]);
  const etcd = yield* fetchComponentVersions(client, 'etcd');
  return etcd instanceof KubeadmError ? etcd : inventory.set('etcd', etcd);
}

function* warnOfMixedVersions({ process }: Context, servers: readonly NodeVersion[]): Task<void> {
  const groups = [...new Set(servers.map(({ version }) => version))].map((version) => {
    const nodes = servers.filter((one) => one.version === version).map(({ node }) => node);
    return `${version} on nodes [${nodes.join(' ')}]`;
  });
  if (groups.length < 2) return;
  const text =
    `Different API server versions in the cluster were discovered: ${groups.join(', ')}. Please ` +
    'upgrade your control plane nodes to the same version of Kubernetes';
  yield* process.warn(formatKlogLine(process, 'W', 'compute.go:93', text));
}

function newestOf(servers: readonly NodeVersion[]): string {
  const versions = servers.map(({ version }) => version);
  return versions.reduce((newest, one) => (isOlder(newest, one) ? one : newest), 'v0.0.0');
}

function latestPatchOf(version: string, { process }: Context): string {
  const { kubernetes } = process.kernel.settings;
  return kubernetes.findLast((one) => minorOf(one) === minorOf(version)) ?? version;
}
