import type { Task } from '../../kernel/index.ts';
import { MEMBER_REMOVED, postToPeer } from './peer-post.ts';
import type { PeerStatus } from './peer-status.ts';
import type { PeerContext } from './peer.ts';
import type { Id, Message } from '../raft/index.ts';

/**
 * The most requests in flight to one peer.
 *
 * @see rafthttp/pipeline.go `connPerPipeline`
 */
const POSTS_MAX = 4;
/** @see rafthttp/pipeline.go `pipelineBufSize` */
const QUEUED_MAX = 64;

/**
 * Sends each message in its own HTTP request, for when no stream is open. This is the only way to
 * reach a *remote*: a member that isn't in the local member list yet, such as the peers of a member
 * that has just joined.
 *
 * @see etcd rafthttp/pipeline.go, remote.go
 */
export class Pipeline {
  readonly #context: PeerContext;
  readonly #id: Id;
  readonly #status: PeerStatus;
  readonly #queue: Message[] = [];
  url: string;
  #posts = 0;

  constructor(context: PeerContext, id: Id, url: string, status: PeerStatus) {
    this.#context = context;
    this.#id = id;
    this.#status = status;
    this.url = url;
  }

  logStart(): void {
    this.#log(72, 'started');
  }

  logStop(): void {
    this.#log(85, 'stopped');
  }

  /** While every request is in use, a message is dropped unless it `canWait`. */
  send(message: Message, canWait = false): void {
    if (this.#posts < POSTS_MAX) this.#context.process.go(this.#post(message));
    else if (canWait && this.#queue.length < QUEUED_MAX) this.#queue.push(message);
    else this.#context.reportUnreachable(this.#id);
  }

  *#post(message: Message): Task<void> {
    this.#posts++;
    const startedUs = this.#context.process.nowUs;
    const error = yield* postToPeer(this.#context, this.url, '/raft', message);
    if (error === undefined) this.#status.activate();
    else {
      // Ignore a failure if the peer has reconnected since this request started. Otherwise it would
      // stay marked inactive despite its open streams, and every `member add` would be refused.
      const isStale = (this.#status.activeSinceUs ?? 0) > startedUs;
      if (!isStale) this.#status.deactivate(`failed to write ${this.#id} on pipeline (${error})`);
      this.#context.reportUnreachable(this.#id);
      if (error === MEMBER_REMOVED) this.#context.fail(error);
    }
    this.#posts--;
    const next = this.#queue.shift();
    if (next) this.#context.process.go(this.#post(next));
  }

  #log(line: number, what: string): void {
    const { log, localId } = this.#context;
    const fields = { 'local-member-id': localId, 'remote-peer-id': this.#id };
    log.info(`rafthttp/pipeline.go:${line}`, `${what} HTTP pipelining with remote peer`, fields);
  }
}
