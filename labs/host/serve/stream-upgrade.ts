import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import type { ChannelMessage, ChannelName } from '../../cluster/net/http/channels.ts';
import type { HttpChunk, HttpRequest } from '../protocol/protocol.ts';
import { ByteDecoder, ByteEncoder } from './binary-text.ts';
import type { PendingLabCall, Exchange } from './exchange.ts';
import { PortForwarder, type ByteStream } from './port-forwarder.ts';
import { SpdySession, type SpdyStream } from './spdy.ts';

/** The subprotocols for `exec` and `attach`, newest first. */
const CHANNELS = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];
/**
 * The subprotocol for `port-forward`. It uses SPDY, either directly or tunnelled in a WebSocket.
 */
const FORWARDING = 'portforward.k8s.io';
const TUNNEL = `SPDY/3.1+${FORWARDING}`;
/** The subprotocol that the JavaScript and Python clients use for port forwarding. */
const PORT_CHANNELS = 'v4.channel.k8s.io';

/** Source: apimachinery util/remotecommand/constants.go */
const channels: readonly ChannelName[] = ['stdin', 'stdout', 'stderr', 'error', 'resize'];
/** Sent in place of a channel number, to close the channel named by the next byte. */
const CLOSED = 255;

/** Flow control: output is acknowledged to the lab after this many characters. */
const CREDIT = 262_144;

const websockets = new WebSocketServer({ noServer: true, perMessageDeflate: false });
/** The subprotocol negotiated for each request. We set it ourselves, since `ws` rejects a slash. */
const agreed = new WeakMap<IncomingMessage, string>();
websockets.on('headers', (headers, request) => {
  headers.push(`Sec-WebSocket-Protocol: ${agreed.get(request)}`);
});

/** Sends each channel's output to the client. */
interface Listener {
  sendToClient(channel: ChannelName, bytes: Buffer): void;
  close(): void;
}

/**
 * Handles a connection upgrade for `exec`, `attach` or `port-forward`. Current versions of kubectl
 * use WebSockets, and older ones use SPDY.
 */
export function handleStreamUpgrade(
  exchange: Exchange,
  asked: Omit<HttpRequest, 'id'>,
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
): void {
  let take = (piece: HttpChunk): void => {
    if (piece.status !== 101) refuse(socket, piece);
    else take = begin(call, request, socket, head);
  };
  const call = exchange.open(asked, (piece) => take(piece));
  socket.on('error', () => socket.destroy());
  socket.on('close', () => call.cancel());
}

function refuse(socket: Duplex, { headers = {}, status = 502, text = '' }: HttpChunk): void {
  const lines = Object.entries({ ...headers, connection: 'close' })
    .filter(([name]) => name !== 'content-length')
    .map(([name, value]) => `${name}: ${value}\r\n`);
  socket.end(`HTTP/1.1 ${status} Refused\r\n${lines.join('')}\r\n${text}`);
}

/** Completes the upgrade, and returns the handler for further data from the lab. */
function begin(
  call: PendingLabCall,
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
): (piece: HttpChunk) => void {
  const isForwarding = /\/portforward(\?|$)/.test(request.url ?? '');
  if (/^spdy/i.test(request.headers.upgrade ?? '')) {
    const versions = String(request.headers['x-stream-protocol-version'] ?? '');
    const version = isForwarding ? FORWARDING : CHANNELS.find((name) => versions.includes(name));
    socket.write(
      'HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n' +
        `X-Stream-Protocol-Version: ${version}\r\n\r\n`,
    );
    const session = new SpdySession((bytes) => void socket.write(bytes));
    socket.on('data', (bytes: Buffer) => session.push(bytes));
    const end = (): void => void socket.end();
    const take = isForwarding ? forward(call, session, end) : overSpdy(call, session, end);
    session.push(head);
    return take;
  }
  const { 'sec-websocket-protocol': offered = '', ...others } = request.headers;
  const names = offered.split(/,\s*/);
  const known = isForwarding ? [TUNNEL, PORT_CHANNELS] : CHANNELS;
  const protocol = known.find((name) => names.includes(name)) ?? names[0]!;
  agreed.set(request, protocol);
  request.headers = others;
  let take: (piece: HttpChunk) => void = () => undefined;
  const early: HttpChunk[] = [];
  websockets.handleUpgrade(request, socket, head, (websocket) => {
    if (!isForwarding) take = overWebSocket(call, websocket);
    else if (protocol === TUNNEL) take = tunnel(call, websocket);
    else take = forwardChannels(call, websocket, portsOf(request));
    for (const piece of early) take(piece);
  });
  return (piece) => take(piece);
}

function tunnel(call: PendingLabCall, websocket: WebSocket): (piece: HttpChunk) => void {
  const session = new SpdySession((bytes) => websocket.send(bytes));
  websocket.on('message', (bytes) => session.push(bytes));
  return forward(call, session, () => websocket.close(1000));
}

function forward(
  call: PendingLabCall,
  session: SpdySession,
  end: () => void,
): (piece: HttpChunk) => void {
  const forwarder = new PortForwarder(call);
  const errors = new Map<string, SpdyStream>();
  session.onStream = (stream) => {
    const { port = '', requestid = '', streamtype } = stream.headers;
    if (streamtype === 'error') errors.set(requestid, stream);
    else forwarder.open(stream, Number(port), errors.get(requestid));
  };
  return passTo(forwarder, end);
}

function portsOf({ url = '' }: IncomingMessage): number[] {
  const lists = new URLSearchParams(url.split('?')[1]).getAll('ports');
  const ports = lists.flatMap((list) => list.split(',')).map(Number);
  return ports.filter((port) => Number.isInteger(port) && port > 0 && port <= 0xffff);
}

/**
 * Each port has one connection, with a data channel and an error channel. The first message on
 * both is the port's number. The WebSocket closes when all connections have ended.
 *
 * Source: k8s.io/kubelet pkg/cri/streaming/portforward/websocket.go
 */
function forwardChannels(
  call: PendingLabCall,
  websocket: WebSocket,
  ports: readonly number[],
): (piece: HttpChunk) => void {
  const forwarder = new PortForwarder(call);
  const open = new Map<number, ByteStream>();
  const closeIfDone = (): void => {
    if (open.size === 0) websocket.close(1000);
  };
  const openChannel = (channel: number, port: number): ByteStream => {
    websocket.send(Buffer.from([channel, port & 0xff, port >> 8]));
    return {
      onData: () => undefined,
      onEnd: () => undefined,
      send: (data, isEnd) => {
        if (data.length > 0) websocket.send(Buffer.concat([Buffer.of(channel), Buffer.from(data)]));
        if (isEnd && open.delete(channel)) closeIfDone();
      },
    };
  };
  for (const [at, port] of ports.entries()) {
    const data = openChannel(2 * at, port);
    open.set(2 * at, data);
    forwarder.open(data, port, openChannel(2 * at + 1, port));
  }
  websocket.on('message', (bytes) => open.get(bytes[0]!)?.onData(bytes.subarray(1)));
  closeIfDone();
  return passTo(forwarder, () => websocket.close(1000));
}

function passTo(forwarder: PortForwarder, end: () => void): (piece: HttpChunk) => void {
  return ({ data, end: how }) => {
    if (data !== undefined) forwarder.take(data);
    if (how !== undefined) end();
  };
}

function overWebSocket(call: PendingLabCall, websocket: WebSocket): (piece: HttpChunk) => void {
  const input = new Input(call);
  websocket.on('message', (bytes) => {
    const [first = 0, second = 0] = bytes;
    if (first === CLOSED) input.end(channels[second]);
    else input.take(channels[first], bytes.subarray(1));
  });
  return forwardOutput(call, {
    sendToClient: (channel, bytes) => {
      const number = Buffer.from([channels.indexOf(channel)]);
      websocket.send(Buffer.concat([number, bytes]));
    },
    close: () => websocket.close(1000),
  });
}

/** Each channel is a separate SPDY stream, opened by the client. */
function overSpdy(
  call: PendingLabCall,
  session: SpdySession,
  end: () => void,
): (piece: HttpChunk) => void {
  const input = new Input(call);
  const open = new Map<ChannelName, SpdyStream>();
  const early = new Map<ChannelName, Buffer[]>();
  let isOver = false;
  const finish = (): void => {
    for (const stream of open.values()) stream.send('', true);
    setTimeout(end, 100);
  };
  session.onStream = (stream) => {
    const channel = stream.headers['streamtype'] as ChannelName;
    open.set(channel, stream);
    stream.onData = (bytes) => input.take(channel, bytes);
    stream.onEnd = () => input.end(channel);
    stream.send(Buffer.concat(early.get(channel) ?? []));
    early.delete(channel);
    if (isOver) finish();
  };
  return forwardOutput(call, {
    sendToClient: (channel, bytes) => {
      const stream = open.get(channel);
      if (stream) stream.send(bytes);
      else early.set(channel, [...(early.get(channel) ?? []), bytes]);
    },
    close: () => {
      isOver = true;
      if (open.has('error')) finish();
    },
  });
}

/** Forwards the lab's output to the client, and acknowledges it for flow control. */
function forwardOutput(
  call: PendingLabCall,
  { close, sendToClient }: Listener,
): (piece: HttpChunk) => void {
  const stdout = new ByteEncoder();
  let unread = 0;
  return ({ data, end }) => {
    if (data !== undefined && 'channel' in (data as object)) {
      const { channel, text } = data as ChannelMessage;
      sendToClient(channel, channel === 'stdout' ? stdout.write(text) : Buffer.from(text));
      unread += text.length;
      if (unread >= CREDIT) {
        call.sendData({ credit: unread });
        unread = 0;
      }
    }
    if (end !== undefined) close();
  };
}

/** Decodes the client's input to text. A character may be split across two messages. */
class Input {
  readonly #call: PendingLabCall;
  readonly #decoder = new ByteDecoder();

  constructor(call: PendingLabCall) {
    this.#call = call;
  }

  take(channel: ChannelName | undefined, bytes: Buffer): void {
    if (channel === undefined || bytes.length === 0) return;
    const text = channel === 'stdin' ? this.#decoder.write(bytes) : bytes.toString();
    this.#call.sendData({ channel, text } satisfies ChannelMessage);
  }

  end(channel: ChannelName | undefined): void {
    if (channel !== 'stdin') return;
    const text = this.#decoder.end();
    if (text !== '') this.#call.sendData({ channel, text });
    this.#call.sendData({ channel, text: '', isEnd: true });
  }
}
