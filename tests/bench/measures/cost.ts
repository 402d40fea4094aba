/* What a piece of simulation costs: its time, and counts that are the same on every run. */
import { Kernel } from '../../../labs/cluster/kernel/index.ts';
import { median } from './median.ts';
import { isProfiling, startProfile } from './profiler.ts';
import { startTimer } from './reference.ts';

export type Cost = {
  /** CPU milliseconds on the reference machine, or NaN in a profiled process. */
  readonly time: number;
  readonly steps: number;
  /** Messages sent on the simulated network, including dropped ones. */
  readonly messages: number;
  /** Only in a profiled process: see profiler.ts. */
  readonly calls?: number;
  readonly allocation?: number;
};

const total = { steps: 0, messages: 0 };

// `LabServer` and others create their kernels out of reach, but every step goes through `run`.
const observed = new WeakSet<Kernel>();
const runKernel = Kernel.prototype.run;
Kernel.prototype.run = function (this: Kernel, untilUs, maxSteps) {
  if (!observed.has(this)) {
    observed.add(this);
    this.trace.observe(({ kind }) => {
      if (kind === 'send' || kind === 'drop') total.messages++;
    });
  }
  const before = this.steps;
  const isDone = runKernel.call(this, untilUs, maxSteps);
  total.steps += this.steps - before;
  return isDone;
};

/** The steps that all kernels in this process have run. */
export function totalSteps(): number {
  return total.steps;
}

export function costOf(run: () => void): Cost {
  const stop = startMeter();
  run();
  return stop();
}

export async function costOfAsync(run: () => Promise<void>): Promise<Cost> {
  const stop = startMeter();
  await run();
  return stop();
}

/** The median time of several runs, with the counts of the first. */
export function repeatedCostOf(runs: number, run: () => void): Cost {
  const costs = Array.from({ length: isProfiling() ? 1 : runs }, () => costOf(run));
  return { ...costs[0]!, time: median(costs.map(({ time }) => time)) };
}

/** Replaces the time with a rate per second, given how many things were done in that time. */
export function perSecond(done: number, cost: Cost): Cost {
  return { ...cost, time: Math.round(done / (cost.time / 1_000)) };
}

function startMeter(): () => Cost {
  const { steps, messages } = total;
  const counts = () => ({ steps: total.steps - steps, messages: total.messages - messages });
  if (isProfiling()) {
    const stop = startProfile();
    return () => ({ time: NaN, ...stop(), ...counts() });
  }
  const stop = startTimer();
  return () => ({ time: stop(), ...counts() });
}
