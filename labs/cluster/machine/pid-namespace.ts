import type { Host, Process } from '../kernel/index.ts';
import { containerOf, type PidTable } from './process-environment.ts';

/** The host's PID namespace, which contains all its processes. */
export function pidsOf(host: Host): PidTable {
  return { processes: host.processes, numberOf: ({ pid }) => pid };
}

/**
 * A PID namespace for one container, or for several that share it. Its processes see only each
 * other and are numbered from 1, independently of their host PIDs.
 *
 * Unlike on Linux, PIDs are assigned on first lookup, so short-lived processes leave no gaps.
 *
 * Source: pid_namespaces(7)
 */
export class PidNamespace implements PidTable {
  readonly #host: Host;
  /** The `pause` process, if the pod's containers share the namespace. */
  readonly #first: Process | undefined;
  readonly #numbers = new WeakMap<Process, number>();
  #lastNumber = 0;

  constructor(host: Host, first?: Process) {
    this.#host = host;
    this.#first = first;
  }

  get processes(): ReadonlyMap<number, Process> {
    const own = [...this.#host.processes.values()].filter((one) => this.#holds(one));
    return new Map(own.map((process) => [this.#number(process), process]));
  }

  numberOf(process: Process): number {
    if (!this.#holds(process)) return 0;
    return this.#numbers.get(process) ?? (this.processes, this.#number(process));
  }

  #holds(process: Process): boolean {
    return containerOf(process)?.pids === this || process === this.#first;
  }

  #number(process: Process): number {
    const known = this.#numbers.get(process);
    if (known !== undefined) return known;
    this.#numbers.set(process, ++this.#lastNumber);
    return this.#lastNumber;
  }
}
