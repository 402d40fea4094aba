import type { Process } from '../kernel/index.ts';
import type { Systemd } from './systemd.ts';

/**
 * Login sessions. As with systemd-logind, a session's processes don't belong to the service that
 * accepted the login, so stopping sshd doesn't end ssh sessions.
 */
export class SessionTable {
  readonly #systemd: Systemd;
  readonly #leaders = new Map<Process, number>();
  #lastId = 0;

  constructor(systemd: Systemd) {
    this.#systemd = systemd;
  }

  get count(): number {
    return this.#leaders.size;
  }

  /** The first process of each session. */
  get leaders(): readonly Process[] {
    return [...this.#leaders.keys()];
  }

  isLeader(process: Process): boolean {
    return this.#leaders.has(process);
  }

  /** Starts a login session whose first process is `leader`. */
  open(leader: Process): void {
    const id = ++this.#lastId;
    const unit = `session-${id}.scope`;
    this.#leaders.set(leader, id);
    this.#systemd.log(`Started ${unit} - Session ${id} of User root.`, unit);
    this.#systemd.whenExited(leader, () => {
      this.#leaders.delete(leader);
      this.#systemd.log(`${unit}: Deactivated successfully.`, unit);
    });
  }
}
