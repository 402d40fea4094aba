/*
 * Builds the configuration for `kubeadm init` from a file or flags, then defaults and validates it.
 */
import { applyMergePatch, type Json } from '../../../cluster/api/index.ts';
import { parseOneYaml } from '../../../cluster/encoding/yaml/yaml.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { formatKlogLine } from '../../../cluster/logging/klog.ts';
import { installedVersion, minorOf, type Machine } from '../../../cluster/machine/index.ts';
import { formatYaml } from '../../kubectl/printers/yaml.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import { checkMixedFlags, givenFlag, listFlag } from '../cli/flags.ts';
import { kubeletConfiguration } from '../generate/kubelet.ts';
import { defaultClusterConfiguration, defaultNodeConfiguration } from './defaults.ts';
import { defaultTimeouts, loadDocuments } from './load.ts';
import type { ClusterDocument, ConfigDocuments, Timeouts, TokenDocument } from './load.ts';
import { completeCriSocket } from './node.ts';
import type { ClusterConfiguration, NodeConfiguration } from './types.ts';
import { findIgnoredSubnet, listValidityWarnings, validateInit } from './validate.ts';

export interface InitConfiguration extends NodeConfiguration {
  readonly bootstrapTokens: readonly TokenDocument[];
  readonly certificateKey: string | undefined;
  /** The cluster's KubeletConfiguration, as YAML. */
  readonly kubelet: string;
  readonly skipPhases: readonly string[] | undefined;
  readonly timeouts: Timeouts;
}

/**
 * Loads the configuration from `--config` if it's given, and otherwise from the command's flags.
 */
export function* loadInitConfiguration(context: Context): Task<InitConfiguration | KubeadmError> {
  const mixed = checkMixedFlags(context);
  if (mixed) return mixed;
  const path = givenFlag(context, 'config');
  const documents = path ? yield* loadDocuments(context, path) : documentsFromFlags(context);
  if (documents instanceof KubeadmError) return documents;
  if (!documents.InitConfiguration && !documents.ClusterConfiguration) {
    return new KubeadmError(
      'no InitConfiguration or ClusterConfiguration kind was found in the configuration file',
    );
  }
  return yield* completeInit(context, documents);
}

export function* completeInit(
  context: Context,
  documents: ConfigDocuments,
): Task<InitConfiguration | KubeadmError> {
  const { machine, process } = context;
  const init = documents.InitConfiguration ?? {};
  const cluster = completeCluster(documents.ClusterConfiguration ?? {}, machine);
  if (cluster instanceof KubeadmError) return cluster;
  const node = defaultNodeConfiguration(cluster, machine.name, machine.addresses[0]!);
  const endpoint = { ...node.localAPIEndpoint, ...init.localAPIEndpoint };
  const registration = { ...node.nodeRegistration, ...init.nodeRegistration };
  const config = {
    cluster,
    localAPIEndpoint: {
      advertiseAddress: endpoint.advertiseAddress.replace(/^0\.0\.0\.0$/, machine.addresses[0]!),
      bindPort: endpoint.bindPort || node.localAPIEndpoint.bindPort,
    },
    nodeRegistration: {
      ...registration,
      name: (givenFlag(context, 'node-name') ?? registration.name).toLowerCase(),
      criSocket: yield* completeCriSocket(context, registration.criSocket),
    },
    bootstrapTokens: init.bootstrapTokens?.length ? init.bootstrapTokens : [{}],
    certificateKey: init.certificateKey,
    skipPhases: init.skipPhases,
    timeouts: { ...defaultTimeouts, ...init.timeouts },
  };
  for (const warning of listValidityWarnings(cluster)) {
    yield* process.warn(formatKlogLine(process, 'W', 'validation.go:79', `WARNING: ${warning}`));
  }
  const error = validateInit(config);
  if (error !== undefined) return new KubeadmError(error);
  const ignored = findIgnoredSubnet(cluster);
  if (ignored !== undefined) {
    if (process.kernel.settings.refusesServiceSubnet) return new KubeadmError(ignored);
    yield* process.warn(formatKlogLine(process, 'W', 'lab', ignored));
  }
  const kubelet = kubeletConfiguration(cluster);
  const overrides = documents.KubeletConfiguration;
  return { ...config, kubelet: overrides ? mergeYaml(kubelet, overrides) : kubelet };
}

/**
 * Sets fields of a YAML document. Invalid YAML is returned unchanged, to be rejected when it's
 * parsed later.
 */
export function mergeYaml(text: string, fields: Json): string {
  const parsed = parseOneYaml(text);
  return typeof parsed === 'string' ? text : formatYaml(applyMergePatch(parsed.value, fields));
}

export function completeCluster(
  document: ClusterDocument,
  machine: Machine,
): ClusterConfiguration | KubeadmError {
  const version = resolveVersion(document.kubernetesVersion ?? 'stable-1', machine);
  if (version instanceof KubeadmError) return version;
  const defaults = defaultClusterConfiguration(version);
  const certSANs = document.apiServer?.certSANs?.map((name) => name.toLowerCase());
  const { external, local } = document.etcd ?? {};
  return {
    ...defaults,
    ...document,
    ...(certSANs && { apiServer: { ...document.apiServer, certSANs } }),
    kubernetesVersion: version,
    networking: { ...defaults.networking, ...document.networking },
    etcd: {
      ...(external && { external: { endpoints: [], ...external } }),
      ...((local || !external) && { local: { ...defaults.etcd.local!, ...local } }),
    },
  };
}

/** Resolves a label such as `stable-1` to a version locally. Real kubeadm asks dl.k8s.io. */
function resolveVersion(label: string, machine: Machine): string | KubeadmError {
  const own = installedVersion(machine, 'kubeadm');
  const { kubernetes } = machine.kernel.settings;
  if (/^(stable|latest)(-1)?$/.test(label)) return own;
  const minor = /^(?:stable|latest)-(1\.\d+)$/.exec(label)?.[1];
  const version = minor
    ? (kubernetes.find((one) => one.startsWith(`v${minor}.`)) ?? `v${minor}.0`)
    : label.replace(/^v?/, 'v');
  if (!/^v\d+\.\d+\.\d+([-+][\w.+-]+)?$/.test(version)) {
    return new KubeadmError(
      `version "${label}" doesn't match patterns for neither semantic version nor labels ` +
        '(stable, latest, ...)',
    );
  }
  const oldest = minorOf(own) - 1;
  if (minorOf(version) >= oldest) return version;
  return new KubeadmError(
    'this version of kubeadm only supports deploying clusters with the control plane version ' +
      `>= 1.${oldest}.0. Current version: ${version}`,
  );
}

function documentsFromFlags(context: Context): ConfigDocuments {
  const text = (name: string): string | undefined => givenFlag(context, name);
  const description = context.process.kernel.settings.hasHostTools
    ? "The default bootstrap token generated by 'kubeadm init'."
    : undefined;
  const documents = {
    InitConfiguration: {
      bootstrapTokens: [{ token: text('token'), ttl: text('token-ttl'), description }],
      certificateKey: text('certificate-key'),
      localAPIEndpoint: {
        advertiseAddress: text('apiserver-advertise-address'),
        bindPort: Number(text('apiserver-bind-port') ?? 0),
      },
      nodeRegistration: { criSocket: text('cri-socket') },
    },
    ClusterConfiguration: {
      apiServer: { certSANs: listFlag(context, 'apiserver-cert-extra-sans') },
      certificatesDir: text('cert-dir'),
      controlPlaneEndpoint: text('control-plane-endpoint'),
      imageRepository: text('image-repository'),
      kubernetesVersion: text('kubernetes-version'),
      networking: {
        dnsDomain: text('service-dns-domain'),
        podSubnet: text('pod-network-cidr'),
        serviceSubnet: text('service-cidr'),
      },
    },
  };
  // The JSON round trip drops undefined fields, which would otherwise overwrite the defaults.
  return JSON.parse(JSON.stringify(documents)) as ConfigDocuments;
}
