import { badRequest } from '../../api/index.ts';
import { checkDuration, parseDuration } from '../../flags/index.ts';
import { SECOND } from '../../kernel/index.ts';
import { objectReply, type Gate } from './pipeline.ts';
import type { RequestInfo } from './request.ts';

/** Source: apiserver endpoints/handlers `requestTimeoutUpperBound` */
const WRITE_TIMEOUT_US = 34 * SECOND;

/** Streaming subresources, which are exempt from the request timeout. */
const longRunningSubresources = ['attach', 'exec', 'log', 'portforward', 'proxy'];

/** Source: controlplane/apiserver/config.go `BasicLongRunningRequestCheck` */
export function isLongRunning({ subresource, verb }: RequestInfo): boolean {
  return verb === 'watch' || longRunningSubresources.includes(subresource);
}

/**
 * Returns the client's `timeout` in microseconds, capped at the server's limit.
 *
 * Source: apiserver endpoints/filters/request_deadline.go
 */
export function timeoutOf(
  info: RequestInfo,
  query: ReadonlyMap<string, string>,
  requestTimeoutUs: number,
): number {
  const { verb } = info;
  if (verb !== 'watch' && isLongRunning(info)) return Infinity;
  const isRead = ['get', 'list', 'watch'].includes(verb);
  const limitUs = isRead ? requestTimeoutUs : Math.min(WRITE_TIMEOUT_US, requestTimeoutUs);
  const askedUs = parseDuration(query.get('timeout') ?? '') ?? 0;
  return askedUs > 0 ? Math.min(limitUs, askedUs) : limitUs;
}

/** Rejects a malformed `timeout` parameter, except on long-running requests. */
export const checkTimeout: Gate = {
  name: 'deadline',
  judge({ info, query }) {
    const timeout = query.get('timeout') ?? '';
    const why = timeout === '' ? undefined : checkDuration(timeout);
    if (why === undefined || isLongRunning(info)) return undefined;
    return objectReply(badRequest(`invalid timeout specified in the request URL - ${why}`));
  },
};
