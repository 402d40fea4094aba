import { finishUnary } from '../../net/grpc/call.ts';
import { RpcError } from '../../net/grpc/status.ts';
import { dialHttp } from '../../net/http/http.ts';
import { traceNames } from '../../net/grpc/trace-names.ts';
import { describeDialError } from '../../net/tls/tls.ts';
import { formatDuration } from '../../logging/zap.ts';
import type { Process, Task } from '../../kernel/index.ts';
import type { ProbeOutcome } from './probe.ts';

const METHOD = 'grpc.health.v1.Health/Check';

interface GrpcAction {
  readonly port: number;
  readonly service?: string;
}

/** Uses the gRPC health checking protocol. Source: pkg/probe/grpc/grpc.go */
export function* probeGrpc(
  process: Process,
  host: string,
  { port, service = '' }: GrpcAction,
  timeoutUs: number,
): Task<ProbeOutcome> {
  const fail = (output: string): ProbeOutcome => ({ isSuccess: false, output });
  const deadlineUs = process.nowUs + timeoutUs;
  const link = yield* dialHttp(process, host, port, { timeoutUs });
  if (typeof link === 'string') {
    const why = describeDialError(host, port, link);
    const error = `connection error: desc = "transport: Error while dialing: ${why}"`;
    return fail(`error: failed to connect service at "${host}:${port}": ${error}`);
  }
  const headers = { 'content-type': 'application/grpc' };
  const request = { method: 'POST', path: `/${METHOD}`, headers };
  const stream = link.open(traceNames(METHOD).call, { request, data: { service }, isEnd: true });
  const reply = yield* finishUnary(stream, deadlineUs);
  link.close();
  if (!(reply instanceof RpcError)) {
    const { status = 'UNKNOWN' } = reply as { readonly status?: string };
    if (status === 'SERVING') return { isSuccess: true, output: '' };
    return fail(`service unhealthy (responded with "${status}")`);
  }
  if (reply.code === 'DeadlineExceeded') {
    return fail(`timeout: health rpc did not complete within ${formatDuration(timeoutUs)}`);
  }
  if (reply.code !== 'Unimplemented') return fail(`error: health rpc probe failed: ${reply}`);
  const what = 'this server does not implement the grpc health protocol (grpc.health.v1.Health)';
  return fail(`error: ${what}: ${reply.message}`);
}
