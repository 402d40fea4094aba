/* Short descriptions that follow the client's name: "kube-scheduler renews its leader lease". */
import type { RequestRow } from '../../../labs/host/protocol/protocol.ts';

const httpVerbs: Readonly<Record<string, string>> = {
  POST: 'creates',
  PUT: 'updates',
  PATCH: 'patches',
  DELETE: 'deletes',
};

const etcdVerbs: Readonly<Record<string, string>> = {
  Range: 'reads a key',
  Put: 'writes a key',
  Txn: 'writes a key in a transaction',
  DeleteRange: 'deletes a key',
  Watch: 'watches keys',
  LeaseGrant: 'creates a lease',
  LeaseKeepAlive: 'renews a lease',
  LeaseRevoke: 'revokes a lease',
  Status: 'checks member status',
  MemberList: 'lists members',
  Compact: 'compacts old revisions',
};

const raftVerbs: Readonly<Record<string, string>> = {
  MsgProp: 'forwards a write to the leader',
  MsgApp: 'replicates the log',
  MsgAppResp: 'acknowledges log entries',
  MsgHeartbeat: 'sends a heartbeat',
  MsgPreVote: 'requests a pre-vote',
  MsgPreVoteResp: 'answers a pre-vote',
  MsgVote: 'requests a vote',
  MsgVoteResp: 'answers with its vote',
  MsgReadIndex: 'requests the read index',
  MsgReadIndexResp: 'returns the read index',
  MsgSnap: 'sends a snapshot',
  MsgTimeoutNow: 'transfers leadership',
};

export function explainRow(row: RequestRow): string {
  const { from, isFailure, path, protocol, verb } = row;
  if (from.who === 'haproxy' && !isHealthCheck(path)) return 'forwards it';
  switch (protocol) {
    case 'HTTP':
      return verb === 'event' ? describeEvent(path) : explainRequest(row);
    case 'gRPC':
      return verb === 'event' ? describeEvent(path) : (etcdVerbs[verb] ?? 'calls etcd');
    case 'Raft':
      return raftVerbs[verb] ?? 'sends a Raft message';
    case 'DNS':
      return verb === 'AAAA' ? 'looks up an IPv6 address' : 'looks up a DNS name';
    case 'TCP':
      if (verb !== 'connect') return 'sends data over TCP';
      return isFailure ? 'fails to connect' : 'connects through a Service';
  }
}

/** `event` looks like `ADDED Pod default/web` or `PUT /registry/pods/default/web`. */
function describeEvent(event: string): string {
  const [type = '', what = ''] = event.split(' ');
  const changes: Readonly<Record<string, string>> = {
    ADDED: 'added',
    MODIFIED: 'modified',
    DELETED: 'deleted',
    PUT: 'updated',
    DELETE: 'deleted',
  };
  const subject = what.startsWith('/') ? 'key' : what;
  return `sends a watch event: ${subject} ${changes[type] ?? 'changed'}`;
}

function explainRequest({ path, verb }: RequestRow): string {
  const [place = '', query = ''] = path.split('?');
  if (isHealthCheck(path)) return 'runs a health check';
  if (place.includes('/leases/kube-') || place.includes('/kube-system/leases/')) {
    if (verb === 'PUT') return 'renews its leader lease';
  }
  if (place.includes('/kube-node-lease/') && verb === 'PUT') return 'renews its node lease';
  const resource = resourceOf(place);
  if (resource === undefined) return 'sends an HTTP request';
  const { name, plural, subresource } = resource;
  const one = singularOf(plural);
  if (subresource === 'binding') return 'binds a pod to a node';
  if (subresource === 'token') return 'requests a token';
  if (subresource === 'status') return `updates the status of ${one}`;
  if (['log', 'exec', 'attach', 'portforward', 'proxy'].includes(subresource ?? '')) {
    return `opens a stream to ${one}`;
  }
  if (/watch=|allowWatchBookmarks=/.test(query)) return `watches ${plural}`;
  if (verb === 'GET') return `reads ${name === undefined ? plural : one}`;
  return `${httpVerbs[verb] ?? 'requests'} ${one}`;
}

function isHealthCheck(path: string): boolean {
  return /^\/(?:readyz|livez|healthz|health)\b/.test(path);
}

/** `policies` → `a policy`, `events` → `an event` */
function singularOf(plural: string): string {
  const one = plural.replace(/ies$/, 'y').replace(/(ss)es$|(?<!s)s$/, '$1');
  return `${/^[aeiou]/.test(one) ? 'an' : 'a'} ${one}`;
}

/** Parses a Kubernetes API resource path. Returns undefined for any other path. */
function resourceOf(path: string) {
  const found = /^\/apis?(?:\/[\w.-]+)?\/v\w+\/(?:namespaces\/[^/]+\/(?=.))?(.+)$/.exec(path);
  const [plural, name, subresource] = found?.[1]?.split('/') ?? [];
  return plural === undefined ? undefined : { plural, name, subresource };
}
