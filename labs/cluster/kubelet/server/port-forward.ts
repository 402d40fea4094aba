import { forward, type PortForwardFrame } from '../../net/http/forwarding.ts';
import { isStreamEnd, type HttpStream } from '../../net/http/http.ts';
import { describeDialError } from '../../net/tls/tls.ts';
import { Channel, wait, type Process, type Task } from '../../kernel/index.ts';
import { connectRuntime } from '../kubelet-context.ts';
import type { Sandbox } from '../runtime/index.ts';
import { answerText, type NodeRequest } from './index.ts';

/** The most messages buffered while a connection is being established. */
const PIECES_MAX = 10_000;

/**
 * Serves `/portForward/{namespace}/{pod}` by connecting to `localhost` inside the pod's network
 * namespace. This uses a separate process, whereas containerd enters the namespace with a thread.
 *
 * Source: pkg/kubelet/server/server.go `getPortForward`; containerd internal/cri/server
 * sandbox_portforward_linux.go
 */
export function* servePortForward(request: NodeRequest): Task<void> {
  const { context, find, stream, words } = request;
  const [namespace = '', name = ''] = words;
  const worker = find(namespace, name);
  if (!worker) return answerText(stream, 404, 'pod does not exist');
  const runtime = connectRuntime(context);
  if (typeof runtime === 'string') return answerText(stream, 500, runtime);
  const { store } = runtime;
  const sandbox = store.readySandboxOf(worker.pod.metadata.uid!);
  if (!sandbox) return answerText(stream, 500, `pod not found ("${name}")`);
  stream.send('http/101', { response: { status: 101, headers: {} } });
  const inside = store.machine.spawn({
    program: (process) =>
      demultiplex(process, stream, sandbox, () => whyGone(sandbox, store.sandboxes)),
    argv: ['containerd'],
    streams: [],
    parent: context.process,
    isolation: { netns: sandbox.netns, mounts: [] },
  });
  try {
    yield* wait(inside.exited);
  } finally {
    inside.signal('SIGKILL');
  }
}

/** Returns an error message if the sandbox has been stopped or removed. */
function whyGone({ id, pause }: Sandbox, all: ReadonlyMap<string, Sandbox>): string | undefined {
  if (!all.has(id)) return `failed to find sandbox "${id}" in store: not found`;
  return pause.state === 'exited' ? `network namespace for sandbox "${id}" is closed` : undefined;
}

/** Demultiplexes the stream, and opens a connection for each new connection number. */
function* demultiplex(
  process: Process,
  stream: HttpStream,
  sandbox: Sandbox,
  checkPod: () => string | undefined,
): Task<number> {
  const open = new Map<number, Channel<PortForwardFrame>>();
  for (;;) {
    const frame = yield* stream.receive();
    if (isStreamEnd(frame) || frame.isEnd) return 0;
    const piece = frame.data as PortForwardFrame | undefined;
    // The first frame has only the HTTP request, and no data.
    if (piece === undefined) continue;
    const known = open.get(piece.connection);
    if (known) {
      known.offer(piece);
      continue;
    }
    const pieces = new Channel<PortForwardFrame>(PIECES_MAX);
    open.set(piece.connection, pieces);
    process.go(connect(process, stream, sandbox, piece, pieces, checkPod()));
  }
}

function* connect(
  process: Process,
  stream: HttpStream,
  { hasHostNetwork, id }: Sandbox,
  { connection: number, port }: PortForwardFrame,
  pieces: Channel<PortForwardFrame>,
  gone: string | undefined,
): Task<void> {
  const head = { connection: number, port };
  const fail = (why: string): void => {
    const error = `error forwarding port ${port} to pod ${id}, uid : ${why}`;
    stream.send('http/DATA', { data: { ...head, error } satisfies PortForwardFrame });
  };
  if (gone !== undefined) return fail(gone);
  const dialled = yield* process.kernel.network.dial(process, '127.0.0.1', port);
  if (typeof dialled === 'string') {
    const why = describeDialError('127.0.0.1', port, dialled).replace('dial tcp', 'dial tcp4');
    const where = hasHostNetwork ? 'host' : `/var/run/netns/cni-${id.slice(0, 8)}`;
    const what = `failed to connect to localhost:${port} inside namespace "${id}"`;
    const both = `IPv4: ${why} IPv6 ${why.replace('tcp4 127.0.0.1', 'tcp6 [::1]')}`;
    return fail(`failed to execute portforward in network namespace "${where}": ${what}, ${both} `);
  }
  process.go(forward(dialled, stream, head));
  for (;;) {
    const piece = yield* pieces.take();
    if (piece?.message) dialled.send(piece.message);
    if (!piece || piece.isEnd) return dialled.close();
  }
}
