/* Source: cmd/kubeadm/app/apis/kubeadm/validation/validation.go, app/util/endpoint.go */
import { isDnsSubdomain } from '../../../cluster/api/name-rule.ts';
import { parseDuration } from '../../../cluster/flags/index.ts';
import { addressAt, offsetIn, parseRange, sizeOfRange } from '../../../cluster/kernel/index.ts';
import { formatDuration } from '../../../cluster/logging/zap.ts';
import { aggregate } from '../aggregate.ts';
import { checkToken, checkTokenGroup, checkTokenUsages, TOKEN_USAGES } from '../cluster/tokens.ts';
import { flagValue } from '../generate/static-pod.ts';
import { checkCertificateKey } from '../phases/upload-certs.ts';
import { defaultClusterConfiguration, NODE_TOKEN_GROUP, SERVICE_SUBNET } from './defaults.ts';
import type { InitConfiguration } from './init.ts';
import type { TokenDocument } from './load.ts';
import { checkAdvertiseAddress, checkArguments, checkBindPort, checkDomain } from './node.ts';
import { checkRegistration, isPort, unless } from './node.ts';
import type { ClusterConfiguration, ExternalEtcd } from './types.ts';

const NODE_MASK_SIZE = 24;
/** The controller manager can divide the pod subnet into at most 2^16 node subnets. */
const NODE_BITS_MAX = 16;
const SERVICE_PREFIX_MIN = 12;
const ALGORITHMS = ['ECDSA-P256', 'ECDSA-P384', 'RSA-2048', 'RSA-3072', 'RSA-4096'];
/** An optional registry with a port, then lower-case path segments. */
const REPOSITORY = /^([A-Za-z\d][A-Za-z\d.-]*(:\d+)?|[a-z\d][a-z\d._-]*)(\/[a-z\d][a-z\d._-]*)*$/;

/** Returns one message that lists all validation errors, or undefined if there are none. */
export function validateInit(config: Omit<InitConfiguration, 'kubelet'>): string | undefined {
  const { bootstrapTokens, cluster, certificateKey, localAPIEndpoint, nodeRegistration } = config;
  const wrong = bootstrapTokens.map(({ token }) => token && checkToken(token)).find(Boolean);
  if (wrong) return wrong.message;
  const unusable =
    checkAdvertiseAddress(localAPIEndpoint.advertiseAddress) ??
    (cluster.controlPlaneEndpoint && checkHostPort(cluster.controlPlaneEndpoint));
  if (unusable) return unusable;
  return aggregate([
    ...checkRegistration(nodeRegistration),
    ...bootstrapTokens.flatMap((token, at) => checkTokenDocument(`bootstrapTokens.${at}`, token)),
    ...checkCluster(cluster),
    ...checkBindPort('localAPIEndpoint', localAPIEndpoint.bindPort),
    ...(certificateKey === undefined ? [] : checkCertificateKey(certificateKey, 'certificateKey')),
  ]);
}

/** kubeadm accepts any validity period, but warns about long ones. */
export function listValidityWarnings(cluster: ClusterConfiguration): string[] {
  const defaults = defaultClusterConfiguration(cluster.kubernetesVersion);
  const [leaf, ca] = ['certificateValidityPeriod', 'caCertificateValidityPeriod'] as const;
  const limits = [
    [leaf, defaults[leaf], 'recommended default for certificate expiration'],
    [ca, defaults[ca], 'recommended default for CA certificate expiration'],
    [leaf, cluster[ca], ca],
  ] as const;
  return limits.flatMap(([field, limit, what]) => {
    const [valueUs, limitUs] = [parseDuration(cluster[field])!, parseDuration(limit)!];
    if (valueUs <= limitUs) return [];
    const value = formatDuration(valueUs);
    return [`${field}: the value ${value} is more than the ${what}: ${formatDuration(limitUs)}`];
  });
}

export function checkTokenDocument(
  field: string,
  token: Pick<TokenDocument, 'usages' | 'groups'>,
): string[] {
  const usages = token.usages?.length ? token.usages : TOKEN_USAGES;
  const groups = token.groups?.length ? token.groups : [NODE_TOKEN_GROUP];
  const report = (name: string, value: readonly string[], why: string | undefined): string[] =>
    why === undefined ? [] : unless(false, `${field}.${name}`, value, why);
  const needsUsage = 'token groups cannot be specified unless --usages includes "authentication"';
  return [
    ...report('usages', usages, checkTokenUsages(usages)),
    ...unless(usages.includes('authentication'), `${field}.groups`, groups, needsUsage),
    ...groups.flatMap((group) => report('groups', groups, checkTokenGroup(group))),
  ];
}

function checkCluster(cluster: ClusterConfiguration): string[] {
  const { apiServer, encryptionAlgorithm: algorithm, imageRepository, networking } = cluster;
  const known = ALGORITHMS.join(' ');
  const unknownAlgorithm = `Invalid encryption algorithm "${algorithm}". Must be one of [${known}]`;
  return [
    ...checkDomain('networking.dnsDomain', networking.dnsDomain),
    ...checkServiceSubnet(networking.serviceSubnet),
    ...(networking.podSubnet ? checkPodSubnet(networking.podSubnet, cluster) : []),
    ...checkNames('apiServer.certSANs', apiServer.certSANs),
    ...(['apiServer', 'controllerManager', 'scheduler'] as const).flatMap((name) =>
      checkArguments(`${name}.extraArgs`, cluster[name].extraArgs),
    ),
    ...checkAbsolute('certificatesDir', cluster.certificatesDir),
    ...unless(
      REPOSITORY.test(imageRepository),
      'imageRepository',
      imageRepository,
      'invalid image repository format',
    ),
    ...checkEtcd(cluster.etcd),
    ...unless(ALGORITHMS.includes(algorithm), 'encryptionAlgorithm', algorithm, unknownAlgorithm),
  ];
}

function checkEtcd({ local, external }: ClusterConfiguration['etcd']): string[] {
  if (local && external) {
    return unless(false, 'etcd', '', '.Etcd.Local and .Etcd.External are mutually exclusive');
  }
  if (external) return checkExternalEtcd(external);
  return [
    ...checkAbsolute('etcd.local.dataDir', local?.dataDir),
    ...checkNames('etcd.local.serverCertSANs', local?.serverCertSANs),
    ...checkNames('etcd.local.peerCertSANs', local?.peerCertSANs),
    ...checkArguments('etcd.local.extraArgs', local?.extraArgs),
  ];
}

function checkExternalEtcd({ endpoints, caFile, certFile, keyFile }: ExternalEtcd): string[] {
  const [field, list] = ['etcd.external', 'etcd.external.endpoints'];
  const both =
    'either both or none of .Etcd.External.CertFile and .Etcd.External.KeyFile must be set';
  const needsCa =
    'setting .Etcd.External.CertFile and .Etcd.External.KeyFile requires .Etcd.External.CAFile';
  const isTls = Boolean(caFile || certFile || keyFile);
  return [
    ...unless(!certFile === !keyFile, field, '', both),
    ...unless(!certFile || !keyFile || Boolean(caFile), field, '', needsCa),
    ...unless(endpoints.length > 0, list, '', 'at least one endpoint must be specified'),
    ...endpoints.flatMap((url) => [
      ...unless(
        !isTls || url.startsWith('https://'),
        list,
        url,
        'the URL must be using the HTTPS scheme',
      ),
      ...unless(url.includes('://'), list, url, 'the URL without scheme is not allowed'),
    ]),
    ...checkAbsolute(`${field}.caFile`, caFile),
    ...checkAbsolute(`${field}.certFile`, certFile),
    ...checkAbsolute(`${field}.keyFile`, keyFile),
  ];
}

/** @param minimum - the fewest addresses that the subnet may have */
function checkSubnet(field: string, subnet: string, minimum: number): string[] {
  if (subnet.includes(':')) return [`${field}: IPv6 is not simulated in this lab`];
  const ranges = subnet.split(',').map((text) => parseRange(text));
  if (ranges.includes(undefined)) return unless(false, field, subnet, "couldn't parse subnet");
  const onlyOne =
    'expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack networking';
  if (ranges.length > 1) return unless(false, field, subnet, onlyOne);
  const size = sizeOfRange(ranges[0]!);
  const why = `subnet with ${size} address(es) is too small, the minimum is ${minimum}`;
  return unless(size >= minimum, field, networkOf(subnet), why);
}

/** A valid subnet as Go prints it, with its host bits cleared. */
function networkOf(subnet: string): string {
  const range = parseRange(subnet)!;
  const hostBits = offsetIn(parseRange('0.0.0.0/0')!, range.address) % sizeOfRange(range);
  return `${addressAt(range, -hostBits)}/${range.prefixLength}`;
}

/**
 * The lab's API server has a fixed Service range, and would reject a CoreDNS address from any
 * other. A narrower range with the same start is left to `findIgnoredSubnet`.
 */
function checkServiceSubnet(subnet: string): string[] {
  const field = 'networking.serviceSubnet';
  const errors = checkSubnet(field, subnet, 10);
  if (errors.length > 0) return errors;
  if (parseRange(subnet)!.prefixLength < SERVICE_PREFIX_MIN) {
    const rule = `for 32-bit addresses, the mask must be >= ${SERVICE_PREFIX_MIN}`;
    return unless(
      false,
      field,
      networkOf(subnet),
      `specified service subnet is too large; ${rule}`,
    );
  }
  return subnet.startsWith('10.96.0.0/') ? [] : [describeUnsimulated(field, subnet)];
}

/** Describes a valid Service range that the lab's API server wouldn't use. */
export function findIgnoredSubnet({
  apiServer,
  networking,
}: ClusterConfiguration): string | undefined {
  const flag = 'service-cluster-ip-range';
  const subnets = [
    ['networking.serviceSubnet', networking.serviceSubnet],
    [`apiServer.extraArgs: ${flag}`, flagValue(apiServer.extraArgs ?? [], flag) ?? SERVICE_SUBNET],
  ] as const;
  const found = subnets.find(([, subnet]) => subnet !== SERVICE_SUBNET);
  return found && describeUnsimulated(found[0], found[1]);
}

function describeUnsimulated(field: string, subnet: string): string {
  return `${field}: ${subnet} is not simulated in this lab: use ${SERVICE_SUBNET}`;
}

function checkPodSubnet(subnet: string, { controllerManager }: ClusterConfiguration): string[] {
  const field = 'networking.podSubnet';
  const { extraArgs = [] } = controllerManager;
  const errors = checkSubnet(field, subnet, 14);
  const range = parseRange(subnet);
  if (!range || flagValue(extraArgs, 'allocate-node-cidrs') === 'false') return errors;
  const mask = range.prefixLength;
  // Like kubeadm, this overlooks the older `node-cidr-mask-size`.
  const nodeMask = Number(flagValue(extraArgs, 'node-cidr-mask-size-ipv4')) || NODE_MASK_SIZE;
  const small =
    `the size of pod subnet with mask ${mask} is smaller than the size of node subnet ` +
    `with mask ${nodeMask}`;
  const large =
    `pod subnet mask (${mask}) and node-mask (${nodeMask}) difference is greater than ` +
    NODE_BITS_MAX;
  return [
    ...errors,
    ...unless(mask <= nodeMask, field, networkOf(subnet), small),
    ...unless(nodeMask - mask <= NODE_BITS_MAX, field, networkOf(subnet), large),
  ];
}

function checkNames(field: string, names: readonly string[] = []): string[] {
  const lead =
    'altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards';
  const notWildcard =
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, " +
    "which must consist of lower case alphanumeric characters, '-' or '.' and end with an " +
    "alphanumeric character (e.g. '*.example.com', regex used for validation is " +
    String.raw`'\*\.[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')`;
  return names.flatMap((name) => {
    const why = [...isDnsSubdomain(name), notWildcard].join('; ');
    const isValid = name === '::1' || isHost(name.replace(/^\*\./, ''));
    return unless(isValid, field, name, `${lead}: ${why}`);
  });
}

function checkAbsolute(field: string, path = '/'): string[] {
  return unless(path.startsWith('/'), field, path, 'path is not absolute');
}

function checkHostPort(text: string): string | undefined {
  const [, host = text, port] = /^([^:]*):([^:]*)$/.exec(text) ?? [];
  if (port !== undefined && !(/^\d+$/.test(port) && isPort(Number(port)))) {
    return `hostport ${text}: port ${port} must be a valid number between 1 and 65535, inclusive`;
  }
  if (isHost(host)) return undefined;
  const what = 'a valid IP address or a valid RFC-1123 DNS subdomain';
  return `hostport ${text}: host '${host}' must be ${what}`;
}

function isHost(name: string): boolean {
  return isDnsSubdomain(name).length === 0;
}
