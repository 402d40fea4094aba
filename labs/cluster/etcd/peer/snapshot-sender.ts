import { SECOND, sleep, type Task } from '../../kernel/index.ts';
import { formatBytes } from '../../encoding/bytes.ts';
import { MEMBER_REMOVED, postToPeer } from './peer-post.ts';
import type { PeerContext } from './peer.ts';
import type { MessageOf } from '../raft/index.ts';

/** @see etcdserver/raft.go `maxInFlightMsgSnap` */
const INFLIGHT_MAX = 16;
/**
 * Log compaction is held off for this long after sending a snapshot, because the recipient needs
 * the entries that follow it. See etcdserver/server.go `releaseDelayAfterSnapshot`.
 */
const RELEASE_DELAY_US = 30 * SECOND;

/**
 * Sends snapshots to members that need entries which have been compacted away. Each snapshot uses
 * its own request, and the outcome is always reported to Raft. Transfer time doesn't depend on
 * size.
 *
 * @see etcd server/etcdserver/api/rafthttp/snapshot_sender.go
 */
export class SnapshotSender {
  readonly #context: PeerContext;
  #inflight = 0;

  constructor(context: PeerContext) {
    this.#context = context;
  }

  get isBusy(): boolean {
    return this.#inflight > 0;
  }

  send(message: MessageOf<'MsgSnap'>, url: string): void {
    if (this.#inflight >= INFLIGHT_MAX) this.#context.reportSnapshot(message.to, false);
    else this.#context.process.go(this.#post(message, url));
  }

  *#post(message: MessageOf<'MsgSnap'>, url: string): Task<void> {
    const { log, fail, reportUnreachable, reportSnapshot } = this.#context;
    const { to, snapshot } = message;
    const bytes = snapshot.data!.length;
    const fields = {
      'snapshot-index': snapshot.index,
      'remote-peer-id': to,
      bytes,
      size: formatBytes(bytes),
    };
    log.info('rafthttp/snapshot_sender.go:84', 'sending database snapshot', fields);
    this.#inflight++;
    const error = yield* postToPeer(this.#context, url, '/raft/snapshot', message);
    if (error === undefined) {
      const sent = { bytes, size: fields.size };
      log.info('etcdserver/snapshot_merge.go:66', 'sent database snapshot to writer', sent);
      reportSnapshot(to, true);
      log.info('rafthttp/snapshot_sender.go:133', 'sent database snapshot', fields);
    } else {
      const message = 'failed to send database snapshot';
      log.warn('rafthttp/snapshot_sender.go:102', message, { ...fields, error });
      if (error === MEMBER_REMOVED) fail(error);
      reportUnreachable(to);
      reportSnapshot(to, false);
    }
    yield* sleep(RELEASE_DELAY_US);
    this.#inflight--;
  }
}
