/* Keywords of HAProxy 2.6 that the parser rejects. Source: its manual, and `haproxy -dKcfg` */

function matcher(patterns: string): RegExp {
  return new RegExp(`^(${patterns.split(/\s+/).join('|')})$`);
}

export const otherSections = matcher(
  'cache fcgi-app http-errors log-forward mailers peers program resolvers ring userlist',
);

const PREPROCESSOR = String.raw`\.(if|elif|else|endif|diag|notice|warning|alert)`;

export const otherGlobalKeywords =
  matcher(String.raw`${PREPROCESSOR} (tune|httpclient|profiling)\..+ (ssl|lua|h1)-.+ busy-polling
  close-spread-time cluster-secret expose-experimental-directives fd-hard-limit
  insecure-setuid-wanted issuers-chain-path max-spread-checks maxcompcpuusage maxcomprate
  maxpipes maxsessrate maxsslconn maxsslrate maxzlibmem no(epoll|poll|splice|reuseport)
  nogetaddrinfo numa-cpu-mapping pp2-never-send-local set-var set-var-fmt thread-groups?
  unix-bind`);

export const otherProxyKeywords = matcher(
  `${PREPROCESSOR} bind-process declare error-log-format hash-balance-factor http-after-response
  server-state-file-name`,
);

const TLS = `allow-0rtt alpn ca-file ciphers ciphersuites crl-file crt force-(ssl|tls)v\\d+
  no-(ssl|tls)v\\d+ no-tls-tickets npn proto ssl ssl-(min|max)-ver verify`;

export const otherBindKeywords = matcher(`${TLS} accept-netscaler-cip ca-ignore-err ca-sign-file
  ca-sign-pass ca-verify-file crt-ignore-err crt-list curves ecdhe expose-fd generate-certificates
  gid group mss namespace no-ca-names prefer-client-ciphers process severity-output shards
  strict-sni tcp-ut thread tls-ticket-keys uid user`);

export const otherServerKeywords = matcher(`${TLS} (no-)?send-proxy-v2(-ssl(-cn)?)? (no-)?ssl-reuse
  no-tfo pool-(low|max)-conn pool-purge-delay proxy-v2-options socks4 tls-tickets usesrc`);

export const otherOptions = matcher(
  'disable-h2-upgrade h1-case-adjust-bogus-server http-restrict-req-hdr-names httpslog',
);
