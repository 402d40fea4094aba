import { after, never, select, type Task, type Wait } from '../../kernel/index.ts';
import { isStreamEnd, type Frame, type HttpStream, type StreamEnd } from '../http/stream.ts';
import { isGrpcCode, RpcError } from './status.ts';
import { statusTexts } from '../http/status.ts';
import { traceNames } from './trace-names.ts';

/** grpc-go's error when a server doesn't send the HTTP/2 connection preface. */
export const NO_PREFACE = 'error reading server preface';
/**
 * grpc-go's errors when the server replies in HTTP/1.1, or expects TLS and closes the connection.
 */
export const protocolMismatchErrors = {
  'HTTP/1.1':
    `${NO_PREFACE}: http2: failed reading the frame payload: http2: frame too large, ` +
    'note that the frame header looked like an HTTP/1.1 header',
  TLS: `${NO_PREFACE}: EOF`,
} as const;

/** The client side of a streaming call. */
export class ClientStream {
  readonly #stream: HttpStream;
  readonly #method: string;
  #trailers: Readonly<Record<string, string>> | undefined;

  constructor(stream: HttpStream, method: string) {
    this.#stream = stream;
    this.#method = method;
  }

  get readable(): Wait<void> {
    return this.#stream.readable;
  }

  send(message: unknown): boolean {
    return this.#stream.send(traceNames(this.#method).call, { data: message });
  }

  /**
   * Waits for the next message. At the end of the stream it returns the status, which may be `OK`.
   */
  *receive(): Task<{ readonly message: unknown } | RpcError> {
    if (this.#trailers) return statusOf(this.#trailers);
    const frame = yield* this.#stream.receive();
    if (isStreamEnd(frame)) return streamError(frame, this.#stream);
    const foreign = refusalOf(frame);
    if (foreign) return foreign;
    if (frame.isEnd) this.#trailers = frame.trailers ?? {};
    if (frame.data === undefined && this.#trailers) return statusOf(this.#trailers);
    return { message: frame.data };
  }

  cancel(): void {
    this.#stream.cancel();
  }
}

/** Waits for a unary call's reply. Returns an RpcError if the call fails or times out. */
export function* finishUnary(stream: HttpStream, deadlineUs: number | undefined): Task<unknown> {
  const { nowUs } = stream.link.connection.process;
  const timeout = deadlineUs === undefined ? never : after(deadlineUs - nowUs);
  const first = yield* select({ reply: stream.readable, timeout });
  if (first.which === 'timeout') {
    stream.cancel();
    return new RpcError('DeadlineExceeded', 'context deadline exceeded');
  }
  const frame = yield* stream.receive();
  if (isStreamEnd(frame)) return streamError(frame, stream);
  const status = refusalOf(frame) ?? statusOf(frame.trailers ?? {});
  return status.code === 'OK' ? frame.data : status;
}

function statusOf(trailers: Readonly<Record<string, string>>): RpcError {
  const code = trailers['grpc-status'] ?? 'OK';
  return new RpcError(isGrpcCode(code) ? code : 'Unknown', trailers['grpc-message'] ?? '');
}

/**
 * Returns grpc-go's error for a non-gRPC response, such as a web server's.
 *
 * Source: grpc-go internal/transport/http_util.go `HTTPStatusConvTab`
 */
function refusalOf({ response }: Frame): RpcError | undefined {
  if (response === undefined || response.status === 200) return undefined;
  const { status, headers } = response;
  const type = headers['content-type'] ?? headers['Content-Type'] ?? '';
  const code = status === 404 ? 'Unimplemented' : status >= 500 ? 'Unavailable' : 'Unknown';
  const got = `${status} (${statusTexts[status]})`;
  const why = `transport: received unexpected content-type "${type}"`;
  return new RpcError(code, `unexpected HTTP status code received from server: ${got}; ${why}`);
}

/** Returns grpc-go's error for a call whose stream or connection closed prematurely. */
function streamError({ end }: StreamEnd, { link }: HttpStream): RpcError {
  switch (end) {
    case 'reset':
      return new RpcError('Canceled', 'stream terminated by RST_STREAM with error code: CANCEL');
    case 'EOF':
      return new RpcError('Unavailable', 'error reading from server: EOF');
    case 'keepalive':
      return new RpcError('Unavailable', 'keepalive ping failed to receive ACK within timeout');
    case 'closed':
      return new RpcError('Canceled', 'grpc: the client connection is closing');
    case 'HTTP/1.1':
    case 'TLS':
      return new RpcError(
        'Unavailable',
        `connection error: desc = "${protocolMismatchErrors[end]}"`,
      );
    default: {
      const { local, remote } = link.connection.ends;
      const why = end === 'ETIMEDOUT' ? 'timed out' : 'reset by peer';
      const failed = `read tcp ${local}->${remote}: read: connection ${why}`;
      return new RpcError('Unavailable', `error reading from server: ${failed}`);
    }
  }
}
