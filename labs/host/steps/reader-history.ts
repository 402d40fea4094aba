import {
  COMMANDS_KEPT,
  type CommandRecord,
  type LabView,
} from '../../lessons/kit/definition/lesson.ts';
import type { ProgramLog } from '../../observers/program-log.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { Fault } from '../../topology/fault.ts';

/** What the reader has done so far, for the checks. */
export class ReaderHistory {
  readonly commands: CommandRecord[] = [];
  /** Set once the lab's own setup commands have run, if it has checks that read programs. */
  log: ProgramLog | undefined;
  readonly #scenesBeforeFaults: Scene[] = [];
  #lastFault: Fault | undefined;

  get view(): Pick<LabView, 'commands' | 'programs'> & Partial<LabView> {
    return {
      commands: this.commands,
      programs: this.log?.finished ?? [],
      running: () => this.log?.running() ?? [],
      scenesBeforeFaults: this.#scenesBeforeFaults,
      lastFault: this.#lastFault,
    };
  }

  addCommand(command: CommandRecord): void {
    if (this.commands.push(command) > COMMANDS_KEPT) this.commands.shift();
    this.log?.noteLine(command);
  }

  addFault(fault: Fault, before: Scene): void {
    if (this.#scenesBeforeFaults.push(before) > COMMANDS_KEPT) this.#scenesBeforeFaults.shift();
    this.#lastFault = fault;
  }
}
