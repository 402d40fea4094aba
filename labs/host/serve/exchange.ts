import type { HttpChunk, HttpRequest, LabRequest } from '../protocol/protocol.ts';

/** A request in flight in the lab. */
export interface PendingLabCall {
  /** Sends data on an upgraded connection, in the format that the lab's own programs use. */
  sendData(data: unknown, isEnd?: boolean): void;
  cancel(): void;
}

/** Sends requests to the lab, and routes each piece of a response back to its caller. */
export class Exchange {
  readonly #ask: (request: LabRequest) => void;
  readonly #waiting = new Map<number, (piece: HttpChunk) => void>();
  #nextId = 1;

  constructor(ask: (request: LabRequest) => void) {
    this.#ask = ask;
  }

  open(request: Omit<HttpRequest, 'id'>, take: (piece: HttpChunk) => void): PendingLabCall {
    const id = this.#nextId++;
    this.#waiting.set(id, take);
    this.#ask({ type: 'http', id, ...request });
    return {
      sendData: (data, isEnd = false) => {
        if (this.#waiting.has(id)) this.#ask({ type: 'http-word', id, data, isEnd });
      },
      cancel: () => {
        if (this.#waiting.delete(id)) this.#ask({ type: 'http-cancel', id });
      },
    };
  }

  take(piece: HttpChunk): void {
    const take = this.#waiting.get(piece.id);
    if (piece.end !== undefined) this.#waiting.delete(piece.id);
    take?.(piece);
  }
}
