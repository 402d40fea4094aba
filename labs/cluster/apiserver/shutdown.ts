import {
  after,
  Condition,
  SECOND,
  select,
  sleep,
  wait,
  type Listener,
  type Process,
  type Task,
} from '../kernel/index.ts';
import type { Klog } from '../logging/klog.ts';
import type { HttpServer } from '../net/http/http.ts';
import { formatListener } from '../net/http/listen.ts';
import type { ApiServerConfig } from './flags.ts';
import type { ApiServer } from './server.ts';

/** How long to wait for in-flight requests once the watches have been ended. */
const DRAIN_US = 60 * SECOND;
/**
 * How long a stopping server tries to remove itself from the `kubernetes` Service's endpoints.
 * Source: kubernetesservice `Controller.Stop`
 */
const LEAVE_MAX_US = 20 * SECOND;

/**
 * Waits for SIGTERM or SIGINT, then turns unready, leaves the `kubernetes` Service and closes the
 * port. By default, open watches then keep the process alive until `--request-timeout`, so the
 * kubelet kills it at the end of the pod's 30-second grace period.
 *
 * Source: apiserver server/genericapiserver.go `RunWithContext`, secure_serving.go `RunServer`
 */
export function* shutDownOnSignal(
  server: ApiServer,
  config: ApiServerConfig,
  { listener, https }: { readonly listener: Listener; readonly https: HttpServer },
  log: Klog,
): Task<void> {
  const { process } = server;
  yield* stopSignal(process);
  server.isShuttingDown = true;
  const closeAtUs = process.nowUs + config.shutdownDelayUs;
  yield* select({ done: process.go(server.leave()).done, late: after(LEAVE_MAX_US) });
  if (process.nowUs < closeAtUs) yield* sleep(closeAtUs - process.nowUs);
  listener.close();
  server.isDraining = true;
  log.plain('I', 'secure_serving.go:257', `Stopped listening on ${formatListener(listener)}`);
  if (process.kernel.settings.apiServerAwaitsWatches && config.watchTerminationUs <= 0) {
    yield* https.drain(process.nowUs + config.requestTimeoutUs);
    return;
  }
  server.endWatches();
  yield* drainRequests(server);
  yield* https.drain(process.nowUs + SECOND);
}

/** A second signal ends the process at once. Source: apiserver server/signal.go */
function* stopSignal(process: Process): Task<void> {
  const stopped = new Condition();
  const signals = ['SIGTERM', 'SIGINT'] as const;
  for (const signal of signals) process.onSignal(signal, () => stopped.notify());
  yield* wait(stopped.changed);
  if (!process.kernel.settings.hasExactTools) return;
  for (const signal of signals) process.onSignal(signal, () => process.end({ code: 1 }));
}

function* drainRequests(server: ApiServer): Task<void> {
  const endUs = server.process.nowUs + DRAIN_US;
  while (server.openRequests > 0 && server.process.nowUs < endUs) {
    yield* select({ idle: server.idle.changed, timeout: after(endUs - server.process.nowUs) });
  }
}
