import { expect, it } from 'vitest';
import { Listener, SECOND, sleep } from '../../../labs/cluster/kernel/index.ts';
import { runProbe } from '../../../labs/cluster/kubelet/probes/probe.ts';
import type { Container } from '../../../labs/cluster/kubelet/runtime/index.ts';
import { respond, serveHttp } from '../../../labs/cluster/net/http/http.ts';
import { runKubeletTask } from './fakes.ts';

/** Probes a simulated server whose paths are `/STATUS/DELAY_IN_MS`. */
function probe(path: string, timeoutSeconds?: number): unknown {
  let outcome: unknown;
  runKubeletTask(5, { nodeIp: '10.0.0.31' }, function* (context) {
    serveHttp(
      context.process,
      Listener.open(context.process, 8080) as Listener,
      function* (stream) {
        const [, status = 0, delay = 0] = stream.request!.path.split('/').map(Number);
        yield* sleep((delay * SECOND) / 1_000);
        respond(stream, status, {}, '');
      },
    );
    const own = { httpGet: { path, port: 8080 }, ...(timeoutSeconds && { timeoutSeconds }) };
    const container = { sandbox: { hasHostNetwork: true } } as unknown as Container;
    outcome = yield* runProbe(context, { name: 'c' }, own, container);
  });
  return outcome;
}

it.each([
  [200, true],
  [204, true],
  [399, true],
  [400, false],
  [503, false],
])('an HTTP probe that gets status %i counts as a success: %s', (status, isSuccess) => {
  expect(probe(`/${status}/0`)).toMatchObject({ isSuccess });
});

it.each([
  [900, undefined, true],
  [1_100, undefined, false],
  [1_900, 2, true],
  [2_100, 2, false],
])(
  'a probe answered after %i ms with timeoutSeconds %s counts as a success: %s',
  (delay, timeout, isSuccess) => {
    expect(probe(`/200/${delay}`, timeout)).toMatchObject({ isSuccess });
  },
);
