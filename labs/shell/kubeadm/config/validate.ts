/* Source: cmd/kubeadm/app/apis/kubeadm/validation/validation.go, app/util/endpoint.go */
import { invalidValue } from '../../../cluster/api/index.ts';
import { isDnsSubdomain } from '../../../cluster/api/name-rule.ts';
import { parseRange } from '../../../cluster/kernel/index.ts';
import { aggregate } from '../aggregate.ts';
import { checkToken } from '../cluster/tokens.ts';
import { checkCertificateKey } from '../phases/upload-certs.ts';
import type { InitConfiguration } from './init.ts';
import type { ClusterConfiguration, ExternalEtcd } from './types.ts';

const NODE_MASK_SIZE = 24;

/** Returns one message that lists all validation errors, or undefined if there are none. */
export function validateInit(config: Omit<InitConfiguration, 'kubelet'>): string | undefined {
  const { cluster, certificateKey, localAPIEndpoint, nodeRegistration } = config;
  const { advertiseAddress, bindPort } = localAPIEndpoint;
  const wrong = config.bootstrapTokens.map(({ token }) => token && checkToken(token)).find(Boolean);
  if (wrong) return wrong.message;
  if (!isIpAddress(advertiseAddress)) {
    const what = `"${advertiseAddress}" as "apiserver-advertise-address"`;
    return `couldn't use ${what}, must be ipv4 or ipv6 address`;
  }
  const endpoint = cluster.controlPlaneEndpoint && checkHostPort(cluster.controlPlaneEndpoint);
  if (endpoint) return endpoint;
  return aggregate([
    ...isDnsSubdomain(nodeRegistration.name).flatMap((why) =>
      unless(false, 'nodeRegistration.name', nodeRegistration.name, why),
    ),
    ...checkCluster(cluster),
    ...unless(isPort(bindPort), 'localAPIEndpoint.bindPort', bindPort, 'port number is not valid'),
    ...(certificateKey === undefined ? [] : checkCertificateKey(certificateKey, 'certificateKey')),
  ]);
}

function unless(isValid: boolean, field: string, value: unknown, why: string): string[] {
  return isValid ? [] : [`${field}: ${invalidValue(field, value, why).text}`];
}

function checkCluster(cluster: ClusterConfiguration): string[] {
  const { apiServer, certificatesDir, etcd, networking } = cluster;
  const exclusive = 'etcd.Local and etcd.External are mutually exclusive';
  return [
    ...checkServiceSubnet(networking.serviceSubnet),
    ...(networking.podSubnet ? checkPodSubnet(networking.podSubnet) : []),
    ...checkNames('apiServer.certSANs', apiServer.certSANs),
    ...checkAbsolute('certificatesDir', certificatesDir),
    ...unless(!etcd.local || !etcd.external, 'etcd', '', exclusive),
    ...checkAbsolute('etcd.local.dataDir', etcd.local?.dataDir),
    ...checkNames('etcd.local.serverCertSANs', etcd.local?.serverCertSANs),
    ...checkNames('etcd.local.peerCertSANs', etcd.local?.peerCertSANs),
    ...(etcd.external ? checkExternalEtcd(etcd.external) : []),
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

function checkSubnet(field: string, subnet: string): string[] {
  if (subnet.includes(':')) return [`${field}: IPv6 is not simulated in this lab`];
  const range = parseRange(subnet);
  if (range === undefined) return unless(false, field, subnet, "couldn't parse subnet");
  return unless(range.prefixLength <= 28, field, subnet, 'subnet is too small');
}

/**
 * Only allows the default subnet. The lab's API server has a fixed Service range, and would reject
 * a CoreDNS address from any other.
 */
function checkServiceSubnet(subnet: string): string[] {
  const field = 'networking.serviceSubnet';
  const errors = checkSubnet(field, subnet);
  if (errors.length > 0 || subnet.startsWith('10.96.0.0/')) return errors;
  return [`${field}: ${subnet} is not simulated in this lab: use 10.96.0.0/12`];
}

function checkPodSubnet(subnet: string): string[] {
  const field = 'networking.podSubnet';
  const errors = checkSubnet(field, subnet);
  if (errors.length > 0) return errors;
  const { prefixLength } = parseRange(subnet)!;
  const why =
    `the size of podSubnet with mask ${prefixLength} is smaller than the size of node subnet ` +
    `with mask ${NODE_MASK_SIZE}`;
  return unless(prefixLength <= NODE_MASK_SIZE, field, subnet, why);
}

function checkNames(field: string, names: readonly string[] = []): string[] {
  const why =
    'altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards';
  return names.flatMap((name) =>
    unless(name === '::1' || isHost(name.replace(/^\*\./, '')), field, name, why),
  );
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

function isIpAddress(text: string): boolean {
  return parseRange(`${text}/32`) !== undefined;
}

function isPort(port: number): boolean {
  return port >= 1 && port <= 65_535;
}
