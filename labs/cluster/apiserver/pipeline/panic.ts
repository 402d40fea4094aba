import type { Klog } from '../../logging/klog.ts';
import type { ApiRequest } from './request.ts';

/**
 * Logs an exception as a Go panic and returns a 500 that refers to the log.
 *
 * Source: apiserver server/filters/wrap.go `WithPanicRecovery`; apimachinery util/runtime
 */
export function recoverPanic({ head }: ApiRequest, error: unknown, log: Klog) {
  log.error('panic.go:262', 'Observed a panic', undefined, { panic: String(error) });
  const request = { method: head.method, URI: head.path };
  log.error('wrap.go:57', "apiserver panic'd", undefined, request);
  return { status: 500, body: `${SEE_THE_LOG}\n` };
}

const SEE_THE_LOG = 'This request caused apiserver to panic. Look in the logs for details.';
