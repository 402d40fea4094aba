/*
 * The terminals in which the reader ran `incident check`. That command may not live to print the
 * verdict, because the check reboots the hosts that were repaired, and the reader is often on one.
 */
import type { Process } from '../../cluster/kernel/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { isInForeground, observeSsh } from '../ssh-state.ts';

export class Followers {
  readonly #cluster: Cluster;
  /** By terminal, the latest command that followed the running check there. */
  readonly #commands = new Map<string, Process>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  add(command: Process): void {
    for (const [name, { tty }] of this.#cluster.consoles) {
      if (isInForeground(this.#cluster.machine(name), tty, command))
        this.#commands.set(name, command);
    }
  }

  /** Call when the check ends. It prints for each command that has ended too early to do so. */
  printVerdict(format: (columns: number) => string): void {
    for (const [name, command] of this.#commands) {
      if (command.state !== 'exited') continue;
      const { tty } = this.#cluster.consoles.get(name)!;
      const isFrozen = observeSsh(this.#cluster.machine(name), tty)?.freeze !== undefined;
      // Another program has the screen otherwise, and it may be an editor.
      if (tty.prompt !== undefined || isFrozen) tty.interject(format(tty.size.columns));
    }
    this.#commands.clear();
  }
}
