import { failure, type Status } from '../../api/index.ts';
import { ChannelStream, OutputBuffer } from '../../net/http/channels.ts';
import {
  exitStatus,
  makePipe,
  MILLISECOND,
  NullStream,
  sleep,
  wait,
  type Process,
  type Stream,
  type Task,
} from '../../kernel/index.ts';
import { Tty } from '../../machine/index.ts';
import { connectRuntime } from '../kubelet-context.ts';
import type { Container, ContainerRuntime } from '../runtime/index.ts';
import { answerText, type NodeRequest } from './index.ts';

/** The simulated time for the runtime to start a process in the container. */
const LEAST_START_US = 25 * MILLISECOND;
const MOST_START_US = 60 * MILLISECOND;

/** The terminal size until the client sends its own. */
const FIRST_SIZE = { columns: 80, rows: 24 };

interface Session {
  readonly process: Process;
  readonly runtime: ContainerRuntime;
  readonly container: Container;
  readonly command: readonly string[];
  readonly channels: ChannelStream;
  readonly hasInput: boolean;
}

/**
 * Serves `/exec/{namespace}/{pod}/{container}?command=ls&command=-l`. The lab's kubelet handles the
 * streams itself, whereas a real one proxies them to the runtime's streaming server.
 *
 * Source: pkg/kubelet/server/server.go `getExec`; cri-streaming remotecommand; containerd
 * internal/cri/server/container_execsync.go `execInContainer`
 */
export function* serveExec(request: NodeRequest): Task<void> {
  const { context, query, stream } = request;
  const isOn = (flag: string): boolean => query.get(flag)?.[0] === '1';
  const found = findRunning(request);
  if (!found) return;
  const { container, runtime } = found;
  stream.send('http/101', { response: { status: 101, headers: {} } });
  const channels = new ChannelStream(stream);
  const command = query.get('command') ?? [];
  const { process } = context;
  const session = { process, runtime, container, command, channels, hasInput: isOn('input') };
  yield* sleep(process.random.fork('exec').int(LEAST_START_US, MOST_START_US));
  const result = isOn('tty') ? yield* runOnTerminal(session) : yield* runOnPipes(session);
  channels.send({ channel: 'error', text: JSON.stringify(result), isEnd: true });
  channels.close();
}

/** Finds the running container in the request path, or sends an error and returns undefined. */
export function findRunning({ context, find, query, stream, words }: NodeRequest) {
  const [namespace = '', podName = '', name = ''] = words;
  const refuse = (status: number, why: string): undefined => {
    answerText(stream, status, why);
  };
  if (!['error', 'input', 'output'].some((flag) => query.get(flag)?.[0] === '1')) {
    return refuse(400, 'you must specify at least 1 of stdin, stdout, stderr');
  }
  const worker = find(namespace, podName);
  if (!worker) return refuse(404, 'pod does not exist');
  const runtime = connectRuntime(context);
  if (typeof runtime === 'string') return refuse(500, runtime);
  const container = runtime.store
    .containersOf(worker.pod.metadata.uid!)
    .find((one) => one.name === name && one.state === 'running');
  if (!container) return refuse(500, `container not found ("${name}")`);
  return { container, runtime, spec: worker.pod.spec };
}

/** Source: apimachinery util/remotecommand; cri-streaming remotecommand/exec.go */
function exitStatusObject(process: Process): Status | object {
  const code = exitStatus(process.exit!);
  if (code === 0) return { metadata: {}, status: 'Success' };
  const message = `command terminated with non-zero exit code: exit status ${code}`;
  const causes = [{ reason: 'ExitCode', message: String(code) }];
  return failure(500, 'NonZeroExitCode', message, { causes });
}

/** Wraps containerd's error in a Status, without its gRPC prefix. */
function notStarted(why: string): Status {
  const detail = why.replace(/^rpc error: code = \w+ desc = /, '');
  const message = `Internal error occurred: error executing command in container: ${detail}`;
  return failure(500, 'InternalError', `Internal error occurred: ${message}`);
}

function* runOnTerminal(session: Session): Task<object> {
  const { channels, command, container, process, runtime } = session;
  const tty = new Tty(runtime.store.machine, FIRST_SIZE, 'pts/0');
  const child = runtime.exec(container, command, [tty, tty, tty]);
  if (typeof child === 'string') return notStarted(child);
  tty.sessionGroup = child.group;
  tty.foregroundGroup = child.group;
  const threads = [
    process.go(feedTerminal(channels, tty)),
    process.go(showTerminal(channels, tty)),
  ];
  try {
    yield* wait(child.exited);
    yield* channels.write('stdout', tty.takeOutput());
    return exitStatusObject(child);
  } finally {
    for (const thread of threads) thread.cancel();
    tty.hangUp();
  }
}

/** Forwards client input and resizes to the terminal, and hangs it up on disconnect. */
function* feedTerminal(channels: ChannelStream, tty: Tty): Task<void> {
  for (;;) {
    const message = yield* channels.receive();
    if (message === undefined) return tty.hangUp();
    if (message.channel === 'resize') {
      const { Height: rows, Width: columns } = JSON.parse(message.text) as Record<string, number>;
      tty.resize({ columns: columns ?? 80, rows: rows ?? 24 });
    } else if (message.channel === 'stdin') {
      tty.input(message.text);
      channels.consumed(message.text);
    }
  }
}

function* showTerminal(channels: ChannelStream, tty: Tty): Task<void> {
  for (;;) {
    yield* wait(tty.outputChanged);
    if (!(yield* channels.write('stdout', tty.takeOutput()))) return;
  }
}

function* runOnPipes(session: Session): Task<object> {
  const { channels, command, container, hasInput, process, runtime } = session;
  const [stdin, stdout, stderr] = [makePipe(), makePipe(), makePipe()];
  const ends = [hasInput ? stdin.reader : new NullStream(), stdout.writer, stderr.writer];
  const held = [stdout.reader, stderr.reader].map((end) => end.retain());
  const child = runtime.exec(container, command, ends);
  if (typeof child === 'string') return notStarted(child);
  const input = process.go(feedPipe(session, stdin.writer));
  const outputs = [
    process.go(drainPipe(channels, 'stdout', stdout.reader)),
    process.go(drainPipe(channels, 'stderr', stderr.reader)),
  ];
  try {
    yield* wait(child.exited);
    for (const output of outputs) yield* wait(output.done);
    return exitStatusObject(child);
  } finally {
    for (const thread of [input, ...outputs]) thread.cancel();
    for (const end of held) end.release();
    child.signal('SIGKILL');
  }
}

function* feedPipe({ channels, process }: Session, writer: Stream): Task<void> {
  const outlet = new OutputBuffer(channels);
  writer.retain();
  process.go(
    (function* () {
      yield* outlet.run((text) => writer.write(text));
      writer.release();
    })(),
  );
  for (;;) {
    const message = yield* channels.receive();
    if (message?.channel === 'stdin') outlet.give(message.text);
    if (message === undefined || (message.channel === 'stdin' && message.isEnd)) outlet.close();
    if (message === undefined) return;
  }
}

function* drainPipe(
  channels: ChannelStream,
  name: 'stdout' | 'stderr',
  reader: Stream,
): Task<void> {
  for (let text = yield* reader.read(); text !== ''; text = yield* reader.read()) {
    if (!(yield* channels.write(name, text))) return;
  }
}
