import { expect, it } from 'vitest';
import { SECOND, sleep } from '../../../labs/cluster/kernel/index.ts';
import { killContainer } from '../../../labs/cluster/kubelet/kill-container.ts';
import type { Container, ContainerRuntime } from '../../../labs/cluster/kubelet/runtime/index.ts';
import { runKubeletTask, webPod } from './fakes.ts';

/** Kills a container. Its fake exec hook takes a number N, runs for N seconds and exits with N. */
function kill(podGrace: number | undefined, preStop: object | undefined, graceSeconds?: number) {
  const containers = [{ name: 'c', lifecycle: { preStop } }];
  const pod = webPod({ containers, terminationGracePeriodSeconds: podGrace });
  let stopped: number[] = [];
  const events = runKubeletTask(100, {}, function* (context) {
    const startUs = context.process.nowUs;
    const runtime = {
      *execSync(_container: Container, [word]: string[]) {
        yield* sleep(Number(word) * SECOND);
        return { code: Number(word), output: '' };
      },
      *stopContainer(_container: Container, grace: number) {
        stopped = [Math.round((context.process.nowUs - startUs) / SECOND), grace];
      },
    } as unknown as ContainerRuntime;
    const container = { id: 'id', name: 'c' } as Container;
    yield* killContainer(context, runtime, pod, container, { graceSeconds });
  });
  return { events, stopped };
}

it.each([
  [undefined, undefined, undefined, 0, 30],
  [60, undefined, undefined, 0, 60],
  [60, undefined, 5, 0, 5],
  [1, undefined, undefined, 0, 2],
  [30, 10, undefined, 10, 20],
  [30, 29, undefined, 29, 2],
  [30, 50, undefined, 30, 2],
  [30, 10, 5, 5, 2],
  [0, 10, undefined, 0, 2],
])(
  'grace period %s, preStop sleep %s and override %s give SIGTERM at %i s and SIGKILL %i s later',
  (grace, seconds, override, signalAt, left) => {
    const hook = seconds === undefined ? undefined : { sleep: { seconds } };
    expect(kill(grace, hook, override).stopped).toEqual([signalAt, left]);
  },
);

it.each([
  [0, []],
  [1, ['Warning FailedPreStopHook PreStopHook failed']],
])('a container is stopped after a preStop hook that exits with %i', (code, warnings) => {
  expect(kill(30, { exec: { command: [String(code)] } })).toEqual({
    events: ['Normal Killing Stopping container c', ...warnings],
    stopped: [code, 30 - code],
  });
});
