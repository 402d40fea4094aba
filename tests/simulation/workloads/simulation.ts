/**
 * Deterministic simulation testing of Deployments, DaemonSets, Services and PodDisruptionBudgets in
 * the labs' highly available cluster, with faults in the controllers and their dependencies.
 *
 *     seed ─▶ 3 stacked nodes, 2 workers, a load balancer ◀── random workload changes
 *                           ▲     │
 *     short faults ─────────┘     └──▶ checkers, and a final inspection
 *
 * Each fault lasts a few seconds. After the faults end, every object must reach its desired state.
 * The cluster and faults come from `../kubernetes`, which covers leader election, unreachable nodes
 * and long outages. `run.ts` reproduces a run from its seed.
 *
 * - `developer.ts` changes the workloads, and `nemesis.ts` injects faults.
 * - `checkers.ts` has the invariants, and `convergence.ts` the conditions on the final state.
 * - `inspector.ts` waits for that state and then tests the disruption budgets.
 *
 * Not covered: Jobs, volumes, crashing pods and `--cascade=orphan`.
 */
import { preloadedImagesOf } from '../../../labs/cluster/images/index.ts';
import type { ImageContent } from '../../../labs/cluster/kubelet/index.ts';
import { proxyImages } from '../../../labs/cluster/proxy/index.ts';
import {
  defaultSettings,
  MILLISECOND,
  SECOND,
  type TraceEvent,
} from '../../../labs/cluster/kernel/index.ts';
import type { Finding } from '../kubernetes/checkers/checker.ts';
import { StackedCluster } from '../kubernetes/cluster.ts';
import type { Violation } from '../violation.ts';
import { makeCheckers } from './checkers.ts';
import { developerProgram } from './developer.ts';
import { makeNemesis } from './nemesis.ts';
import { inspectorProgram, type Report } from './inspector.ts';

export interface Outcome {
  readonly seed: string;
  readonly violation: Violation | undefined;
  /** How many writes the API servers have accepted. */
  readonly writes: number;
  /** The time from the end of the faults until the cluster converged. */
  readonly settledUs: number;
  /** The latest events, oldest first. */
  readonly trace: readonly TraceEvent[];
  readonly traceHash: string;
}

const START_US = 25 * SECOND;
const DURATION_US = 45 * SECOND;
const CHECK_INTERVAL_US = 100 * MILLISECOND;
const STEPS_MAX = 400_000;
/**
 * The deadline for convergence. It's long because a crash-looping static pod backs off for minutes.
 */
const SETTLED_WITHIN_US = 300 * SECOND;

/** Runs one seed, stopping at the first invariant violation. */
export function simulate(seed: string): Outcome {
  return new Simulation(seed).run();
}

class Simulation {
  readonly #seed: string;
  readonly #cluster: StackedCluster;
  readonly #servers: readonly string[];
  readonly #checkers = makeCheckers();
  readonly #report: Report = { fault: undefined, isDone: false };
  #writes = 0;
  #violation: Violation | undefined;

  constructor(seed: string) {
    this.#seed = seed;
    const images = new Map<string, ImageContent>([
      ...preloadedImagesOf(defaultSettings),
      ...proxyImages,
    ]);
    const options = { seed, workers: 2, clients: 2, bugs: new Set<never>(), images };
    this.#cluster = new StackedCluster(options);
    this.#servers = this.#cluster.controlPlanes.map(({ name }) => name);
    this.#cluster.kernel.trace.observe((event) => {
      for (const { see } of this.#checkers) this.#note(see?.(event));
    });
    this.#cluster.onWrite((write) => {
      this.#writes++;
      for (const { onWrite } of this.#checkers) this.#note(onWrite?.(write));
    });
  }

  run(): Outcome {
    const { kernel } = this.#cluster;
    this.#runTo(START_US);
    this.#disturb(START_US + DURATION_US);
    this.#cluster.heal();
    const healedAtUs = kernel.nowUs;
    this.#inspect(healedAtUs + SETTLED_WITHIN_US);
    return {
      seed: this.#seed,
      violation: this.#violation,
      writes: this.#writes,
      settledUs: kernel.nowUs - healedAtUs,
      trace: kernel.trace.since(0),
      traceHash: kernel.trace.hash,
    };
  }

  #disturb(untilUs: number): void {
    for (const machine of this.#cluster.clients) {
      this.#cluster.spawn(machine, 'developer', developerProgram(this.#servers, untilUs));
    }
    const injector = makeNemesis(this.#cluster);
    while (this.#violation === undefined && this.#cluster.nowUs < untilUs) {
      injector.act();
      this.#runTo(Math.min(injector.nextAtUs, untilUs));
    }
  }

  #inspect(untilUs: number): void {
    const report = this.#report;
    const inspector = inspectorProgram(this.#servers, report);
    this.#cluster.spawn(this.#cluster.clients[0]!, 'inspector', inspector);
    while (this.#violation === undefined && !report.isDone) {
      this.#runTo(this.#cluster.nowUs + CHECK_INTERVAL_US);
      if (this.#cluster.nowUs > untilUs) this.#note(report.fault ?? SILENT);
    }
    this.#note(report.fault);
  }

  #runTo(atUs: number): void {
    const { kernel } = this.#cluster;
    while (this.#violation === undefined && kernel.nowUs < atUs) {
      if (kernel.run(Math.min(atUs, kernel.nowUs + CHECK_INTERVAL_US), STEPS_MAX)) continue;
      this.#note({
        rule: 'virtual time advances',
        what: `${STEPS_MAX} steps within ${CHECK_INTERVAL_US} µs`,
      });
    }
  }

  #note(finding: Finding | undefined): void {
    if (finding) this.#violation ??= { ...finding, atUs: this.#cluster.nowUs };
  }
}

const SILENT: Finding = {
  rule: 'the cluster serves requests again',
  what: 'the inspector got no response',
};
