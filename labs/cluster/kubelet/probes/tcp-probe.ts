import { describeDialError } from '../../net/tls/tls.ts';
import type { Process, Task } from '../../kernel/index.ts';
import { machineOf } from '../../machine/index.ts';
import type { ProbeOutcome } from './probe.ts';

/** Succeeds if the port accepts a connection. Source: pkg/probe/tcp/tcp.go `DoTCPProbe` */
export function* probeTcp(
  process: Process,
  host: string,
  port: number,
  timeoutUs: number,
): Task<ProbeOutcome> {
  const address = machineOf(process).resolveName(host);
  if (address === undefined) {
    return { isSuccess: false, output: `dial tcp: lookup ${host}: no such host` };
  }
  const connection = yield* process.host.kernel.network.dial(process, address, port, timeoutUs);
  if (typeof connection === 'string') {
    return { isSuccess: false, output: describeDialError(address, port, connection) };
  }
  connection.close();
  return { isSuccess: true, output: '' };
}
