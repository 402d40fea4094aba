import type { EtcdReleaseName } from '../client/etcd/index.ts';
import { joinFlags, type FlagTable } from '../flags/index.ts';

const shared: FlagTable = {
  bool: `auto-tls client-cert-auth enable-grpc-gateway enable-log-rotation enable-pprof
    experimental-compact-hash-check-enabled experimental-enable-distributed-tracing
    experimental-enable-lease-checkpoint experimental-enable-lease-checkpoint-persist
    experimental-initial-corrupt-check experimental-memory-mlock
    experimental-peer-skip-client-san-verification experimental-stop-grpc-service-on-defrag
    experimental-txn-mode-write-with-shared-buffer force-new-cluster help
    initial-election-tick-advance peer-auto-tls peer-client-cert-auth pre-vote socket-reuse-address
    socket-reuse-port strict-reconfig-check unsafe-no-fsync version`,
  string: `advertise-client-urls auth-token auto-compaction-mode auto-compaction-retention
    backend-bbolt-freelist-type cert-file cipher-suites client-cert-allowed-hostname
    client-cert-file client-crl-file client-key-file config-file cors data-dir discovery
    discovery-fallback discovery-proxy discovery-srv discovery-srv-name
    experimental-distributed-tracing-address experimental-distributed-tracing-instance-id
    experimental-distributed-tracing-service-name host-whitelist initial-advertise-peer-urls
    initial-cluster initial-cluster-state initial-cluster-token key-file listen-client-http-urls
    listen-client-urls listen-metrics-urls listen-peer-urls log-level log-outputs
    log-rotation-config-json logger metrics name peer-cert-allowed-cn peer-cert-allowed-hostname
    peer-cert-file peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file
    peer-trusted-ca-file tls-max-version tls-min-version trusted-ca-file v2-deprecation wal-dir`,
  int64: `backend-batch-limit experimental-compaction-batch-limit
    experimental-distributed-tracing-sampling-rate quota-backend-bytes`,
  uint64: `auth-token-ttl bcrypt-cost election-timeout
    experimental-bootstrap-defrag-threshold-megabytes experimental-snapshot-catchup-entries
    heartbeat-interval max-concurrent-streams max-request-bytes max-snapshots max-txn-ops max-wals
    self-signed-cert-validity snapshot-count`,
  duration: `backend-batch-interval experimental-compact-hash-check-time
    experimental-compaction-sleep-interval experimental-corrupt-check-time
    experimental-downgrade-check-time experimental-warning-apply-duration
    experimental-watch-progress-notify-interval grpc-keepalive-interval grpc-keepalive-min-time
    grpc-keepalive-timeout raft-read-timeout raft-write-timeout`,
};

const removedIn36: FlagTable = {
  bool: `enable-v2`,
  string: `experimental-enable-v2v3 proxy`,
  uint64: `proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval
    proxy-write-timeout`,
};

const addedIn36: FlagTable = {
  bool: `discovery-insecure-skip-tls-verify discovery-insecure-transport enable-distributed-tracing
    memory-mlock peer-skip-client-san-verification`,
  string: `discovery-cacert discovery-cert discovery-endpoints discovery-key discovery-password
    discovery-token discovery-user distributed-tracing-address distributed-tracing-instance-id
    distributed-tracing-service-name feature-gates log-format`,
  int64: `compaction-batch-limit distributed-tracing-sampling-rate max-learners`,
  uint64: `bootstrap-defrag-threshold-megabytes snapshot-catchup-entries`,
  duration: `compact-hash-check-time compaction-sleep-interval corrupt-check-time
    discovery-dial-timeout discovery-keepalive-time discovery-keepalive-timeout
    discovery-request-timeout downgrade-check-time experimental-warning-unary-request-duration
    warning-apply-duration warning-unary-request-duration watch-progress-notify-interval`,
};

/**
 * Every flag of each release. Those of v3.5.30 are taken from `etcd --help` and its errors for
 * invalid values. For v3.6.8, see server/embed/config.go `AddFlags`.
 */
export const etcdFlagTables: Readonly<Record<EtcdReleaseName, FlagTable>> = {
  '3.5': joinFlags(shared, removedIn36),
  '3.6': joinFlags(shared, addedIn36),
};
