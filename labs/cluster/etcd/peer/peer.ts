/*
 * The transport that carries Raft messages between members.
 *
 * peer-transport.ts holds one Peer for each other member. Most messages travel over long-lived
 * streams. Snapshots, and messages sent while no stream is open, each use their own HTTP request
 * (snapshot-sender.ts, pipeline.ts). prober.ts measures round-trip times.
 *
 * @see etcd v3.5.30 server/etcdserver/api/rafthttp
 */
import { sleep, type Connection, type Task } from '../../kernel/index.ts';
import { isStreamEnd, type Frame, type HttpLink, type HttpStream } from '../../net/http/http.ts';
import type { EtcdLog, LogFields } from '../log.ts';
import { dialPeer, type PeerDialer } from './peer-dial.ts';
import { PeerStatus } from './peer-status.ts';
import { MEMBER_REMOVED, CLUSTER_MISMATCH, peerHeaders } from './peer-post.ts';
import { Pipeline } from './pipeline.ts';
import { Prober } from './prober.ts';
import { Silence, WRITE_TIMEOUT_US } from './silence.ts';
import type { Id, Message, MessageOf } from '../raft/index.ts';

export interface PeerContext extends PeerDialer {
  readonly localId: Id;
  readonly clusterId: string;
  readonly log: EtcdLog;
  readonly dialTimeoutUs: number;
  receive(message: Message): void;
  reportUnreachable(id: Id): void;
  /** Attaches the current store contents to a snapshot message. */
  mergeSnapshot(message: MessageOf<'MsgSnap'>): MessageOf<'MsgSnap'>;
  reportSnapshot(id: Id, isDelivered: boolean): void;
  isRemoved(id: Id): boolean;
  /** Stops this member with a fatal error. */
  fail(error: string): void;
}

/** @see etcd server/etcdserver/api/rafthttp/peer.go `ConnReadTimeout` */
const READ_TIMEOUT_US = 5_000_000;
const LINK_HEARTBEAT_US = Math.floor(READ_TIMEOUT_US / 3);
/** The minimum time between dials. See rafthttp/stream.go `streamReader.run`. */
const REDIAL_US = 100_000;

/** Real etcd keeps these two streams in each direction. We use only one, but log lines for both. */
const STREAM_TYPES = ['stream MsgApp v2', 'stream Message'] as const;

const traceNames = new Map<string, string>();

/** Returns a name like `raft/MsgApp`. Cached, because this runs for every message. */
export function traceNameOf({ type }: Message): string {
  let name = traceNames.get(type);
  if (name === undefined) traceNames.set(type, (name = `raft/${type}`));
  return name;
}

/**
 * The connection to one other member: a stream that we dial to read its messages, and a stream that
 * it dials for us to write ours. Both are long-lived and are redialled when lost.
 *
 * A message is sent immediately or dropped, and drops are reported to Raft. It's queued only if the
 * pipeline has to carry all the traffic to a live peer.
 *
 * Streams that are silent for 5 s are closed and redialled, so a healed partition recovers at once,
 * where etcd would wait for TCP to retransmit. But the peer's status and the log follow the streams
 * that etcd would still hold: see silence.ts.
 *
 * @see etcd server/etcdserver/api/rafthttp: peer.go, stream.go
 */
export class Peer {
  readonly id: Id;
  readonly #context: PeerContext;
  readonly #pipeline: Pipeline;
  readonly status: PeerStatus;
  readonly prober: Prober;
  readonly #silence = new Silence();
  /** The streams that went silent, while etcd would still take them for open. */
  #silent: Readonly<Record<'read' | 'write', HttpStream>> | undefined;
  #link: HttpLink | undefined;
  #writer: HttpStream | undefined;
  /** Real etcd has two writer streams per peer. This tracks which of them would be open. */
  readonly #open = new Set<string>();
  #readerSinceUs: number | undefined;
  #lastReceivedUs = 0;
  #lastSentUs = 0;
  #isReading = false;
  #isTimedOut = false;
  #isStopped = false;

  constructor(context: PeerContext, id: Id, url: string) {
    this.id = id;
    this.#context = context;
    this.status = new PeerStatus(context, id);
    this.prober = new Prober(context, id);
    this.#pipeline = new Pipeline(context, id, url, this.status);
  }

  get url(): string {
    return this.#pipeline.url;
  }

  /** For observers: the connection that carries our messages, unless the pipeline does. */
  get stream(): Connection | undefined {
    return this.#writer?.link.connection;
  }

  /** Changes the URL for future dials. Open streams aren't affected. */
  update(url: string): void {
    this.#pipeline.url = url;
  }

  start(): void {
    this.#info('rafthttp/peer.go:133', 'starting remote peer');
    this.#pipeline.logStart();
    for (const _ of STREAM_TYPES) this.#stream('info', 169, 'started stream writer');
    for (const type of STREAM_TYPES) {
      this.#stream('info', 395, 'started stream reader', { 'stream-reader-type': type });
    }
    this.#context.process.go(this.#keepReading());
    this.#context.process.go(this.prober.run(() => this.url));
    this.#info('rafthttp/peer.go:137', 'started remote peer');
  }

  stop(): void {
    this.#isStopped = true;
    this.prober.stop();
    this.#info('rafthttp/peer.go:330', 'stopping remote peer');
    this.#stopWriter();
    this.#pipeline.logStop();
    for (const type of STREAM_TYPES) {
      if (this.#isReading) this.#loseReader(type, 'context canceled');
      this.#stream('info', 442, 'stopped stream reader', { 'stream-reader-type': type });
    }
    this.#link?.close();
    this.#info('rafthttp/peer.go:335', 'stopped remote peer');
  }

  /** Starts writing to a stream that the peer dialled, replacing any previous one. */
  attach(writer: HttpStream): void {
    const { process, log, localId } = this.#context;
    this.#silent = undefined;
    this.#writer?.link.close();
    this.#writer = writer;
    this.#lastSentUs = process.nowUs;
    writer.send('http/200', { response: { status: 200, headers: {} } });
    for (const type of STREAM_TYPES) {
      const fields = { from: localId, to: this.id, 'stream-type': type };
      log.info('rafthttp/stream.go:249', 'set message encoder', fields);
      this.status.activate();
      const half = { 'stream-writer-type': type };
      if (this.#open.has(type)) this.#stream('warn', 265, 'closed TCP streaming connection', half);
      this.#open.add(type);
      this.#stream('info', 274, 'established TCP streaming connection', half);
    }
  }

  send(message: Message): void {
    this.#silence.wrote(message, this.#context.process.nowUs);
    if (this.#silent) return;
    if (this.#writer?.send(traceNameOf(message), { data: message })) {
      this.#lastSentUs = this.#context.process.nowUs;
      return;
    }
    this.#loseWriter(223, STREAM_TYPES[message.type === 'MsgApp' ? 0 : 1]);
    this.#pipeline.send(message, this.#isOneSided());
  }

  /** Runs on every tick to send link heartbeats and time out silent streams. */
  check(nowUs: number): void {
    const timedOut = this.#silent && this.#silence.timedOut(nowUs);
    if (timedOut) {
      this.#endSilence(
        timedOut,
        timedOut === 'read' ? 'read: connection timed out' : 'i/o timeout',
      );
    }
    // Real etcd turns to the pipeline a minute or more later, once the send buffer is full.
    // tests/fidelity/peer-firewall.test.ts has the measurements.
    const stalledUs = this.#writer?.link.connection.stalledUs ?? 0;
    if (stalledUs >= WRITE_TIMEOUT_US && this.#isOneSided()) this.#loseWriter(223, ...STREAM_TYPES);
    const silentUs = nowUs - this.#lastSentUs;
    if (this.#writer && silentUs >= LINK_HEARTBEAT_US) {
      if (this.#writer.send('raft/linkHeartbeat', {})) this.#lastSentUs = nowUs;
      else if (silentUs >= READ_TIMEOUT_US) this.#loseWriter(194, ...STREAM_TYPES);
    }
    if (this.#readerSinceUs === undefined || nowUs - this.#lastReceivedUs < READ_TIMEOUT_US) return;
    this.#isTimedOut = true;
    this.#link?.close();
  }

  /** Whether a firewall blocks the peer's connections to us, but not ours to the peer. */
  #isOneSided(): boolean {
    const { network, settings } = this.#context.process.kernel;
    if (!settings.tcpNeedsAcks || !this.#isReading) return false;
    const { isBlocked, netns, remote } = this.#link!.connection;
    const syn = network.path(remote.netns, netns, { ports: { destination: remote.port } });
    const answer = network.path(netns, remote.netns, { ports: { source: remote.port } });
    return !isBlocked && (syn.isCut || answer.isCut);
  }

  *#keepReading(): Task<void> {
    const { process } = this.#context;
    while (!this.#isStopped) {
      const dialledUs = process.nowUs;
      this.#isTimedOut = false;
      const stream = yield* this.#dial();
      if (typeof stream !== 'string') {
        yield* this.#read(stream);
        this.#link?.close();
      } else if (!this.#silent) {
        this.status.deactivate(`failed to dial ${this.id} on ${STREAM_TYPES[0]} (${stream})`);
      } else if (!this.#isTimedOut && !stream.endsWith('timeout')) {
        // The host is back without its old connections, and resets them.
        this.#endSilence('read', 'read: connection reset by peer');
      }
      yield* sleep(Math.max(0, dialledUs + REDIAL_US - process.nowUs));
    }
  }

  *#dial(): Task<HttpStream | string> {
    const { process, localId, dialTimeoutUs } = this.#context;
    const link = yield* dialPeer(this.#context, this.#pipeline.url, dialTimeoutUs);
    if (typeof link === 'string') return link;
    this.#link = link;
    const headers = peerHeaders(this.#context, this.id);
    const path = `/raft/stream/message/${localId}`;
    const request = { method: 'GET', path, headers };
    const stream = link.open(`http/GET ${path}`, { request, isEnd: true });
    this.#lastReceivedUs = process.nowUs;
    this.#readerSinceUs = process.nowUs;
    const first = yield* stream.receive();
    if (!isStreamEnd(first) && first.response?.status === 200) return stream;
    this.#readerSinceUs = undefined;
    link.close();
    if (isStreamEnd(first)) return first.end;
    const status = first.response?.status;
    if (status === 410) {
      this.#context.fail(MEMBER_REMOVED);
      return MEMBER_REMOVED;
    }
    if (status === 404) return `peer ${this.id} failed to find local node ${localId}`;
    if (first.data === CLUSTER_MISMATCH)
      this.#logMismatch(first.response?.headers['X-Etcd-Cluster-Id']);
    return String(first.data ?? `unhandled http status ${status}`);
  }

  /** @see rafthttp/stream.go `dial` */
  #logMismatch(theirs = ''): void {
    const { clusterId, localId, log } = this.#context;
    const what = 'request sent was ignored by remote peer due to cluster ID mismatch';
    log.warn('rafthttp/stream.go:653', what, {
      'remote-peer-id': this.id,
      'remote-peer-cluster-id': theirs,
      'local-member-id': localId,
      'local-member-cluster-id': clusterId,
      error: CLUSTER_MISMATCH,
    });
  }

  /** Passes incoming messages to Raft until the stream breaks. */
  *#read(stream: HttpStream): Task<void> {
    const { process, receive } = this.#context;
    this.#isReading = true;
    this.#silent = undefined;
    this.#silence.heard(process.nowUs);
    this.status.activate();
    for (const type of STREAM_TYPES) {
      const half = { 'stream-reader-type': type };
      this.#stream('info', 412, 'established TCP streaming connection', half);
    }
    const take = ({ data }: Frame): void => {
      this.#lastReceivedUs = process.nowUs;
      this.#silence.heard(process.nowUs);
      if (data !== undefined) receive(data as Message);
    };
    for (let frame = stream.poll(); frame; frame = stream.poll()) take(frame);
    stream.onFrame = take;
    yield stream.aborted;
    this.#readerSinceUs = undefined;
    if (this.#isStopped) return;
    this.#isReading = false;
    if (this.#isTimedOut && this.#writer && process.kernel.settings.etcdAwaitsTcp) {
      this.#silent = { read: stream, write: this.#writer };
      this.#writer.link.close();
      this.#writer = undefined;
      return;
    }
    const last = yield* stream.receive();
    const isGracefulClose = isStreamEnd(last) && last.end === 'reset';
    const lost = isGracefulClose ? 'EOF' : 'unexpected EOF';
    const error = this.#isTimedOut ? this.#timeoutText(stream) : lost;
    for (const type of STREAM_TYPES) this.#loseReader(type, error);
    if (this.#isTimedOut) this.#loseWriter(223, ...STREAM_TYPES);
  }

  #endSilence(action: 'read' | 'write', why: string): void {
    const { local, remote } = this.#silent![action].link.connection.ends;
    const error = `${action} tcp ${local}->${remote}: ${why}`;
    this.#silent = undefined;
    if (action === 'read') for (const type of STREAM_TYPES) this.#loseReader(type, error);
    else this.status.deactivate(`failed to write ${this.id} on ${STREAM_TYPES[0]} (${error})`);
    this.#loseWriter(223, ...STREAM_TYPES);
  }

  #timeoutText(stream: HttpStream): string {
    const { local, remote } = stream.link.connection.ends;
    return `read tcp ${local}->${remote}: i/o timeout`;
  }

  #loseReader(type: string, error: string): void {
    const fields = { 'stream-reader-type': type };
    this.#stream('warn', 421, 'lost TCP streaming connection', fields, { error });
    if (error === 'EOF') return;
    this.status.deactivate(`failed to read ${this.id} on ${type} (${error})`);
  }

  #loseWriter(line: number, ...types: readonly string[]): void {
    for (const type of types) {
      if (!this.#open.delete(type)) continue;
      const half = { 'stream-writer-type': type };
      this.#stream('warn', line, 'lost TCP streaming connection', half);
    }
    if (this.#open.size > 0) return;
    this.#writer?.link.close();
    this.#writer = undefined;
  }

  /** Closes the stream gracefully, so the peer can tell a shutdown from a crash. */
  #stopWriter(): void {
    const { log } = this.#context;
    const rest = 'TCP streaming connection with remote peer';
    for (const type of STREAM_TYPES) {
      const name = this.#lastSentUs > 0 ? type : 'unknown stream';
      const fields = { 'stream-writer-type': name, 'remote-peer-id': this.id };
      if (this.#open.delete(type)) log.warn('rafthttp/stream.go:286', `closed ${rest}`, fields);
      log.info('rafthttp/stream.go:294', `stopped ${rest}`, fields);
    }
    this.#writer?.cancel();
    this.#writer?.link.close();
    this.#writer = undefined;
  }

  #info(caller: string, message: string): void {
    this.#context.log.info(caller, message, { 'remote-peer-id': this.id });
  }

  #stream(
    level: 'info' | 'warn',
    line: number,
    what: string,
    half?: LogFields,
    more?: LogFields,
  ): void {
    const ids = { 'local-member-id': this.#context.localId, 'remote-peer-id': this.id };
    const fields = { ...half, ...ids, ...more };
    this.#context.log.line(level, `rafthttp/stream.go:${line}`, `${what} with remote peer`, fields);
  }
}
