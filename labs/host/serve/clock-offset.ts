import { EPOCH_SECONDS, SECOND } from '../../cluster/kernel/index.ts';
import type { ClockState, HttpChunk, HttpRequest } from '../protocol/protocol.ts';

type Request = Omit<HttpRequest, 'id'>;

/**
 * How many seconds the offset may drift in each direction before it's recalculated. Keeping it
 * fixed makes a timestamp read the same from one request to the next.
 *
 * The range is biased late, because the lab's dates are truncated to whole seconds, and its events
 * should sort after the client actions that caused them.
 */
const EARLY_MAX = 0.5;
const LATE_MAX = 1.5;

const STRING = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const DATE = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d`;
/** Matches maps of user data, which must not be changed even if an entry looks like a timestamp. */
const USER_MAP = String.raw`"(?:annotations|data|labels|stringData)":\s*\{(?:\s*${STRING}[:,]?)*`;
const TIME_KEY = String.raw`"(?:\w+(?:Time|Timestamp|At)|time|timeAdded)":\s*"`;
const TIME_FIELD = new RegExp(`${USER_MAP}|(${TIME_KEY})(${DATE})`, 'g');
/** Dates in a Table's cells, as in `kubectl get crd`, have no field name to recognize them by. */
const TABLE_ROW = /"cells":\s*\[[^\]]*/g;
const DATE_CELL = new RegExp(`(?<=")${DATE}(?=Z")`, 'g');
const LOG_LINE = new RegExp(`^${DATE}`, 'gm');

/**
 * Translates between the lab's date and this machine's.
 *
 * Every lab starts on the same date, but clients compute ages and write timestamps with their own
 * clock. Timestamps are therefore shifted on the way out, and shifted back on the way in.
 */
export class ClockOffset {
  /** How far this machine is ahead of the lab. */
  #seconds = 0;

  /** Follows the lab's clock, which can be paused, sped up or moved forward. */
  follow({ nowUs, skippedUs = 0 }: Pick<ClockState, 'nowUs' | 'skippedUs'>, realMs: number): void {
    const wallUs = nowUs + skippedUs;
    const exact = realMs / 1_000 - EPOCH_SECONDS - wallUs / SECOND;
    const drift = this.#seconds - exact;
    if (drift < -EARLY_MAX || drift > LATE_MAX) this.#seconds = Math.ceil(exact);
  }

  toLab(request: Request): Request {
    const seconds = -this.#seconds;
    const path = request.path.replace(/(?<=[?&]sinceTime=)[^&]+/, (value) => {
      const time = value.replace(/%3A/gi, ':');
      return time.replace(new RegExp(`^${DATE}`), (date) => shift(date, seconds));
    });
    const { body } = request;
    return { ...request, path, ...(body !== undefined && { body: shiftFields(body, seconds) }) };
  }

  /** @param path The path of the request that `piece` responds to. */
  toClient(path: string, piece: HttpChunk): HttpChunk {
    const { headers, text } = piece;
    const date = Date.parse(headers?.['date'] ?? '') + this.#seconds * 1_000;
    return {
      ...piece,
      ...(!Number.isNaN(date) && { headers: { ...headers, date: new Date(date).toUTCString() } }),
      ...(text !== undefined && { text: this.#shiftBody(path, text) }),
    };
  }

  /**
   * Shifts the timestamps in a response, but not in a container's own log text or HTTP responses.
   */
  #shiftBody(path: string, text: string): string {
    const below = /^\/api\/v1\/(?:namespaces\/[^/]+\/)?\w+\/[^/]+\/(log|proxy)\b/.exec(path)?.[1];
    if (below === undefined) return shiftFields(text, this.#seconds);
    const hasTimestamps = below === 'log' && /[?&]timestamps=true/.test(path);
    return hasTimestamps ? text.replace(LOG_LINE, (date) => shift(date, this.#seconds)) : text;
  }
}

/** Edits the text in place, so that its formatting and length stay the same. */
function shiftFields(json: string, seconds: number): string {
  return json
    .replace(TIME_FIELD, (all, key?: string, date?: string) =>
      date === undefined ? all : key + shift(date, seconds),
    )
    .replace(TABLE_ROW, (row) => row.replace(DATE_CELL, (date) => shift(date, seconds)));
}

/** Returns invalid dates unchanged, for the API server to reject. Go's zero time is kept too. */
function shift(date: string, seconds: number): string {
  const ms = Date.parse(`${date}Z`);
  if (!(ms > 0)) return date;
  const shifted = new Date(ms + seconds * 1_000).toISOString();
  return /^\d{4}-/.test(shifted) ? shifted.slice(0, date.length) : date;
}
