import type { FlagTable } from './flag-table.ts';

/** Source: k8s.io/component-base logs/api/v1/options.go, version/verflag */
export const logFlags: FlagTable = {
  bool: 'help log-text-split-stream',
  string: 'log-text-info-buffer-size logging-format vmodule',
  uint64: 'v',
  duration: 'log-flush-frequency',
  version: 'version',
};

/** Source: k8s.io/apiserver pkg/server/options/serving.go */
export const servingFlags: FlagTable = {
  bool: 'disable-http2-serving permit-address-sharing permit-port-sharing',
  string: `bind-address cert-dir tls-cert-file tls-min-version tls-private-key-file
    tls-sni-cert-key`,
  strings: 'tls-cipher-suites tls-curve-preferences',
  int64: 'http2-max-streams-per-connection secure-port',
};

/** Front proxy authentication. Source: k8s.io/apiserver pkg/server/options/authentication.go */
export const requestHeaderFlags: FlagTable = {
  string: 'requestheader-client-ca-file',
  strings: `requestheader-allowed-names requestheader-extra-headers-prefix
    requestheader-group-headers requestheader-uid-headers requestheader-username-headers`,
};

/**
 * Flags for delegating authentication and authorization to the API server.
 *
 * Source: k8s.io/apiserver pkg/server/options/authentication.go, authorization.go
 */
export const delegationFlags: FlagTable = {
  bool: 'authentication-skip-lookup authentication-tolerate-lookup-failure',
  string: 'authentication-kubeconfig authorization-kubeconfig client-ca-file',
  strings: 'authorization-always-allow-paths',
  duration: `authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    authorization-webhook-cache-unauthorized-ttl`,
};

/** Source: k8s.io/component-base config/options/leaderelectionconfig.go */
export const electionFlags: FlagTable = {
  bool: 'leader-elect',
  string: `leader-elect-resource-lock leader-elect-resource-name
    leader-elect-resource-namespace`,
  duration: 'leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period',
};

/** Metrics, feature gates and version emulation. Source: k8s.io/component-base metrics, version */
export const releaseFlags: FlagTable = {
  string: 'allow-metric-labels-manifest show-hidden-metrics-for-version',
  strings: 'disabled-metrics emulated-version feature-gates min-compatibility-version',
  map: 'allow-metric-labels',
};
