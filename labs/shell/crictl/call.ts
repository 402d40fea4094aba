import { SECOND, sleep, type Process, type Task } from '../../cluster/kernel/index.ts';
import type { ContainerRuntime } from '../../cluster/kubelet/runtime/index.ts';
import { machineOf } from '../../cluster/machine/index.ts';
import { describeIgnoredFields } from '../../cluster/flags/config-file.ts';
import type { ParsedFlags } from '../../cluster/flags/index.ts';

const SOCKET = '/run/containerd/containerd.sock';
const DEADLINE_US = 2 * SECOND;

/** The context passed to every crictl subcommand. */
export interface Call {
  readonly process: Process;
  readonly runtime: ContainerRuntime;
  readonly flags: ParsedFlags;
}

/** Prints a fatal error in logrus format and returns exit code 1. */
export function* fail(process: Process, why: string): Task<number> {
  const seconds = Math.floor((process.nowUs - process.startedAtUs) / SECOND);
  yield* process.warn(`FATA[${String(seconds).padStart(4, '0')}] ${why}\n`);
  return 1;
}

/** The lines of a configuration file that describe what the lab's crictl does anyway. */
const DEFAULT_LINE = new RegExp(
  `^((runtime|image)-endpoint: *"?unix://(/var)?${SOCKET}"?|timeout: *2|[a-z-]+: *false|#.*|)$`,
);

export function* warnOfConfigFile(process: Process): Task<void> {
  const path = '/etc/crictl.yaml';
  const lines = machineOf(process).files.read(path)?.split('\n') ?? [];
  const ignored = lines.filter((line) => !DEFAULT_LINE.test(line.trim()));
  const warning = describeIgnoredFields(ignored.map((line) => `${line.split(':')[0]} in ${path}`));
  if (warning) yield* process.warn(`WARN[0000] ${warning}\n`);
}

/** @returns the runtime, or gRPC's error message if the connection fails */
export function* connect(process: Process, endpoint = ''): Task<ContainerRuntime | string> {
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
    yield* sleep(DEADLINE_US);
    return `${lead}DeadlineExceeded desc = context deadline exceeded`;
  }
  const why = runtime === 'ENOENT' ? 'no such file or directory' : 'connection refused';
  const dial = `dial unix ${socket}: connect: ${why}`;
  const transportError = `transport: Error while dialing: ${dial}`;
  return `${lead}Unavailable desc = connection error: desc = "${transportError}"`;
}
