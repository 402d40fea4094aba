import process from 'node:process';
import type { FileResult } from '../protocol/files.ts';
import type { LabReply, LabRequest } from '../protocol/protocol.ts';
import { FileMirror } from './file-mirror.ts';

/** How often to look for edits made in the WebContainer's shell or by commands in the lab. */
const SYNC_MS = 500;

/** Decides when the file mirror runs. It sits between the page and the lab. */
export class FileSync {
  readonly #send: (request: LabRequest) => void;
  readonly #mirror: FileMirror;
  readonly #pending = new Map<number, (result: FileResult) => void>();
  /** Our request IDs are negative, so they can't clash with the page's, which count up from 0. */
  #nextId = -1;
  #isReady = false;
  #queue: Promise<void> = Promise.resolve();
  #lastError = '';

  constructor(folder: string, send: (request: LabRequest) => void) {
    this.#send = send;
    this.#mirror = new FileMirror(
      folder,
      (request) =>
        new Promise((resolve) => {
          const id = this.#nextId--;
          this.#pending.set(id, resolve);
          send({ ...request, id });
        }),
    );
  }

  /** Passes on a request from the page, in order. */
  forward(request: LabRequest): void {
    // Sync first, so that the record has the latest edit if the lab is moving to another host.
    if (request.type === 'ask-record') void this.#sync();
    this.#queue = this.#queue.then(() => this.#send(request));
    if (request.type === 'save-file' || request.type === 'replay') void this.#sync();
  }

  /** Handles a reply from the lab. Returns true if the reply must not be forwarded to the page. */
  take(reply: LabReply): boolean {
    if (reply.type === 'boot' && reply.state === 'ready' && !this.#isReady) {
      this.#isReady = true;
      void this.#repeat();
    }
    if (reply.type !== 'file' || reply.id >= 0) return false;
    this.#pending.get(reply.id)?.(reply.result);
    return this.#pending.delete(reply.id);
  }

  async #repeat(): Promise<void> {
    await this.#sync();
    setTimeout(() => void this.#repeat(), SYNC_MS).unref();
  }

  #sync(): Promise<void> {
    if (!this.#isReady) return this.#queue;
    // The shell can remove a file at any moment, and that mustn't end the lab.
    this.#queue = this.#queue.then(() => this.#mirror.sync()).catch((error) => this.#warn(error));
    return this.#queue;
  }

  #warn(error: unknown): void {
    if (String(error) !== this.#lastError) process.stderr.write(`File sync failed: ${error}\n`);
    this.#lastError = String(error);
  }
}
