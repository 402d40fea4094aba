import type { Environment, Process, Task } from '../../cluster/kernel/index.ts';
import { unitName, type Machine, type Systemd } from '../../cluster/machine/index.ts';
import { hasOption, lastOption, type ParsedOptions } from '../getopt.ts';

/** One invocation of systemctl: its options, unit names and output streams. */
export class Request {
  readonly process: Process;
  readonly machine: Machine;
  readonly env: Environment;
  /** The operands after the verb. */
  readonly names: readonly string[];
  readonly #parsed: ParsedOptions;

  constructor(process: Process, machine: Machine, parsed: ParsedOptions, env: Environment) {
    this.env = env;
    this.process = process;
    this.machine = machine;
    this.names = parsed.operands.slice(1);
    this.#parsed = parsed;
  }

  get systemd(): Systemd {
    return this.machine.systemd;
  }

  /** The operands as full unit names, such as `etcd.service`. */
  get units(): string[] {
    return this.names.map(unitName);
  }

  has(option: string): boolean {
    return hasOption(this.#parsed, option);
  }

  option(name: string): string | undefined {
    return lastOption(this.#parsed, name);
  }

  /** The items of an option that takes a comma-separated list and may be repeated. */
  list(name: string): string[] {
    const given = this.#parsed.options.filter(([other]) => other === name);
    return given.flatMap(([, value]) => value.split(',').filter(Boolean));
  }

  /** The width at which to truncate lines, or undefined for no limit. */
  get columns(): number | undefined {
    return this.has('full') ? undefined : this.process.streams[1]?.terminal?.size.columns;
  }

  /** Colours text if the output is a terminal. `colour` is an SGR code: `1;32` is bright green. */
  paint(text: string, colour: string | undefined): string {
    const isPlain = colour === undefined || this.process.streams[1]?.terminal === undefined;
    return isPlain ? text : `\u001b[0;${colour}m${text}\u001b[0m`;
  }

  print(text: string): Task<void> {
    return this.process.print(text);
  }

  warn(text: string): Task<void> {
    return this.process.warn(text);
  }

  /** Warns if a unit's files have changed since systemd loaded them. */
  *warnOfChange(unit: string): Task<void> {
    const file = this.systemd.find(unit)?.file;
    if (file === undefined || !this.systemd.store.hasChanged(file)) return;
    yield* this.warn(
      'Warning: The unit file, source configuration file or drop-ins of ' +
        `${unit} changed on disk. Run 'systemctl daemon-reload' to reload units.\n`,
    );
  }
}
