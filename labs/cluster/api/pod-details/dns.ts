import { invalidValue, required, type FieldError } from '../field-error.ts';
import { checkIp } from '../kinds/ip-address.ts';
import type { PodSpec } from '../kinds/pod-spec.ts';
import { atMost, isDnsSubdomain } from '../name-rule.ts';
import { checkEach, checkName } from './fields.ts';

const LABEL = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const DOMAIN = `${LABEL}(\\.${LABEL})*`;
const WHOLE_DOMAIN = new RegExp(`^${DOMAIN}$`);

/** Source: `validatePodDNSConfig` */
export function checkDns({ dnsConfig, dnsPolicy }: PodSpec, at: string): FieldError[] {
  const { nameservers = [], options, searches = [] } = dnsConfig ?? {};
  const [serversAt, searchesAt] = [`${at}.nameservers`, `${at}.searches`];
  if (dnsPolicy === 'None' && nameservers.length === 0) {
    const when = 'when `dnsPolicy` is None';
    return dnsConfig
      ? [required(serversAt, `must provide at least one DNS nameserver ${when}`)]
      : [required(at, `must provide \`dnsConfig\` ${when}`)];
  }
  const limit = (list: string[], path: string, size: number, max: number, unit: string) =>
    size > max ? [invalidValue(path, list, `must not have more than ${max} ${unit}`)] : [];
  const characters = 'characters (including spaces) in the search list';
  return [
    ...limit(nameservers, serversAt, nameservers.length, 3, 'nameservers'),
    ...checkEach(nameservers, serversAt, checkIp),
    ...limit(searches, searchesAt, searches.length, 32, 'search paths'),
    ...limit(searches, searchesAt, searches.join(' ').length, 2_048, characters),
    ...checkEach(searches, searchesAt, (domain, path) =>
      domain === '.' ? [] : checkName(isSearchDomain, domain.replace(/\.$/, ''), path),
    ),
    ...checkEach(options, `${at}.options`, ({ name }, path) =>
      name ? [] : [required(path, 'must not be empty')],
    ),
  ];
}

/** Source: apimachinery util/validation `IsDNS1123SubdomainWithUnderscore` */
function isSearchDomain(text: string): string[] {
  const errors = atMost(text, 253);
  if (WHOLE_DOMAIN.test(text)) return errors;
  return [
    ...errors,
    'a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ' +
      "'_', '-' or '.', and must start and end with an alphanumeric character " +
      `(e.g. 'example.com', regex used for validation is '${DOMAIN}')`,
  ];
}

/** Source: `ValidateHostAliases` */
export function checkHostAliases({ hostAliases }: PodSpec, at: string): FieldError[] {
  return checkEach(hostAliases, at, ({ hostnames, ip }, path) => [
    ...checkIp(ip ?? '', `${path}.ip`),
    ...checkEach(hostnames, `${path}.hostnames`, (name, nameAt) =>
      checkName(isDnsSubdomain, name, nameAt),
    ),
  ]);
}
