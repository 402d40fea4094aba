/** Each kind has its own colour and shape in the ring. */
export type MessageKind = 'heartbeat' | 'append' | 'vote' | 'client' | 'ssh' | 'other';

/** The legend's entries and labels, in order. */
export const messageKinds: readonly (readonly [MessageKind, string])[] = [
  ['heartbeat', 'heartbeat'],
  ['append', 'log entries'],
  ['vote', 'vote'],
  ['client', 'request'],
  ['ssh', 'ssh'],
  ['other', 'other'],
];

/** The protocols of client traffic: requests, responses and TLS handshakes. */
const requestProtocols = new Set(['grpc', 'http', 'tls']);

/** For example, `raft/MsgHeartbeatResp` → `heartbeat`. */
export function kindOf(kind: string): MessageKind {
  const [protocol = '', what = ''] = kind.split('/');
  if (requestProtocols.has(protocol)) return 'client';
  if (protocol === 'ssh') return 'ssh';
  if (protocol !== 'raft') return 'other';
  if (what.includes('Heartbeat')) return 'heartbeat';
  if (what.includes('Vote')) return 'vote';
  return /App|Prop|Snap/.test(what) ? 'append' : 'other';
}

/** SVG paths centred on (0, 0). The shapes differ so that the kinds don't rely on colour alone. */
export const messageOutlines: Readonly<Record<MessageKind, string>> = {
  heartbeat: 'M-3,0a3,3 0 1,0 6,0a3,3 0 1,0 -6,0z',
  append: 'M-4.5,-4.5h9v9h-9z',
  vote: 'M0,-6L5.5,4.5H-5.5z',
  client: 'M0,-6.5L6.5,0L0,6.5L-6.5,0z',
  ssh: 'M-6,-2.5h12v5h-12z',
  other: 'M-4,-1.2h2.8v-2.8h2.4v2.8h2.8v2.4h-2.8v2.8h-2.4v-2.8h-2.8z',
};
