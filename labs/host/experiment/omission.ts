/* Leaves changes out of a replay. Every input keeps its index, so that causes still match. */
import type { Cluster } from '../../topology/cluster.ts';
import type { Suspect } from '../../observers/why/experiment/experiment-shape.ts';
import type { Input, RecordedInput } from '../protocol/protocol.ts';
import { listKeysAfter } from './prepare.ts';

const CTRL_C = '\x03';

export class Omission {
  readonly #omitted: readonly Suspect[];
  readonly #workstation: string;
  /** The inputs that are left out whole. */
  readonly #lines: ReadonlySet<number>;
  /** What was typed into the programs that those would have started. */
  readonly #keys: ReadonlySet<number>;
  /** The runs of each program that are still to be left out, once its line has been entered. */
  readonly #runsLeft = new Map<NonNullable<Suspect['program']>, number>();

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
    for (const { program } of omitted) {
      const machine = program && cluster.machines.get(program.host);
      if (machine) machine.isOmitted = (argv) => this.#takeRun(machine.name, argv);
    }
  }

  /** False if a program that had to be left out never started as it did in the lab. */
  get isComplete(): boolean {
    return [...this.#runsLeft.values()].every((runs) => runs === 0);
  }

  omitsLine(index: number): boolean {
    return this.#lines.has(index);
  }

  /** Call it for each input in turn, and repeat what it returns. */
  rewrite({ input }: RecordedInput, index: number, hasPrompt: boolean): Input {
    for (const { input: line, program } of this.#omitted) {
      if (program && line === index) this.#runsLeft.set(program, program.runs);
    }
    if (!this.#lines.has(index) && !this.#keys.has(index)) return input;
    if (input.type !== 'type') return { type: 'type', terminal: this.#workstation, text: '' };
    // Earlier inputs may have typed most of the line.
    return { ...input, text: hasPrompt && this.#lines.has(index) ? CTRL_C : '' };
  }

  #takeRun(host: string, argv: readonly string[]): boolean {
    for (const [program, runs] of this.#runsLeft) {
      if (runs === 0 || program.host !== host || program.argv.join('\0') !== argv.join('\0'))
        continue;
      this.#runsLeft.set(program, runs - 1);
      return true;
    }
    return false;
  }
}
