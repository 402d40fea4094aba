import type { KubeObject, Status, WatchEvent } from '../../api/index.ts';
import { after, countPass, never, select, type Task, type Wait } from '../../kernel/index.ts';
import { isStreamEnd, JsonFrame, type HttpStream } from '../../net/http/http.ts';

/** Decodes a watch response, which has one JSON event per line. */
export class RestWatch<T extends KubeObject = KubeObject> {
  readonly #stream: HttpStream;
  readonly #lines: (string | JsonFrame)[] = [];
  #rest = '';
  #isOver = false;

  constructor(stream: HttpStream) {
    this.#stream = stream;
  }

  /** Wakes when the underlying stream has data or has ended. */
  get readable(): Wait<void> {
    return this.#stream.readable;
  }

  /**
   * Returns the next event, 'timeout' after `limitUs`, or undefined once the watch has ended.
   *
   * @param mayShare Set if the caller won't modify the event, which saves parsing it.
   */
  *next(limitUs?: number, mayShare = false): Task<WatchEvent<T | Status> | 'timeout' | undefined> {
    countPass();
    for (;;) {
      const line = this.#lines.shift();
      if (line !== undefined) return decodeLine(line, mayShare) as WatchEvent<T | Status>;
      if (this.#isOver) return undefined;
      const limit = limitUs === undefined ? never : after(limitUs);
      const first = yield* select({ readable: this.#stream.readable, limit });
      if (first.which === 'limit') return 'timeout';
      this.#take(yield* this.#stream.receive());
    }
  }

  stop(): void {
    this.#isOver = true;
    this.#stream.cancel();
  }

  #take(frame: Parameters<typeof isStreamEnd>[0]): void {
    if (isStreamEnd(frame)) {
      this.#isOver = true;
      return;
    }
    if (frame.isEnd) this.#isOver = true;
    if (frame instanceof JsonFrame) {
      this.#lines.push(frame);
      return;
    }
    if (typeof frame.data !== 'string') return;
    const lines = (this.#rest + frame.data).split('\n');
    this.#rest = lines.pop() ?? '';
    this.#lines.push(...lines);
  }
}

function decodeLine(line: string | JsonFrame, mayShare: boolean): unknown {
  if (typeof line === 'string') return JSON.parse(line);
  return mayShare ? line.value : JSON.parse(line.data);
}
