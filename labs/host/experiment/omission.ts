/* Leaves changes out of a replay. Every input keeps its index, so that causes still match. */
import type { Cluster } from '../../topology/cluster.ts';
import type { Suspect } from '../../observers/why/experiment/experiment-shape.ts';
import type { Input, RecordedInput } from '../protocol/protocol.ts';
import { listKeysAfter } from './prepare.ts';

type Program = NonNullable<Suspect['program']>;

const CTRL_C = '\x03';

export class Omission {
  readonly #omitted: readonly Suspect[];
  readonly #workstation: string;
  /** The inputs that are left out whole. */
  readonly #lines: ReadonlySet<number>;
  /** What was typed into the programs that those would have started. */
  readonly #keys: ReadonlySet<number>;
  /** The programs of the line that each terminal is running. */
  readonly #running = new Map<string, readonly Program[]>();
  readonly #unseen: Set<Program>;

  constructor(
    cluster: Cluster,
    record: readonly RecordedInput[],
    suspects: readonly Suspect[],
    omitted: readonly Suspect[],
  ) {
    this.#omitted = omitted;
    this.#workstation = cluster.workstation.name;
    const lines = omitted.flatMap(({ input, program }) => (program ? [] : (input ?? [])));
    this.#lines = new Set(lines);
    // A line that was typed ahead is a change of its own.
    const keys = lines.flatMap((line) => listKeysAfter(record, line));
    this.#keys = new Set(keys.filter((at) => !suspects.some(({ input }) => input === at)));
    this.#unseen = new Set(omitted.flatMap(({ program }) => program ?? []));
    for (const { host } of this.#unseen) {
      cluster.machine(host).isOmitted = (argv) => this.#isOmitted(host, argv);
    }
  }

  /** False if a program that had to be left out never started as it did in the lab. */
  get isComplete(): boolean {
    return this.#unseen.size === 0;
  }

  omitsLine(index: number): boolean {
    return this.#lines.has(index);
  }

  /** Call it for each input in turn, and repeat what it returns. */
  rewrite({ input, isAtPrompt }: RecordedInput, index: number, hasPrompt: boolean): Input {
    const isLeftOut = this.#lines.has(index) || this.#keys.has(index);
    if (input.type !== 'type') {
      return isLeftOut ? { type: 'type', terminal: this.#workstation, text: '' } : input;
    }
    const own = this.#omitted.filter((suspect) => suspect.input === index);
    const earlier = isAtPrompt ? [] : (this.#running.get(input.terminal) ?? []);
    this.#running.set(input.terminal, [...earlier, ...own.flatMap(({ program }) => program ?? [])]);
    if (!isLeftOut) return input;
    // Earlier inputs may have typed most of the line.
    return { ...input, text: hasPrompt && this.#lines.has(index) ? CTRL_C : '' };
  }

  #isOmitted(host: string, argv: readonly string[]): boolean {
    const program = [...this.#running.values()]
      .flat()
      .find((omitted) => omitted.host === host && omitted.argv.join('\0') === argv.join('\0'));
    if (program) this.#unseen.delete(program);
    return program !== undefined;
  }
}
