/**
 * The SSH client: opens a shell or runs one command on another host.
 *
 * For an interactive session, it requests a remote terminal of the same size, puts the local one
 * into raw mode and forwards every key, so Ctrl-C reaches the remote program. As with real ssh, the
 * session hangs if the host loses power, and `~.` at the start of a line ends it.
 *
 * Not modelled: configuration files, agents, multiplexing, keep-alives, and whatever sshd.ts leaves
 * out.
 *
 * Source: OpenSSH 9.2 ssh.c, sshconnect.c, clientloop.c
 */
import {
  after,
  never,
  SECOND,
  select,
  type Connection,
  type Process,
  type Program,
  type Task,
} from '../../cluster/kernel/index.ts';
import { machineOf } from '../../cluster/machine/index.ts';
import { notSimulated, warnIgnored, warnUnread } from '../real-options.ts';
import { ClientSession } from './client-session.ts';
import { configValue, parseDestination, USAGE, type Destination } from './destination.ts';
import { SSH_VERSION, SshChannel } from './protocol.ts';

const CONFIG_PATHS = ['/root/.ssh/config', '/etc/ssh/ssh_config', '/etc/ssh/ssh_config.d'];
/** Someone who sets these counts on them to get out of a frozen session. */
const IGNORED_SETTINGS = ['EscapeChar', 'ServerAliveInterval'];

/** A connected client. `client` is its address and port, as in the remote `SSH_CLIENT`. */
export interface SshView {
  readonly kind: 'ssh';
  readonly client: string;
  /** Set once the client has logged in. */
  readonly session?: SshSessionView;
}

export interface SshSessionView {
  readonly connection: Connection;
  /** The remote host's, at login. */
  readonly remoteBootCount: number;
  /** Whether it forwards every key from its terminal, so that only `~.` ends it. */
  readonly takesEscapes: boolean;
}

/** The exit code for a failure of ssh itself, as opposed to the remote command. */
const FAILED = 255;

export const ssh: Program = function* (process, argv, env) {
  if (argv[1] === '-V') {
    yield* process.warn('OpenSSH_9.2p1 Debian-2+deb12u3, OpenSSL 3.0.14 4 Jun 2024\n');
    return 0;
  }
  const destination = parseDestination(argv.slice(1));
  if (destination === 'usage') {
    yield* process.warn(USAGE);
    return FAILED;
  }
  if (typeof destination === 'string') {
    yield* process.warn(`${destination}\r\n${USAGE}`);
    return FAILED;
  }
  yield* warnIgnored(process, 'ssh', destination);
  for (const name of IGNORED_SETTINGS) {
    if (configValue(destination, name.toLowerCase()) === undefined) continue;
    yield* process.warn(`ssh: ${notSimulated(`-o ${name}`)}, so it has no effect\n`);
  }
  yield* warnUnread(process, 'ssh', CONFIG_PATHS);
  const connection = yield* connect(process, destination);
  if (connection === undefined) return FAILED;
  const client = `${connection.localAddress} ${connection.localPort}`;
  process.view = (): SshView => ({ kind: 'ssh', client });
  const channel = new SshChannel(connection);
  if (!(yield* exchangeVersions(process, channel, destination))) return FAILED;
  const pty = yield* askForTerminal(process, destination, env['TERM'] ?? 'dumb');
  const { command, host, user } = destination;
  channel.send({ type: 'session', request: { user, command, pty } });
  const answer = yield* channel.receive();
  if (typeof answer !== 'string' && answer.type === 'success') {
    const isTyped = process.streams[0]?.terminal !== undefined && !destination.readsNoInput;
    const takesEscapes = pty !== undefined && isTyped;
    const remoteBootCount = connection.remote.netns.host.bootCount;
    const session = { connection, remoteBootCount, takesEscapes };
    process.view = (): SshView => ({ kind: 'ssh', client, session });
    return yield* new ClientSession(process, channel, destination, pty !== undefined).run();
  }
  const isDenied = typeof answer !== 'string';
  const where = `${connection.remote.address} port ${destination.port}`;
  const lost = answer === 'EOF' ? 'closed by' : 'reset by';
  yield* process.warn(
    isDenied
      ? `${user}@${host}: Permission denied (publickey).\r\n`
      : `Connection ${lost} ${where}\r\n`,
  );
  return FAILED;
};

/** On failure, prints the error and returns undefined. */
function* connect(process: Process, destination: Destination): Task<Connection | undefined> {
  const { connectTimeoutSeconds: seconds, host, port } = destination;
  const address = machineOf(process).resolveName(host);
  if (address === undefined) {
    const why = 'Name or service not known';
    yield* process.warn(`ssh: Could not resolve hostname ${host}: ${why}\r\n`);
    return undefined;
  }
  const { network } = process.kernel;
  const limit = seconds === undefined ? [] : [seconds * SECOND];
  const connection = yield* network.dial(process, address, port, ...limit);
  if (typeof connection !== 'string') return connection;
  const why = {
    ECONNREFUSED: 'Connection refused',
    ETIMEDOUT: 'Connection timed out',
    EHOSTUNREACH: 'No route to host',
  }[connection];
  yield* process.warn(`ssh: connect to host ${host} port ${port}: ${why}\r\n`);
  return undefined;
}

/** On failure, prints the error and returns false. */
function* exchangeVersions(
  process: Process,
  channel: SshChannel,
  destination: Destination,
): Task<boolean> {
  const { connectTimeoutSeconds: seconds, port } = destination;
  const { connection } = channel;
  channel.send({ type: 'version', text: SSH_VERSION });
  const timeout = seconds === undefined ? never : after(seconds * SECOND);
  const first = yield* select({ answer: connection.readable, timeout });
  const address = connection.remote.address;
  if (first.which === 'timeout') {
    yield* process.warn('Connection timed out during banner exchange\r\n');
    yield* process.warn(`Connection to ${address} port ${port} timed out\r\n`);
    return false;
  }
  const answer = yield* channel.receive();
  if (typeof answer !== 'string') return true;
  const [why, how] =
    answer === 'EOF'
      ? ['Connection closed by remote host', 'closed']
      : ['read: Connection reset by peer', 'reset'];
  yield* process.warn(`kex_exchange_identification: ${why}\r\n`);
  yield* process.warn(`Connection ${how} by ${address} port ${port}\r\n`);
  return false;
}

/** The pseudo-terminal to request, or undefined if the session shouldn't have one. */
function* askForTerminal(process: Process, destination: Destination, term: string) {
  const { command, isQuiet, readsNoInput, ttyRequests } = destination;
  const isWanted = ttyRequests > 0 || (ttyRequests === 0 && command === undefined);
  const terminal = process.streams[0]?.terminal;
  if (!isWanted) return undefined;
  if (ttyRequests > 1) return { term, ...(terminal?.size ?? { columns: 80, rows: 24 }) };
  // A remote terminal has no end of input, so with `-n`, its shell would wait forever.
  const isSkipped = readsNoInput && process.kernel.settings.sshSkipsTtyWithoutInput;
  if (terminal !== undefined && !isSkipped) return { term, ...terminal.size };
  if (isQuiet) return undefined;
  yield* process.warn('Pseudo-terminal will not be allocated because stdin is not a terminal.\r\n');
  return undefined;
}
