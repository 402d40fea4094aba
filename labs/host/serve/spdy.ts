import { constants, inflateSync } from 'node:zlib';
import { headerDictionary } from './spdy-table.ts';

/** Control frame types. Source: SPDY draft 3.1, 2.6 */
const SYN_STREAM = 1;
const SYN_REPLY = 2;
const RST_STREAM = 3;
const PING = 6;

const VERSION = 0x8003;
const HEAD = 8;
const FLAG_FIN = 1;
/** The largest data frame payload that we send, in bytes. */
const DATA_MAX = 65_536;

/** One stream of a SPDY connection, opened by the client. */
export class SpdyStream {
  readonly id: number;
  readonly headers: Readonly<Record<string, string>>;
  onData: (bytes: Buffer) => void = () => undefined;
  onEnd: () => void = () => undefined;
  readonly #write: (bytes: Buffer) => void;
  #isClosed = false;

  constructor(
    id: number,
    headers: Readonly<Record<string, string>>,
    write: (bytes: Buffer) => void,
  ) {
    this.id = id;
    this.headers = headers;
    this.#write = write;
  }

  send(data: string | Buffer, isEnd = false): void {
    const bytes = Buffer.from(data);
    if (this.#isClosed || (bytes.length === 0 && !isEnd)) return;
    for (let at = 0; at === 0 || at < bytes.length; at += DATA_MAX) {
      const piece = bytes.subarray(at, at + DATA_MAX);
      const isLast = isEnd && at + DATA_MAX >= bytes.length;
      const head = Buffer.alloc(HEAD);
      head.writeUInt32BE(this.id, 0);
      head.writeUInt32BE(piece.length, 4);
      head.writeUInt8(isLast ? FLAG_FIN : 0, 4);
      this.#write(Buffer.concat([head, piece]));
    }
    this.#isClosed = isEnd;
  }
}

/**
 * The server side of SPDY 3.1, which Kubernetes clients use to multiplex streams on one connection.
 *
 * Not implemented: priorities, settings and flow control windows. Kubernetes' own implementation
 * has no windows either.
 */
export class SpdySession {
  onStream: (stream: SpdyStream) => void = () => undefined;
  readonly #write: (bytes: Buffer) => void;
  readonly #streams = new Map<number, SpdyStream>();
  #unread: Buffer = Buffer.alloc(0);
  /** All header blocks so far. They form one zlib stream, so each depends on the earlier ones. */
  #blocks: Buffer = Buffer.alloc(0);
  #inflated = 0;
  #hasReplied = false;

  constructor(write: (bytes: Buffer) => void) {
    this.#write = write;
  }

  push(bytes: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, bytes]);
    while (this.#unread.length >= HEAD) {
      const end = HEAD + this.#unread.readUIntBE(5, 3);
      if (this.#unread.length < end) return;
      const frame = this.#unread.subarray(0, end);
      this.#unread = this.#unread.subarray(end);
      this.#take(frame);
    }
  }

  #take(frame: Buffer): void {
    const isEnd = (frame[4]! & FLAG_FIN) !== 0;
    if (frame[0]! < 0x80) {
      const stream = this.#streams.get(frame.readUInt32BE(0));
      stream?.onData(frame.subarray(HEAD));
      if (isEnd) stream?.onEnd();
      return;
    }
    const kind = frame.readUInt16BE(2);
    if (kind === SYN_STREAM) this.#open(frame);
    else if (kind === PING) this.#write(frame);
    else if (kind === RST_STREAM) {
      const id = frame.readUInt32BE(HEAD);
      this.#streams.get(id)?.onEnd();
      this.#streams.delete(id);
    }
  }

  #open(frame: Buffer): void {
    const id = frame.readUInt32BE(HEAD);
    const headers = this.#readHeaders(frame.subarray(HEAD + 10));
    const stream = new SpdyStream(id, headers, this.#write);
    this.#streams.set(id, stream);
    this.#reply(id);
    this.onStream(stream);
    if ((frame[4]! & FLAG_FIN) !== 0) stream.onEnd();
  }

  /**
   * Accepts a stream. The empty header list is four zero bytes in an uncompressed deflate block.
   */
  #reply(id: number): void {
    const begin = this.#hasReplied ? [] : [0x78, 0x01];
    this.#hasReplied = true;
    // The trailing empty block makes Go's decompressor flush its output.
    const block = Buffer.from([...begin, 0, 4, 0, 251, 255, 0, 0, 0, 0, 0, 0, 0, 255, 255]);
    const head = Buffer.alloc(HEAD + 4);
    head.writeUInt16BE(VERSION, 0);
    head.writeUInt16BE(SYN_REPLY, 2);
    head.writeUInt32BE(4 + block.length, 4);
    head.writeUInt32BE(id, HEAD);
    this.#write(Buffer.concat([head, block]));
  }

  #readHeaders(block: Buffer): Record<string, string> {
    this.#blocks = Buffer.concat([this.#blocks, block]);
    const all = inflateSync(this.#blocks, {
      dictionary: headerDictionary,
      finishFlush: constants.Z_SYNC_FLUSH,
    });
    const text = all.subarray(this.#inflated);
    this.#inflated = all.length;
    let at = 4;
    const next = (): string => {
      const start = at + 4;
      at = start + text.readUInt32BE(at);
      return text.toString('latin1', start, at);
    };
    const pairs = Array.from({ length: text.readUInt32BE(0) }, () => [next(), next()]);
    return Object.fromEntries(pairs);
  }
}
