/**
 * Message framing for a WebContainer process, whose stdin and stdout are a single terminal.
 *
 * That stream includes stderr and the runtime's own output. It may also echo input, turn LF into CR
 * LF and split text anywhere. So each message is sent as a frame, `\x1e` + JSON + `\n`, and
 * anything between frames is treated as diagnostics.
 *
 *     {"page": …}    sent by the page
 *     {"lab": …}     sent by the lab
 *
 * A frame names its sender so that an echo isn't mistaken for a reply. Frames are pure ASCII,
 * because the page decodes each chunk separately, which would corrupt a character split across two
 * chunks.
 *
 * Sources: RFC 7464 (JSON text sequences) for the separator, and the WebContainers documentation of
 * `WebContainerProcess` for the stream's behaviour.
 */

export type Side = 'page' | 'lab';

/** An unterminated frame longer than this many characters is treated as diagnostics. */
const FRAME_MAX = 64 * 1024 * 1024;

const SEPARATOR = '\x1e';

export function encodeFrame(sender: Side, message: unknown): string {
  const json = JSON.stringify({ [sender]: message });
  return `${SEPARATOR}${json.replace(/[\x7f-\uffff]/g, escapeUnit)}\n`;
}

function escapeUnit(unit: string): string {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

export interface DecodedFrames {
  readonly messages: readonly unknown[];
  /** Text outside any frame, unchanged. */
  readonly diagnostics: string;
}

/**
 * Extracts one sender's messages from a stream, ignoring echoes. The result doesn't depend on how
 * the stream is split into chunks.
 */
export class FrameDecoder {
  readonly #sender: Side;
  /** The incomplete frame received so far, including its separator. */
  #partialFrame = '';
  /** True right after a frame, when any further CR or LF is still part of its line ending. */
  #isAfterFrame = false;

  /** @param sender The side whose frames to decode, which is the other end of the stream. */
  constructor(sender: Side) {
    this.#sender = sender;
  }

  push(chunk: string): DecodedFrames {
    const messages: unknown[] = [];
    let diagnostics = '';
    for (const part of chunk.split(/(?=\x1e)/)) {
      if (part.startsWith(SEPARATOR)) {
        diagnostics += this.#partialFrame;
        this.#partialFrame = '';
        this.#isAfterFrame = false;
      } else if (this.#partialFrame === '') {
        diagnostics += this.#outside(part);
        continue;
      }
      const end = part.search(/[\r\n]/);
      this.#partialFrame += end === -1 ? part : part.slice(0, end);
      if (end === -1) {
        if (this.#partialFrame.length > FRAME_MAX) diagnostics += this.#takePartialFrame();
        continue;
      }
      const frame = this.#takePartialFrame();
      this.#isAfterFrame = true;
      const opened = parseFrame(frame);
      if (opened === undefined) diagnostics += frame;
      else if (this.#sender in opened) messages.push(opened[this.#sender]);
      diagnostics += this.#outside(part.slice(end));
    }
    return { messages, diagnostics };
  }

  #takePartialFrame(): string {
    const partial = this.#partialFrame;
    this.#partialFrame = '';
    return partial;
  }

  #outside(text: string): string {
    const rest = this.#isAfterFrame ? text.replace(/^[\r\n]+/, '') : text;
    if (rest !== '') this.#isAfterFrame = false;
    return rest;
  }
}

/** Returns undefined if the text isn't a valid frame from either side. */
function parseFrame(frame: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(frame.slice(SEPARATOR.length));
    const isFrame =
      typeof value === 'object' && value !== null && ('page' in value || 'lab' in value);
    return isFrame ? (value as Readonly<Record<string, unknown>>) : undefined;
  } catch {
    return undefined;
  }
}
