import type { EventRecorder } from '../client/events/recorder.ts';
import type { Klog } from '../logging/klog.ts';
import type { Process } from '../kernel/index.ts';
import { machineOf } from '../machine/index.ts';
import type { ApiObjects } from './api-objects.ts';
import type { BackOff } from './back-off.ts';
import type { PressureTracker } from './eviction/thresholds.ts';
import type { ContainerRuntime } from './runtime/index.ts';
import type { ServiceVariables } from './service-variables.ts';
import type { Settings } from './settings.ts';

/** State shared by all of a kubelet's components. */
export interface KubeletContext {
  readonly process: Process;
  readonly settings: Settings;
  readonly log: Klog;
  /** Undefined in standalone mode, without an API server. */
  readonly events: EventRecorder | undefined;
  readonly objects: ApiObjects;
  readonly services: ServiceVariables;
  readonly restarts: BackOff;
  readonly pulls: BackOff;
  readonly pressure: PressureTracker;
}

const NO_CRI = 'rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService';

/** Connects to the container runtime's socket, or returns the gRPC error message. */
export function connectRuntime({ process, settings }: KubeletContext): ContainerRuntime | string {
  const { socketPath } = settings;
  const found = machineOf(process).sockets.connect<ContainerRuntime>(socketPath);
  if (typeof found !== 'string') return found.isCriDisabled ? NO_CRI : found;
  if (found === 'ETIMEDOUT') {
    return 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';
  }
  const why = found === 'ENOENT' ? 'no such file or directory' : 'connection refused';
  const dial = `dial unix ${socketPath}: connect: ${why}`;
  const what = 'rpc error: code = Unavailable desc = connection error: desc =';
  return `${what} "transport: Error while dialing: ${dial}"`;
}
