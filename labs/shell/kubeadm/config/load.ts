/*
 * Reads a `--config` file: its documents are checked against ./schema.ts and returned by kind.
 *
 * Source: cmd/kubeadm/app/util/config
 */
import { isFields, type Json, type JsonFields } from '../../../cluster/api/index.ts';
import { describeIgnoredFields } from '../../../cluster/flags/config-file.ts';
import { parseDocuments } from '../../../cluster/encoding/yaml/yaml.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { decodeFields } from '../../../cluster/flags/kubelet-fields.ts';
import { formatKlogLine } from '../../../cluster/logging/klog.ts';
import { resolvePath } from '../../../cluster/machine/index.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import { isFlagSet, notSimulated } from '../cli/flags.ts';
import { describeFileError } from '../files.ts';
import { API_VERSION } from './defaults.ts';
import { decodeDocument, hasSchema, type DecodedDocument } from './schema.ts';
import type { ApiEndpoint, ClusterConfiguration, NodeRegistration } from './types.ts';
import { decodeV1beta3, formatDeprecation, moveControlPlaneTimeout, V1BETA3 } from './v1beta3.ts';

/** Go durations, such as `4m0s`. */
export const defaultTimeouts = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
};

export type Timeouts = typeof defaultTimeouts;

export interface TokenDocument {
  readonly token?: string;
  readonly description?: string;
  readonly ttl?: string;
  readonly usages?: readonly string[];
  readonly groups?: readonly string[];
}

interface NodeDocument {
  readonly nodeRegistration?: Partial<NodeRegistration>;
  readonly skipPhases?: readonly string[];
  readonly timeouts?: Partial<Timeouts>;
}

export interface InitDocument extends NodeDocument {
  readonly bootstrapTokens?: readonly TokenDocument[];
  readonly certificateKey?: string;
  readonly localAPIEndpoint?: Partial<ApiEndpoint>;
}

export interface JoinDocument extends NodeDocument {
  readonly caCertPath?: string;
  readonly controlPlane?: {
    readonly certificateKey?: string;
    readonly localAPIEndpoint?: Partial<ApiEndpoint>;
  };
  readonly discovery?: {
    readonly bootstrapToken?: {
      readonly apiServerEndpoint?: string;
      readonly caCertHashes?: readonly string[];
      readonly token?: string;
      readonly unsafeSkipCAVerification?: boolean;
    };
    readonly tlsBootstrapToken?: string;
  };
}

export interface ClusterDocument extends Partial<
  Omit<ClusterConfiguration, 'etcd' | 'networking'>
> {
  readonly etcd?: {
    readonly local?: Partial<ClusterConfiguration['etcd']['local']>;
    readonly external?: Partial<ClusterConfiguration['etcd']['external']>;
  };
  readonly networking?: Partial<ClusterConfiguration['networking']>;
}

/** The documents in a `--config` file by kind, before defaults are applied. */
export interface ConfigDocuments {
  readonly InitConfiguration?: InitDocument;
  readonly ClusterConfiguration?: ClusterDocument;
  readonly JoinConfiguration?: JoinDocument;
  readonly KubeletConfiguration?: JsonFields;
}

const KUBELET_API_VERSION = 'kubelet.config.k8s.io/v1beta1';
const UNSIMULATED_KINDS = ['KubeProxyConfiguration', 'ResetConfiguration', 'UpgradeConfiguration'];

/** For each API version that kubeadm no longer reads, the release that can migrate it. */
const REMOVED_VERSIONS: ReadonlyMap<string, string> = new Map([
  ['kubeadm.k8s.io/v1alpha1', 'v1.11'],
  ['kubeadm.k8s.io/v1alpha2', 'v1.12'],
  ['kubeadm.k8s.io/v1alpha3', 'v1.14'],
  ['kubeadm.k8s.io/v1beta1', 'v1.15'],
  ['kubeadm.k8s.io/v1beta2', 'v1.22'],
]);

/** Reads a `--config` file. Unknown fields are errors if `isStrict`, and otherwise warnings. */
export function* loadDocuments(
  context: Context,
  path: string,
  isStrict = false,
): Task<ConfigDocuments | KubeadmError> {
  const { machine, process } = context;
  const file = resolvePath(process.cwd, path);
  const missing = machine.files.check(file, 'file');
  if (missing !== undefined) {
    const why = describeFileError('open', path, missing);
    return new KubeadmError(`unable to read config from "${path}" : ${why}`);
  }
  return yield* decodeDocuments(context, machine.files.read(file)!, isStrict);
}

export function* decodeDocuments(
  context: Context,
  text: string,
  isStrict = false,
): Task<ConfigDocuments | KubeadmError> {
  const { process } = context;
  const warn = (caller: string, message: string): Task<void> =>
    process.warn(formatKlogLine(process, 'W', caller, message));
  const { values, fault } = parseDocuments(text);
  if (fault !== undefined)
    return new KubeadmError(`could not interpret GroupVersionKind: ${fault}`);
  const documents = new Map<string, JsonFields>();
  for (const value of values) {
    const header = readHeader(value);
    if (header instanceof KubeadmError) return header;
    const { kind, apiVersion, document } = header;
    if (documents.has(kind)) {
      return new KubeadmError(
        `invalid configuration: kind "${kind}" is specified twice in YAML file`,
      );
    }
    const removed = checkRemovedVersion(kind, apiVersion);
    if (removed) return removed;
    if (apiVersion === V1BETA3 && !isFlagSet(context, 'allow-deprecated-api'))
      yield* warn('common.go:100', formatDeprecation(kind));
    const decoded = decodeKind(kind, apiVersion, document);
    if (decoded === undefined) {
      const what = `${apiVersion}, Kind=${kind}`;
      if (isStrict) return new KubeadmError(`unknown configuration ${what}`);
      yield* warn(
        'initconfiguration.go:363',
        `[config] WARNING: Ignored configuration document with GroupVersionKind ${what}`,
      );
      continue;
    }
    const failed = `error unmarshaling configuration ${formatKind(kind, apiVersion)}`;
    if (typeof decoded === 'string') return new KubeadmError(`${failed}: ${decoded}`);
    if (decoded.unknown.length > 0) {
      const fields = decoded.unknown.map((field) => `unknown field "${field}"`).join(', ');
      const message = `${failed}: strict decoding error: ${fields}`;
      if (isStrict) return new KubeadmError(message);
      yield* warn('initconfiguration.go:332', message);
    }
    // Ignoring `dryRun` would modify a host that the user meant to leave untouched.
    if (decoded.unsimulated.includes('dryRun')) return notSimulated('dryRun');
    const ignored = describeIgnoredFields([...decoded.unsimulated, ...findFixed(decoded.fields)]);
    if (ignored) yield* warn('lab', ignored);
    documents.set(kind, decoded.fields);
  }
  moveControlPlaneTimeout(documents);
  return Object.fromEntries(documents);
}

/** The fields that are validated and stored, but always behave as if they had their default. */
function findFixed({ encryptionAlgorithm = 'RSA-2048', nodeRegistration }: JsonFields): string[] {
  const isParallel = isFields(nodeRegistration) && nodeRegistration['imagePullSerial'] === false;
  return [
    ...(encryptionAlgorithm === 'RSA-2048' ? [] : ['encryptionAlgorithm']),
    ...(isParallel ? ['nodeRegistration.imagePullSerial'] : []),
  ];
}

function checkRemovedVersion(kind: string, apiVersion: string): KubeadmError | undefined {
  const release = REMOVED_VERSIONS.get(apiVersion);
  if (release === undefined) return undefined;
  return new KubeadmError(
    `your configuration file uses an old API spec: "${apiVersion}" (kind: "${kind}"). Please use ` +
      `kubeadm ${release} instead and run 'kubeadm config migrate --old-config old-config-file ` +
      "--new-config new-config-file', which will write the new, similar spec using a newer API " +
      'version.',
  );
}

interface Header {
  readonly kind: string;
  readonly apiVersion: string;
  readonly document: JsonFields;
}

function readHeader(value: Json): Header | KubeadmError {
  const document = isFields(value) ? value : {};
  const { kind, apiVersion } = document;
  if (typeof kind !== 'string' || typeof apiVersion !== 'string') {
    const found = `${String(apiVersion ?? '/')}, Kind=${String(kind ?? '')}`;
    return new KubeadmError(
      `invalid configuration for GroupVersionKind ${found}: ` +
        'kind and apiVersion is mandatory information that must be specified',
    );
  }
  return { kind, apiVersion, document };
}

/** Returns undefined for an unknown kind, and an error if a value has the wrong type. */
function decodeKind(
  kind: string,
  apiVersion: string,
  document: JsonFields,
): DecodedDocument | string | undefined {
  if (apiVersion === API_VERSION && hasSchema(kind)) return decodeDocument(kind, document);
  if (apiVersion === V1BETA3 && hasSchema(kind)) return decodeV1beta3(kind, document);
  if (UNSIMULATED_KINDS.includes(kind)) return { fields: {}, unknown: [], unsimulated: [kind] };
  if (apiVersion !== KUBELET_API_VERSION || kind !== 'KubeletConfiguration') return undefined;
  const unknown: string[] = [];
  const error = decodeFields(document, new Map(), unknown);
  return error ?? { fields: document, unknown, unsimulated: [] };
}

function formatKind(kind: string, apiVersion: string): string {
  const [group, version] = apiVersion.split('/');
  return `schema.GroupVersionKind{Group:"${group}", Version:"${version}", Kind:"${kind}"}`;
}
