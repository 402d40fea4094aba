import { isStatus, type Status } from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import type { ApiReply, ApiRequest, Handler } from './request.ts';

/** A synchronous pipeline stage that either passes a request on or responds to it. */
export interface Gate {
  readonly name: string;
  /** Returns a response to reject the request, or undefined to let it through. */
  judge(request: ApiRequest): ApiReply | undefined;
}

/** A pipeline stage that wraps the later stages, so it also sees their response. */
export interface Filter {
  readonly name: string;
  run(request: ApiRequest, next: Handler): Task<ApiReply>;
}

/** Chains the stages in front of a handler, outermost first. */
export function compose(stages: readonly (Gate | Filter)[], handler: Handler): Handler {
  return stages.reduceRight<Handler>((next, stage) => {
    if ('run' in stage) return (request) => stage.run(request, next);
    return (request) => {
      const refusal = stage.judge(request);
      return refusal === undefined ? next(request) : answered(refusal);
    };
  }, handler);
}

function* answered(answer: ApiReply): Task<ApiReply> {
  return answer;
}

/** Responds with an object. A Status uses its own `code` instead of `status`. */
export function objectReply(body: object, status = 200): ApiReply {
  return isStatus(body) ? statusReply(body) : { status, body };
}

export function statusReply(body: Status): ApiReply {
  const seconds = body.details?.retryAfterSeconds;
  return {
    status: body.code,
    body,
    ...(seconds !== undefined && { headers: { 'retry-after': String(seconds) } }),
  };
}

export function textReply(status: number, body: string): ApiReply {
  return { status, body };
}
