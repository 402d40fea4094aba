/* Judges expectations. It loads on demand, because only some labs and incidents have any. */
import type { Expectation, ShellExpectation } from '../../lessons/kit/definition/expectation.ts';
import { explainFalseFacts } from '../../observers/account/explain-facts.ts';
import { holdAll, type Fact } from '../../observers/account/facts.ts';
import { observeScenes, type SceneReader } from '../../observers/history/whole-scene.ts';
import { followCluster, type StateReader } from '../../observers/state/index.ts';
import { commandOf } from '../../topology/action.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { HiddenResult } from '../player/hidden.ts';
import { CheckSchedule, runShellCheck, type Checking } from './shell-check.ts';

export class Expectations {
  readonly #cluster: Cluster;
  readonly #startReading: (() => StateReader) | undefined;
  #readScene: SceneReader | undefined;
  readonly #latestRuns = new Map<ShellExpectation, HiddenResult & { startedUs: number }>();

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
    const latest = this.#latestRuns.get(expectation);
    return latest?.outcome === 0 && latest.startedUs >= sinceUs;
  }

  /** For its author: lines that say why it isn't met, or none if it is. */
  explain(expectation: Expectation): string[] {
    if ('asserts' in expectation) return explainFalseFacts(this.#readScene!(), expectation.asserts);
    const latest = this.#latestRuns.get(expectation);
    if (latest === undefined || latest.outcome === 0) return [];
    const { outcome, output } = latest;
    const reasons = { timeout: 'it timed out', off: 'its host is off' };
    const ending = typeof outcome === 'number' ? `exit code ${outcome}` : reasons[outcome];
    const lastLine = output.trim().split('\n').at(-1);
    return [`Ran: ${commandOf(expectation.run)}`, `Found: ${ending}${lastLine && `, ${lastLine}`}`];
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
        const result = yield* runShellCheck(this.#cluster, expectation);
        this.#latestRuns.set(expectation, { ...result, startedUs });
        onResult?.();
      }
      yield* schedule.pause();
    }
  }
}
