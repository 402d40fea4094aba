import { ChannelStream } from '../../net/http/channels.ts';
import { Channel, wait, type Task } from '../../kernel/index.ts';
import type { Container } from '../runtime/index.ts';
import { findRunning } from './exec.ts';
import type { NodeRequest } from './index.ts';

/** The most output chunks buffered for a slow client. */
const PIECES_MAX = 10_000;

interface OutputChunk {
  readonly channel: 'stdout' | 'stderr';
  readonly text: string;
}

/**
 * Serves `/attach/{namespace}/{pod}/{container}`, which connects a client to the streams of the
 * container's main process.
 *
 * Source: pkg/kubelet/server/server.go `getAttach`; containerd's container_attach.go
 */
export function* serveAttach(request: NodeRequest): Task<void> {
  const { context, query, stream } = request;
  const found = findRunning(request);
  if (!found) return;
  const { container, spec } = found;
  const { io, process: first } = container;
  if (!io || !first) return;
  stream.send('http/101', { response: { status: 101, headers: {} } });
  const channels = new ChannelStream(stream);
  const chunks = new Channel<OutputChunk>(PIECES_MAX);
  const unfollow = io.follow((text, channel) => chunks.offer({ channel, text }));
  const { process } = context;
  const hasInput = query.get('input')?.[0] === '1';
  const input = process.go(takeInput(channels, container, hasInput));
  const output = process.go(sendOutput(channels, chunks));
  try {
    yield* wait(first.exited);
    chunks.close();
    yield* wait(output.done);
    const text = JSON.stringify({ metadata: {}, status: 'Success' });
    channels.send({ channel: 'error', text, isEnd: true });
    channels.close();
  } finally {
    unfollow();
    input.cancel();
    output.cancel();
    const own = spec.containers.find(({ name }) => name === container.name);
    if (hasInput && own?.stdinOnce) endInput(container);
  }
}

function* sendOutput(channels: ChannelStream, chunks: Channel<OutputChunk>): Task<void> {
  for (let next = yield* chunks.take(); next; next = yield* chunks.take()) {
    if (!(yield* channels.write(next.channel, next.text))) return;
  }
}

function* takeInput(channels: ChannelStream, { io }: Container, hasInput: boolean): Task<void> {
  const terminal = io?.terminal;
  for (let next = yield* channels.receive(); next; next = yield* channels.receive()) {
    const { channel, isEnd, text } = next;
    if (channel === 'resize' && terminal) {
      const { Height: rows = 24, Width: columns = 80 } = JSON.parse(text) as Record<string, number>;
      terminal.resize({ columns, rows });
    }
    if (channel !== 'stdin' || !hasInput) continue;
    if (terminal) terminal.input(text);
    else if (io?.input) yield* io.input.write(text);
    channels.consumed(text);
    if (isEnd) io?.input?.release();
  }
}

/** With `stdinOnce`, stdin is closed for good when the attached client disconnects. */
function endInput({ io }: Container): void {
  io?.terminal?.hangUp();
  io?.input?.release();
}
