import type { Generation } from '../../../labs/cluster/kernel/index.ts';

/** A generation's data. Its other properties are flags, each of which keeps an old behaviour. */
export const DATA = ['kubernetes', 'etcd', 'addons'] as const;

export type Flag = Exclude<keyof Generation, (typeof DATA)[number]>;

/**
 * Why each flag exists: a sample, and part of a command in it that exits with another status if the
 * correction applies to every generation. scenarios.ts has the labs that were saved.
 */
export const flagSamples: Readonly<Record<Flag, readonly [sample: string, command: string]>> = {
  hasInstallPaths: ['aca8c186/generation-1', '/etc/sysctl.d'],
  hasKubeadmObjects: ['aca8c186/generation-1', 'configmap kubeadm-config'],
  hasFullKubeProxy: ['aca8c186/generation-1', 'grep mode'],
  hasAdminKubeletClient: ['aca8c186/generation-1', 'grep cluster-admins'],
  hasLateNoExecute: ['aca8c186/generation-1', 'grep NoExecute'],
  apiServerAwaitsWatches: ['aca8c186/generation-1', 'pgrep kube-apiserver'],
  hasAllDefaultObjects: ['aca8c186/generation-1', 'role kube-proxy'],
  appendsExtraArgs: ['aca8c186/generation-1', 'grep etcd-servers'],
  hasApiExtensions: ['aca8c186/generation-1', '/metrics'],
  taintsNewNodes: ['aca8c186/generation-1-kubeadm', 'not-ready'],
  disablesSkippedAddons: ['aca8c186/generation-1-kubeadm', 'grep disabled'],
  checkAwaitsBackOffs: ['aca8c186/generation-1-back-off', 'incident check'],
  checkRebootsHosts: ['aca8c186/generation-1-incident', 'incident check'],
  checkFindsSideEffects: ['aca8c186/generation-1-incident', 'incident check'],
  hasDistractions: ['aca8c186/generation-1-incident', 'find /var'],
  runsRealInstalls: ['aca8c186/generation-2', '/sys/fs/bpf'],
  shutdownTimeoutSeconds: ['aca8c186/generation-2', 'uptime'],
  checkRefusesWorkarounds: ['aca8c186/generation-2-incident', 'incident check'],
  kubeletAwaitsApi: ['f550f549/generation-4', 'pgrep kube-scheduler'],
  kubeletKeepsConnection: ['f550f549/generation-4', 'grep NotReady'],
  etcdAwaitsTcp: ['f550f549/page-stacked', 'member add'],
  hasFullValidation: ['f550f549/generation-4-commands', 'maxSurge'],
  hasExactTools: ['f550f549/generation-4-commands', 'source <('],
  hasKubectlAlias: ['f5285fa0/generation-4-alias', 'k version'],
  hasStartupChecks: ['c46381be/generation-5', 'command failed'],
  enforcesMounts: ['c46381be/generation-5', 'pgrep kube-scheduler'],
  hasPairedFields: ['c46381be/generation-5', 'podCIDR'],
  hasExactFirewall: ['c46381be/generation-5-firewall', 'grep 10.0.0.10'],
  expandsNestedAliases: ['c46381be/generation-5', 'k get $('],
  tcpNeedsAcks: ['7326e937/generation-6-firewall', 'etcdctl put'],
  hasDebugTools: ['16b888d43/generation-7-debug-tools', 'netstat'],
  hasFullProbes: ['a4fd99da/generation-7-probes', 'grep Running'],
  hasExactEdgeCases: ['a4fd99da8/generation-7-edge-cases', 'grep picky'],
  hasHostTools: ['c58805293/generation-7-host-tools', 'swapoff'],
  hasImageBases: ['b6d28c908/generation-8', 'bash -c true'],
  hasCrictlChanges: ['b6d28c908/generation-8', 'crictl pull'],
  refusesServiceSubnet: ['b6d28c908/generation-8', '--service-cidr'],
  sshSkipsTtyWithoutInput: ['b6d28c908/generation-8', 'ssh -n -t'],
  hasRuleFiles: ['3cefc79eb/generation-8-rules', 'mkdir rules'],
  createsRegistrySecrets: ['e83553bdb/generation-8-registry-secret', 'docker-registry'],
  hasFatalHooks: ['acd1a66ea/generation-9', 'PostStartHook'],
  rawTakesUrls: ['acd1a66ea/generation-9', '--raw'],
  spawnsScripts: ['a8d1930a3/generation-9-scripts', 'timeout 20 etcdctl'],
  unblocksOwners: ['acd1a66ea/generation-9', '--cascade=foreground'],
};
