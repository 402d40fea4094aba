import {
  encodeJson,
  withGoFieldOrder,
  shareParsed,
  type KubeObject,
  type WatchEvent,
} from '../../api/index.ts';

/** The number of lines cached: enough for the changes still being delivered to watchers. */
const KEPT_MAX = 128;
/** Lines with more characters than this aren't cached. */
const LINE_MAX = 32_768;

/**
 * Caches recently encoded watch events, so that a change is serialized once for all watchers.
 * Entries can't go stale, because objects in the watch cache are never mutated.
 */
export class EventLines {
  readonly #lines = new Map<KubeObject, { readonly type: WatchEvent['type']; line: string }>();

  /** Returns the event as one newline-terminated line of JSON. */
  of(type: WatchEvent['type'], object: KubeObject): string {
    const known = this.#lines.get(object);
    if (known?.type === type) return known.line;
    const event = { type, object: withGoFieldOrder(object) };
    const json = encodeJson(event);
    shareParsed(json, event);
    const line = `${json}\n`;
    if (line.length > LINE_MAX) return line;
    this.#lines.set(object, { type, line });
    if (this.#lines.size > KEPT_MAX) this.#lines.delete(this.#lines.keys().next().value!);
    return line;
  }
}

export function formatEvent(type: WatchEvent['type'], object: object): string {
  return `${encodeJson({ type, object })}\n`;
}
