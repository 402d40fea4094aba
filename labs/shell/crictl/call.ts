import { SECOND, sleep, type Process, type Task } from '../../cluster/kernel/index.ts';
import type { ContainerRuntime } from '../../cluster/kubelet/runtime/index.ts';
import { formatKlogLine } from '../../cluster/logging/klog.ts';
import { machineOf } from '../../cluster/machine/index.ts';
import type { ParsedFlags } from '../../cluster/flags/index.ts';

export const SOCKET = '/run/containerd/containerd.sock';
export const RUNTIME_TYPE = 'io.containerd.runc.v2';
const DEFAULT_TIMEOUT_US = 2 * SECOND;

/** The context passed to every crictl subcommand. */
export interface Call {
  readonly process: Process;
  readonly runtime: ContainerRuntime;
  readonly flags: ParsedFlags;
  /** The subcommand's help. */
  readonly help: string;
}

/** Prints a fatal error in logrus format and returns exit code 1. */
export function* fail(process: Process, why: string): Task<number> {
  yield* log(process, 'FATA', why);
  return 1;
}

function* log(process: Process, level: 'FATA' | 'INFO', message: string): Task<void> {
  const seconds = Math.floor((process.nowUs - process.startedAtUs) / SECOND);
  yield* process.warn(`${level}[${String(seconds).padStart(4, '0')}] ${message}\n`);
}

/** The line that the CRI client library logs for a failed call, before crictl's own error. */
export function* logCallError(
  process: Process,
  source: string,
  what: string,
  why: string,
  field: string,
): Task<void> {
  const message = `"${what}" err=${JSON.stringify(why)} ${field}`;
  yield* process.warn(formatKlogLine(process, 'E', source, message));
}

export function* showHelp({ help, process }: Pick<Call, 'help' | 'process'>): Task<number> {
  yield* process.print(help);
  return 0;
}

export function isSet({ flags }: Call, name: string): boolean {
  return flags.values.get(name) === 'true';
}

/**
 * Tries every target, and then fails with all the errors that `remove` returned.
 *
 * @param kind - what the targets are, in the plural
 */
export function* forEachTarget(
  call: Call,
  kind: string,
  targets: readonly string[],
  remove: (target: string) => Task<string | undefined>,
): Task<number> {
  if (targets.length === 0) {
    if (!isSet(call, 'all') && !isSet(call, 'prune')) return yield* showHelp(call);
    yield* log(call.process, 'INFO', `No ${kind} to remove`);
  }
  const errors: string[] = [];
  for (const target of targets) {
    const error = yield* remove(target);
    if (error !== undefined) errors.push(error);
  }
  return errors.length > 0 ? yield* fail(call.process, errors.join('\n')) : 0;
}

/** An empty prefix, as from an unset variable, matches nothing. */
export function findByPrefix<T extends { readonly id: string }>(
  items: Iterable<T>,
  prefix: string,
): T | undefined {
  return prefix === '' ? undefined : [...items].find(({ id }) => id.startsWith(prefix));
}

export function containerNotFound(id: string): string {
  const what = `an error occurred when try to find container "${id}": not found`;
  return `rpc error: code = NotFound desc = ${what}`;
}

/**
 * @param timeoutUs 0 for crictl's default
 * @returns the runtime, or gRPC's error message if the connection fails
 */
export function* connect(
  process: Process,
  endpoint = '',
  timeoutUs = 0,
): Task<ContainerRuntime | string> {
  const socket = endpoint.replace(/^unix:\/\//, '') || SOCKET;
  const runtime = machineOf(process).sockets.connect<ContainerRuntime>(
    socket.replace(/^\/var\/run\//, '/run/'),
  );
  if (typeof runtime !== 'string' && !runtime.isCriDisabled) return runtime;
  const lead =
    'validate service connection: validate CRI v1 runtime API for endpoint ' +
    `"unix://${socket}": rpc error: code = `;
  if (typeof runtime !== 'string') {
    return `${lead}Unimplemented desc = unknown service runtime.v1.RuntimeService`;
  }
  if (runtime === 'ETIMEDOUT') {
    yield* sleep(timeoutUs > 0 ? timeoutUs : DEFAULT_TIMEOUT_US);
    return `${lead}DeadlineExceeded desc = context deadline exceeded`;
  }
  const why = runtime === 'ENOENT' ? 'no such file or directory' : 'connection refused';
  const dial = `dial unix ${socket}: connect: ${why}`;
  const transportError = `transport: Error while dialing: ${dial}`;
  return `${lead}Unavailable desc = connection error: desc = "${transportError}"`;
}
