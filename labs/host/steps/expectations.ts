/* Judges expectations. It loads on demand, because only some labs and incidents have any. */
import type { Expectation, ShellExpectation } from '../../lessons/kit/definition/expectation.ts';
import { holdAll, type Fact } from '../../observers/account/facts.ts';
import { observeScenes, type SceneReader } from '../../observers/history/whole-scene.ts';
import { followCluster, type StateReader } from '../../observers/state/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { CheckSchedule, runShellCheck, type Checking } from './shell-check.ts';

export class Expectations {
  readonly #cluster: Cluster;
  readonly #startReading: (() => StateReader) | undefined;
  #readScene: SceneReader | undefined;
  /** For those whose latest run passed: when it began. */
  readonly #passedUs = new Map<ShellExpectation, number>();

  /** Create it before the lab's setup, which may stop etcd: see `followCluster`. */
  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#startReading = cluster.topology.profile === 'etcd' ? undefined : followCluster(cluster);
  }

  /**
   * Call after the setup. Every shell expectation is then run for as long as the lab lasts, open or
   * not, because a replay has to run the same commands wherever the page showed the reader to be.
   */
  start(watched: readonly Expectation[] = [], onResult?: () => void): void {
    this.#readScene = observeScenes(this.#cluster, this.#startReading?.());
    const commands = watched.filter((expectation) => 'run' in expectation);
    if (commands.length === 0) return;
    const schedule = new CheckSchedule(this.#cluster);
    schedule.start(this.#watch(schedule, commands, onResult));
  }

  hold(facts: readonly Fact[]): boolean {
    return this.#readScene !== undefined && holdAll(this.#readScene(), facts);
  }

  /** A command that began before `sinceUs` proves nothing about what has happened since. */
  meets(expectation: Expectation, sinceUs: number): boolean {
    if ('asserts' in expectation) return this.hold(expectation.asserts);
    return (this.#passedUs.get(expectation) ?? -1) >= sinceUs;
  }

  *#watch(
    schedule: CheckSchedule,
    commands: readonly ShellExpectation[],
    onResult: (() => void) | undefined,
  ): Checking {
    for (;;) {
      schedule.beginRound();
      for (const expectation of commands) {
        const startedUs = this.#cluster.kernel.nowUs;
        const { outcome } = yield* runShellCheck(this.#cluster, expectation);
        if (outcome === 0) this.#passedUs.set(expectation, startedUs);
        else this.#passedUs.delete(expectation);
        onResult?.();
      }
      yield* schedule.pause();
    }
  }
}
