/* What it takes to compare a recording with a live run. */
import { runPreloaded } from '../../labs/cluster/kernel/index.ts';
import type { DemoRun } from '../../labs/host/demo/index.ts';
import type { DemoLog } from '../../labs/host/protocol/demo.ts';
import type { FigureFrame } from '../../labs/host/protocol/figure.ts';

export function replay(run: DemoRun, log: DemoLog): void {
  for (const task of run.replay(log)) runPreloaded(task);
}

/** A recording sets its own pace. */
export function withoutSpeed({ speed: _speed, ...frame }: FigureFrame): Omit<FigureFrame, 'speed'> {
  return frame;
}
