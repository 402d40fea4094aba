import { Listener, never, SECOND, sleep, wait, type Program } from '../../kernel/index.ts';
import { processEnvironmentOf } from '../../machine/index.ts';
import { isGrpc, ServerCall } from '../../net/grpc/server.ts';
import { respond, serveHttp, type HttpHandler } from '../../net/http/http.ts';
import { selfSigned } from '../../net/tls/self-signed.ts';
import { serveHttps } from '../../net/tls/server.ts';
import type { PlaceholderPlan } from './plan.ts';

const WORK_US = SECOND;

export function makeProgram({ completes, hasCommand, image, ports }: PlaceholderPlan): Program {
  return function* (process) {
    const log = (text: string) => process.print(`[placeholder] ${text}\n`);
    process.onSignal('SIGTERM', () => process.end({ code: 0 }));
    yield* log(`This is a placeholder for ${image}. The real image isn't running.`);
    if (hasCommand) yield* log("The container's command and args are ignored.");
    if (completes) {
      yield* sleep(WORK_US);
      yield* log('Exiting with code 0 without doing any work.');
      return 0;
    }
    const { name } = processEnvironmentOf(process);
    const headers = { 'Content-Type': 'text/plain; charset=utf-8', 'X-Lab-Placeholder': image };
    const answer: HttpHandler = function* (stream) {
      if (isGrpc(stream)) new ServerCall(stream).finish({ status: 'SERVING' });
      else respond(stream, 200, headers, `Placeholder for ${image}, served by ${name}\n`);
    };
    for (const [port, isTls] of ports) {
      const listener = Listener.open(process, port);
      if (typeof listener === 'string') {
        yield* log(`Not listening on port ${port}: address already in use.`);
        continue;
      }
      if (isTls) serveHttps(process, listener, selfSigned(process, name), answer);
      else serveHttp(process, listener, answer);
      yield* log(`Listening on port ${port} (${isTls ? 'HTTPS' : 'HTTP and gRPC'}).`);
    }
    if (ports.size === 0) yield* log('Not listening: the container declares no TCP ports.');
    return yield* wait(never);
  };
}
