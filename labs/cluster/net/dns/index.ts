/*
 * The DNS resolver, modelled on glibc's.
 *
 * A lookup checks `/etc/hosts` first, then queries the name servers in `/etc/resolv.conf`. In a
 * pod, the kubelet writes that file and points it at the CoreDNS Service IP.
 *
 * look-up-host.ts implements the lookup, resolver-file.ts parses resolv.conf, query-server.ts
 * queries one server, and dns-message.ts has the message types.
 *
 * Not modelled: TCP, truncated responses, caching and IPv6.
 */
export { queryServer, type QueryError } from './query-server.ts';
export {
  DNS_PORT,
  DNS_QUERY,
  DNS_RESPONSE,
  type DnsQuery,
  type DnsQuestion,
  type DnsRecord,
  type DnsResponse,
  type RecordType,
} from './dns-message.ts';
export { lookUpHost, type LookUpError } from './look-up-host.ts';
export { candidatesFor, readResolverConfig, type ResolverConfig } from './resolver-file.ts';
