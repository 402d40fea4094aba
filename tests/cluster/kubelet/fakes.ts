import type { Pod } from '../../../labs/cluster/api/index.ts';
import { Kernel, never, SECOND, wait, type Task } from '../../../labs/cluster/kernel/index.ts';
import type { KubeletContext } from '../../../labs/cluster/kubelet/kubelet-context.ts';
import { Machine } from '../../../labs/cluster/machine/index.ts';

/** The pod `shop/web`, with one container named `c`. */
export function webPod(spec: object = {}): Pod {
  const metadata = { name: 'web', namespace: 'shop', uid: 'uid' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers: [{ name: 'c' }], ...spec },
  };
}

export function bareMachine(kernel: Kernel, files: Record<string, string> = {}): Machine {
  const addresses = ['10.0.0.31'];
  const machine = new Machine(kernel, { name: 'worker-1', addresses, programs: new Map(), files });
  machine.boot();
  return machine;
}

/** Runs one part of the kubelet alone for some simulated seconds, and returns its events. */
export function runKubeletTask(
  seconds: number,
  settings: object,
  part: (context: KubeletContext) => Task<unknown>,
): string[] {
  const kernel = new Kernel('kubelet part');
  const recorded: string[] = [];
  const events = { record: (...all: unknown[]) => recorded.push(all.slice(1).join(' ')) };
  const log = { info() {}, error() {} };
  bareMachine(kernel).spawn({
    argv: ['kubelet'],
    streams: [],
    program: function* (process) {
      const pressure = { conditions: [] };
      yield* part({ process, settings, events, log, pressure } as unknown as KubeletContext);
      return yield* wait(never);
    },
  });
  kernel.run(kernel.nowUs + seconds * SECOND);
  if (kernel.panics.length > 0) throw kernel.panics[0]!.error;
  return recorded;
}
