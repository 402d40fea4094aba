/**
 * A generation is what every starting cluster has in common: its Kubernetes versions, its etcd and
 * its add-ons. A lab keeps the one that it started with, so never edit a released one. Append
 * another.
 *
 * A correction needs a flag here only if a saved lab would otherwise replay to other objects,
 * files, exit statuses or an incident's verdict. A step's check never needs one, because passed
 * steps are stored. tests/host/records/flag-samples.ts names a saved lab for each flag.
 * See docs/compatibility.md.
 */
export interface Generation {
  /**
   * The releases that have packages and images: one for each minor version, oldest first. Clusters
   * start on the last. A generation only appends to them, since a Markdown lab may name any.
   */
  readonly kubernetes: readonly string[];
  /** The release of etcd, etcdctl and etcdutl, which also decides the manifest kubeadm writes. */
  readonly etcd: '3.5' | '3.6';
  /**
   * What every prebuilt cluster with a pod network runs besides kube-proxy. These pods don't count
   * among a host's `userPods`.
   */
  readonly addons: readonly 'coredns'[];

  /** Whether hosts have the paths that install scripts write to, such as /etc/sysctl.d. */
  readonly hasInstallPaths: boolean;
  /** Whether prebuilt clusters have kubeadm's ConfigMaps and RBAC even without `hasKubeadm`. */
  readonly hasKubeadmObjects: boolean;
  /** Whether the kube-proxy ConfigMap has the commonly edited settings, such as `mode`. */
  readonly hasFullKubeProxy: boolean;
  /**
   * Whether the API server reaches kubelets as an administrator, as before kubeadm 1.36.1, rather
   * than with a ClusterRoleBinding of its own.
   */
  readonly hasAdminKubeletClient: boolean;
  /** Whether a node's NoExecute taint follows its Unknown status one health check (5 s) later. */
  readonly hasLateNoExecute: boolean;
  /** Whether a stopping API server waits for open watches until it's killed, as a real one does. */
  readonly apiServerAwaitsWatches: boolean;
  /** How long a host that is shutting down waits for its last processes before it kills them. */
  readonly shutdownTimeoutSeconds: number;
  /** Whether admission taints new nodes as not ready, in a cluster that the reader builds. */
  readonly taintsNewNodes: boolean;
  /** Whether kube-system has kube-proxy's Role and RoleBinding, and the API server's ConfigMaps. */
  readonly hasAllDefaultObjects: boolean;
  /**
   * Whether kubeadm puts `extraArgs` after its default flags, instead of sorting them all, and
   * points the API server at a local etcd's `advertise-client-urls`.
   */
  readonly appendsExtraArgs: boolean;
  /** Whether `kubeadm init` stores a skipped add-on as disabled, so upgrades leave it out. */
  readonly disablesSkippedAddons: boolean;
  /**
   * Whether clusters for manifests have node agents' host paths, such as /sys/fs/bpf, and
   * `placeholders on` also replaces the built-in images that a pod configures.
   */
  readonly runsRealInstalls: boolean;
  /**
   * Whether webhooks, APIServices, FlowSchemas, metrics and the audit flags work. Without it, such
   * objects are stored with a warning that they have no effect.
   */
  readonly hasApiExtensions?: true;
  /** Whether a kubelet stops and replaces static pods only once it has listed its API pods. */
  readonly kubeletAwaitsApi?: true;
  /** Whether a kubelet whose heartbeats fail keeps a connection that still answers pings. */
  readonly kubeletKeepsConnection?: true;
  /** Whether etcd notices a silent peer only when TCP does, instead of after 5 s. */
  readonly etcdAwaitsTcp?: true;
  /**
   * Whether the API server has upstream's checks of pods, workloads, webhooks and sizes, and gives
   * a DaemonSet's template only a template's defaults.
   */
  readonly hasFullValidation?: true;
  /**
   * Whether these details match the real tools: kubectl's completion setup and watch retries,
   * `source <(…)`, the final newlines in kubeadm's add-on ConfigMaps, HAProxy's statistics page on
   * loopback and its TLS verification, etcd endpoints that are given in repeated flags or have no
   * host, the name of a founding etcd member that hasn't started, and the API server's exit on a
   * second signal. Hosts also have `su` and `column`.
   */
  readonly hasExactTools?: true;
  /** Whether a host's interactive shells start with `k` as an alias of kubectl. */
  readonly hasKubectlAlias?: true;
  /**
   * Whether the controller manager, scheduler, kubelet, kube-proxy and HAProxy make the real ones'
   * start-up checks. Without it, they log the errors that they ignore.
   */
  readonly hasStartupChecks?: true;
  /** Whether a control plane container sees only the host's files that it mounts. */
  readonly enforcesMounts?: true;
  /** Whether `podCIDR` and the like follow their plurals, and Services get health check ports. */
  readonly hasPairedFields?: true;
  /** Whether iptables rules match multicast addresses and UDP and ping replies, but not ARP. */
  readonly hasExactFirewall?: true;
  /** Whether an alias is expanded inside a `$(…)` in its own arguments. */
  readonly expandsNestedAliases?: true;
  /** Whether a TCP connection that is dropped in one direction stalls in the other too. */
  readonly tcpNeedsAcks?: true;
  /**
   * Whether HTTP probes and hooks send their `httpHeaders`, etcd answers gRPC probes, and the
   * images in the documentation's probe examples exist.
   */
  readonly hasFullProbes?: true;
  /**
   * Whether static pods go through the kubelet's admission and critical pods preempt others,
   * kubectl's streams send pings, and kube-proxy's chains and HAProxy's verdicts are the real ones.
   * Also whether BusyBox has its own file errors and prompt, etcd keeps its WAL file open, a
   * certificate can stand in for its CA, `grep DIRECTORY` exits with 2, and the first etcd manifest
   * has no `--initial-cluster-state`. containerd exits if its CNI directory is moved or deleted.
   */
  readonly hasExactEdgeCases?: true;
  /**
   * Whether these debugging aids exist: `netstat`, the curl, netshoot and dnsutils images, the
   * standard directories and `chroot` in images, a node's sandbox image, crictl's configuration,
   * termination messages, `kubectl debug --custom` and `kubectl cluster-info dump`.
   */
  readonly hasDebugTools?: true;
  /**
   * Whether hosts have `sysctl`, `modprobe`, `swapoff`, `findmnt`, `pager` and part of /proc, and
   * kubeadm checks `ip_forward`, describes its first token and has `certs generate-csr`.
   */
  readonly hasHostTools?: true;
  /**
   * Whether an image has its distribution's /etc/os-release and users, an `-alpine` tag has
   * BusyBox's tools instead of Debian's, and a container's HOME comes from those users.
   */
  readonly hasImageBases?: true;
  /**
   * Whether crictl has `pull`, `rm`, `rmi`, `rmp` and `stopp` and shows the runtime's type, and the
   * kubelet notices a container that was removed while it ran.
   */
  readonly hasCrictlChanges?: true;
  /** Whether kubeadm refuses a narrower Service subnet, instead of warning that it's ignored. */
  readonly refusesServiceSubnet?: true;
  /** Whether `ssh -n` gets no terminal, so that a remote shell ends instead of waiting for keys. */
  readonly sshSkipsTtyWithoutInput?: true;
  /** Whether a playground's workstation has /root/rules, whose files change the cluster's rules. */
  readonly hasRuleFiles?: true;
  /** Whether kubectl has `create secret docker-registry`. */
  readonly createsRegistrySecrets?: true;
  /** Whether an API server exits if its post-start hooks fail, as they do without a quorum. */
  readonly hasFatalHooks?: true;
  /** Whether kubectl's `--raw` takes a whole URL, and refuses a relative path. */
  readonly rawTakesUrls?: true;
  /** Whether `timeout`, `env`, `xargs` and the like find scripts, and not only programs. */
  readonly spawnsScripts?: true;
  /**
   * Whether an owner in foreground deletion goes as soon as a dependent's reference stops blocking
   * it, and the garbage collector unblocks the references that may form a cycle.
   */
  readonly unblocksOwners?: true;

  /** Whether an incident's check waits for back-offs. */
  readonly checkAwaitsBackOffs: boolean;
  /** Whether an incident's check reboots every host that the reader changed. */
  readonly checkRebootsHosts: boolean;
  /** Whether the check in the course's incidents compares the cluster with its healthy state. */
  readonly checkFindsSideEffects: boolean;
  /**
   * Whether the check in the course's incidents refuses a workaround that leaves the cause, and a
   * result's time leaves out the checks.
   */
  readonly checkRefusesWorkarounds: boolean;
  /** Whether the hosts in the course's hard incidents run a harmless, suspicious service. */
  readonly hasDistractions: boolean;
}

const first: Generation = {
  kubernetes: ['v1.35.7', 'v1.36.3'],
  etcd: '3.5',
  addons: [],
  hasInstallPaths: false,
  hasKubeadmObjects: false,
  hasFullKubeProxy: false,
  hasAdminKubeletClient: true,
  hasLateNoExecute: true,
  apiServerAwaitsWatches: false,
  shutdownTimeoutSeconds: 90,
  taintsNewNodes: false,
  hasAllDefaultObjects: false,
  appendsExtraArgs: false,
  disablesSkippedAddons: false,
  runsRealInstalls: false,
  checkAwaitsBackOffs: false,
  checkRebootsHosts: false,
  checkFindsSideEffects: false,
  checkRefusesWorkarounds: false,
  hasDistractions: false,
};

const second: Generation = {
  ...first,
  etcd: '3.6',
  hasInstallPaths: true,
  hasKubeadmObjects: true,
  hasFullKubeProxy: true,
  hasAdminKubeletClient: false,
  hasLateNoExecute: false,
  apiServerAwaitsWatches: true,
  taintsNewNodes: true,
  checkAwaitsBackOffs: true,
  checkRebootsHosts: true,
  checkFindsSideEffects: true,
  hasDistractions: true,
};

const third: Generation = {
  ...second,
  addons: ['coredns'],
  shutdownTimeoutSeconds: 10,
  hasAllDefaultObjects: true,
  appendsExtraArgs: true,
  disablesSkippedAddons: true,
  runsRealInstalls: true,
  checkRefusesWorkarounds: true,
};

const fourth: Generation = { ...third, hasApiExtensions: true };

const fifth: Generation = {
  ...fourth,
  kubeletAwaitsApi: true,
  kubeletKeepsConnection: true,
  etcdAwaitsTcp: true,
  hasFullValidation: true,
  hasExactTools: true,
  hasKubectlAlias: true,
};

const sixth: Generation = {
  ...fifth,
  hasStartupChecks: true,
  enforcesMounts: true,
  hasPairedFields: true,
  hasExactFirewall: true,
  expandsNestedAliases: true,
};

const seventh: Generation = { ...sixth, tcpNeedsAcks: true };

const eighth: Generation = {
  ...seventh,
  hasFullProbes: true,
  hasExactEdgeCases: true,
  hasDebugTools: true,
  hasHostTools: true,
};

const ninth: Generation = {
  ...eighth,
  hasImageBases: true,
  hasCrictlChanges: true,
  refusesServiceSubnet: true,
  sshSkipsTtyWithoutInput: true,
  hasRuleFiles: true,
  createsRegistrySecrets: true,
};

const tenth: Generation = {
  ...ninth,
  hasFatalHooks: true,
  rawTakesUrls: true,
  spawnsScripts: true,
  unblocksOwners: true,
};

/** Numbered from 1. */
export const generations: readonly Generation[] = [
  first,
  second,
  third,
  fourth,
  fifth,
  sixth,
  seventh,
  eighth,
  ninth,
  tenth,
];
