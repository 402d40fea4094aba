import { Cause, type Kernel } from '../../cluster/kernel/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { CommandResult, Input, RecordedInput, Recording } from '../protocol/protocol.ts';
import { formatSeed, type Seed } from '../protocol/seed.ts';
import { InputLog, type PromptId } from './input-log.ts';
import { ReferenceFinder } from './values/reference-finder.ts';

/** The state that inputs don't capture: passed steps and the solver's progress. */
export type Progress = Pick<Recording, 'passed' | 'solving'>;

/**
 * Writes a session's record: each input, with the decisions, references and exit statuses that
 * follow from it. Create it before the cluster boots, because the seed includes the decisions made
 * during boot.
 */
export class Recorder {
  readonly references: ReferenceFinder;
  readonly #kernel: Kernel;
  readonly #start: Seed;
  readonly #progress: () => Progress;
  readonly #log = new InputLog();
  /** Where the record ends, if the log has overflowed. */
  #overflow: Pick<Recording, 'endUs' | 'isIncomplete' | 'traceHash'> | undefined;
  /** Attributes the cluster's activity to the latest input. */
  #cause: Cause | undefined;

  constructor(cluster: Cluster, start: Seed, progress: () => Progress) {
    const { consoles, kernel } = cluster;
    this.#kernel = kernel;
    this.#start = start;
    this.#progress = progress;
    this.references = new ReferenceFinder((host, path) =>
      cluster.machines.get(host)?.files.read(path),
    );
    kernel.decisions.expect(start.decisions ?? []);
    kernel.decisions.onRecord = (decision) => this.#overflow ?? this.#log.addDecision(decision);
    for (const [name, { tty }] of consoles) {
      tty.onOutput = (text) => this.references.history.add(name, text, this.#log.lastIndex);
    }
  }

  get seed(): string {
    return formatSeed({ ...this.#start, decisions: this.#log.bootDecisions });
  }

  get inputs(): readonly RecordedInput[] {
    return this.#log.inputs;
  }

  /** Adds a new input. If the log is full, it ends the record and returns false. */
  add(input: Input, prompt: PromptId | undefined): boolean {
    const { nowUs, trace } = this.#kernel;
    if (this.#log.add(nowUs, input, prompt)) return true;
    this.#overflow ??= { endUs: nowUs, traceHash: trace.hash, isIncomplete: true };
    return false;
  }

  repeat(recorded: RecordedInput): void {
    this.#log.repeat(recorded);
  }

  /**
   * Call it just before an input takes effect. It records where the input's values were copied
   * from, and returns the cause to attribute the input's effects to.
   */
  beginEffects(input: Input): Cause {
    const { nowUs } = this.#kernel;
    const number = this.inputs.length;
    if (!this.#overflow) this.#log.addReferences(this.references.referencesOf(input));
    // The keys of one line are merged into one input, so they share one `Cause`.
    if (this.#cause?.inputs[0] === number) this.#cause.count(0, nowUs);
    else this.#cause = new Cause([number], nowUs);
    return this.#cause;
  }

  addResult(result: CommandResult): void {
    if (!this.#overflow) this.#log.addResult(result);
  }

  /** The record from input number `since` on. No more keys are merged into its last input. */
  handOver(since: number): Omit<Recording, 'skipUs'> {
    this.#log.seal();
    return this.#recordingFrom(since);
  }

  takeUnreported(): Omit<Recording, 'skipUs'> | undefined {
    if (!this.#log.hasUnreported || this.#kernel.isStalled || !this.#kernel.settle())
      return undefined;
    const since = this.#log.takeUnreported();
    return since === undefined ? undefined : this.#recordingFrom(since);
  }

  peekUnreported(): Omit<Recording, 'skipUs'> {
    return this.#recordingFrom(this.#log.firstUnreported);
  }

  #recordingFrom(since: number): Omit<Recording, 'skipUs'> {
    this.#kernel.settle();
    return {
      seed: this.seed,
      since,
      record: this.inputs.slice(since),
      endUs: this.#kernel.nowUs,
      ...this.#progress(),
      traceHash: this.#kernel.trace.hash,
      ...this.#overflow,
    };
  }
}
