import { SECOND, type HostTask } from '../cluster/kernel/index.ts';
import type { Design } from '../designer/design.ts';
import { clusterFor, formatObjects, setupFor, WORKLOADS_FILE } from '../designer/lab-file.ts';
import type { Workloads } from '../designer/workloads.ts';
import { readCluster } from '../markdown/cluster.ts';
import { Field } from '../markdown/yaml-fields.ts';
import { observeCluster, type StateReader } from '../observers/state/index.ts';
import { toolbox } from '../shell/kubernetes-programs.ts';
import { Cluster } from '../topology/cluster.ts';
import type { Profile } from '../topology/profiles/profiles.ts';
import { withFiles } from '../topology/spec.ts';
import { waitForBoot } from '../host/boot.ts';
import { labCommand } from '../host/markdown/lab-command.ts';
import { finishCluster, playHidden, playSetup } from '../host/player/hidden.ts';

const SETUP_TIMEOUT_US = 600 * SECOND;
/** A drain that evicts slow starters one at a time can take this long without being stuck. */
const PROGRESS_TIMEOUT_US = 7_200 * SECOND;
/** A Markdown lab gives each setup command ten minutes. */
const LAB_TIMEOUT_S = 540;

/** A design's running cluster. It logs its commands and waits, so that a lab can repeat them. */
export class DrillCluster {
  readonly cluster: Cluster;
  readonly design: Design;
  readonly readState: StateReader;
  /** The errors and warnings from creating the workloads. */
  readonly setupOutput: string;
  /** Called after each simulated second of `wait`. */
  onSecond: (() => void) | undefined;
  readonly #log: string[] = [];
  #loggedUs: number;

  private constructor(cluster: Cluster, design: Design, setupOutput: string) {
    this.cluster = cluster;
    this.design = design;
    this.setupOutput = setupOutput;
    this.readState = observeCluster(cluster);
    this.#loggedUs = cluster.kernel.nowUs;
  }

  static *start(
    design: Design,
    workloads: Workloads | undefined,
    profile: Profile,
  ): HostTask<DrillCluster> {
    const described = readCluster(
      Field.parse(clusterFor(design, workloads), 1).fields().get('cluster'),
    );
    const topology = withFiles(
      described,
      workloads ? { [WORKLOADS_FILE]: formatObjects(workloads) } : {},
    );
    const cluster = new Cluster(topology, topology.name, profile);
    cluster.boot();
    yield* waitForBoot(cluster, () => undefined);
    cluster.addToolbox(toolbox);
    yield* finishCluster(cluster);
    const workstation = cluster.machine('workstation');
    workstation.addPrograms(new Map([['/usr/local/bin/lab', labCommand(cluster)]]));
    let printed = '';
    for (const line of setupFor(workloads)) {
      ({ output: printed } = yield* playHidden(cluster, line, { timeoutUs: SETUP_TIMEOUT_US }));
    }
    return new DrillCluster(cluster, design, printed);
  }

  get nowUs(): number {
    return this.cluster.kernel.nowUs;
  }

  /** The commands so far, with a `sleep` for each wait between them. */
  get commands(): string[] {
    return [...this.#log];
  }

  *wait(seconds: number): HostTask {
    for (let second = 0; second < seconds; second++) {
      yield* this.cluster.kernel.runTask(this.nowUs + SECOND);
      this.onSecond?.();
    }
  }

  /** Runs a command on the workstation. Throws if it fails. */
  *run(line: string): HostTask {
    this.#logWait();
    this.#log.push(line);
    yield* playSetup(this.cluster, [line]);
    this.#loggedUs = this.nowUs;
  }

  /**
   * Runs a kubectl command that may never finish, and kills it once `isStuck` returns true.
   * Returns whether it succeeded.
   */
  *runUnlessStuck(line: string, isStuck: () => boolean): HostTask<boolean> {
    this.#logWait();
    const startUs = this.nowUs;
    const process = this.cluster.startHidden(
      this.cluster.machine('workstation'),
      `exec ${line}`,
    ).process!;
    while (process.state !== 'exited' && !isStuck()) {
      if (this.nowUs > startUs + PROGRESS_TIMEOUT_US)
        throw new Error(`\`${line}\` was still making progress after two hours.`);
      yield* this.wait(1);
    }
    const hasSucceeded = process.exit?.code === 0;
    process.signal('SIGKILL');
    const seconds = Math.ceil((this.nowUs - startUs) / SECOND);
    const timeout = Math.min(hasSucceeded ? seconds + 30 : seconds, LAB_TIMEOUT_S);
    this.#log.push(`${line} --timeout=${timeout}s || true`);
    this.#loggedUs = this.nowUs;
    return hasSucceeded;
  }

  #logWait(): void {
    const seconds = Math.round((this.nowUs - this.#loggedUs) / SECOND);
    if (seconds > 0) this.#log.push(...splitSleep(seconds));
  }
}

function splitSleep(seconds: number): string[] {
  const length = Math.ceil(seconds / LAB_TIMEOUT_S);
  return Array.from(
    { length },
    (_, at) => `sleep ${Math.min(LAB_TIMEOUT_S, seconds - at * LAB_TIMEOUT_S)}`,
  );
}
